package hotline.node.web.routes;

import hotline.api.BuildInfo;
import hotline.api.RefusalCodes;
import hotline.node.peer.FileRange;
import hotline.node.peer.Heartbeat;
import hotline.node.peer.HttpDate;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerRole;
import hotline.node.peer.ReleaseMonitor;
import hotline.node.web.http.BodyReader;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.record.tiles.TileSource;
import hotline.record.witness.WitnessFiles;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Routes other nodes' calls to {@link PeerEndpoints}. It uses no cookies or tokens, and limits the
 * size of bodies.
 */
public final class PeerRoutes {
  private static final Pattern LOG_FILE_PATH_PATTERN =
      Pattern.compile("checkpoint|tile/[a-z0-9]{1,16}(/[a-z0-9][a-z0-9.]{0,15}){1,8}");

  /** The cache policy of a tile, whose content never changes. */
  private static final String IMMUTABLE_CACHE_CONTROL = "max-age=31536000, immutable";

  private static final int HTTP_OK = 200;
  private static final int HTTP_PARTIAL_CONTENT = 206;
  private static final Set<Integer> LIMIT_STATUSES = Set.of(413, 429);

  private final PeerEndpoints peerEndpoints;
  private final PeerCallLimiter callLimiter;

  /** The files of the logs, as one caller may read them. */
  private interface LogFiles {
    PeerReply serve(PeerEndpoints.Log log, String path);
  }

  public PeerRoutes(PeerEndpoints peerEndpoints, PeerCallLimiter callLimiter) {
    this.peerEndpoints = peerEndpoints;
    this.callLimiter = callLimiter;
  }

  /**
   * Returns the path segments below {@code /peer/v1}, or empty if the request is for another path.
   */
  public static Optional<List<String>> peerApiPath(WebRequest request) {
    return request.segmentsAfterPrefix("peer", "v1");
  }

  /** Handles an authenticated party's call below {@code /peer/v1}, if its role permits it. */
  public WebResponse handle(String party, PeerRole role, WebRequest request, List<String> subPath) {
    Optional<Call> call = matchCall(request, subPath);
    try (PeerCallLimiter.Permit _ =
        callLimiter
            .tryAdmit(party, call)
            .orElseThrow(() ->
                Problem.newException(
                    429, RefusalCodes.BUSY, "This party has too many calls in progress."))) {
      boolean forCheckpoint =
          subPath.size() == 2 && subPath.getLast().equals(TileSource.CHECKPOINT);
      Optional<PeerReply> refusal = role.refusalBeyondCheckpoints().filter(_ -> !forCheckpoint);
      if (refusal.isPresent()) {
        return toResponse(refusal.get());
      }
      if (call.isEmpty()) {
        return handleRead(
            request,
            subPath,
            role == PeerRole.REMOVED
                ? (log, path) -> peerEndpoints.serveFileToRemoved(party, log, path)
                : peerEndpoints::serveFile);
      }
      // Report the caller's clock time before reading the body. On a slow link, the time spent
      // reading could otherwise be mistaken for clock skew.
      request
          .header()
          .apply(HttpDate.HEADER_NAME)
          .flatMap(HttpDate::parse)
          .ifPresent(peerTime -> peerEndpoints.onPeerTime(party, peerTime));
      byte[] body = BodyReader.read(request, call.get().bodyBytesMax());
      return callLimiter
          .findRefusalForBody(party, call.get(), body)
          .map(PeerRoutes::toResponse)
          .orElseGet(() -> handlePost(request, call.get(), body));
    } catch (Problem.ProblemException e) {
      if (LIMIT_STATUSES.contains(e.problem().status())) {
        call.ifPresent(refused -> peerEndpoints.onCallOverLimit(party, refused));
      }
      throw e;
    }
  }

  /**
   * Handles a peer call that arrived on a loopback port without TLS, where the caller has no
   * certificate.
   */
  public WebResponse handle(WebRequest request, List<String> subPath) {
    Optional<Call> call = matchCall(request, subPath);
    return call.isEmpty()
        ? handleRead(request, subPath, peerEndpoints::serveFile)
        : handlePost(request, call.get(), BodyReader.read(request, call.get().bodyBytesMax()));
  }

  private WebResponse handleRead(WebRequest request, List<String> subPath, LogFiles files) {
    return request.method().equals("GET") && subPath.equals(List.of(ReleaseMonitor.PATH))
        ? WebResponse.text(HTTP_OK, BuildInfo.CURRENT.version())
        : serveLogFile(request, subPath, files);
  }

  private WebResponse handlePost(WebRequest request, Call call, byte[] body) {
    PeerEndpoints.PeerReply reply = peerEndpoints.post(call, body);
    if (Heartbeat.isHeartbeat(call, body)
        && request
            .header()
            .apply(Heartbeat.PREFER_HEADER)
            .filter(Heartbeat.PREFER_MINIMAL_VALUE::equals)
            .isPresent()) {
      return toResponse(PeerEndpoints.PeerReply.empty(reply.status()))
          .withHeader(Heartbeat.RECORD_VERSION_HEADER, Heartbeat.recordStateDigest(peerEndpoints));
    }
    return toResponse(reply);
  }

  private static Optional<Call> matchCall(WebRequest request, List<String> subPath) {
    if (request.method().equals("POST") && subPath.size() == 1) {
      for (Call call : Call.values()) {
        if (call.path().equals(subPath.getFirst())) {
          return Optional.of(call);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Serves a file of the record or of the outcome log. For a HEAD request, the body is dropped when
   * the response is sent.
   */
  public WebResponse serveLogFile(WebRequest request, List<String> subPath) {
    return serveLogFile(request, subPath, peerEndpoints::serveFile);
  }

  private WebResponse serveLogFile(WebRequest request, List<String> subPath, LogFiles files) {
    boolean isRead = request.method().equals("GET") || request.method().equals("HEAD");
    if (isRead && subPath.size() >= 2) {
      Optional<PeerEndpoints.Log> log =
          switch (subPath.getFirst()) {
            case "record" -> Optional.of(PeerEndpoints.Log.RECORD);
            case "outcomes" -> Optional.of(PeerEndpoints.Log.OUTCOMES);
            default ->
                subPath.size() == 2 ? findLogByOriginHash(subPath.getFirst()) : Optional.empty();
          };
      String path = String.join("/", subPath.subList(1, subPath.size()));
      if (log.isPresent()
          && (LOG_FILE_PATH_PATTERN.matcher(path).matches()
              || PeerEndpoints.STATE_DIGEST_PATH_PATTERN.matcher(path).matches())) {
        PeerEndpoints.PeerReply reply = files.serve(log.get(), path);
        return reply.status() == HTTP_OK && path.startsWith("tile/")
            ? serveTile(request, reply)
            : toResponse(reply).withHeader("Cache-Control", "no-store");
      }
    }
    throw Route.notFoundException("address");
  }

  /** Returns the requested range of a tile, or the whole tile if no valid range is requested. */
  private static WebResponse serveTile(WebRequest request, PeerEndpoints.PeerReply reply) {
    byte[] content = reply.body();
    return request
        .header()
        .apply("Range")
        .flatMap(header -> FileRange.parseRangeHeader(header, content.length))
        .map(range -> {
          byte[] part = Arrays.copyOfRange(content, range.from(), range.to());
          WebResponse response =
              WebResponse.of(HTTP_PARTIAL_CONTENT, reply.mediaType(), part)
                  .withHeader("Content-Range", range.contentRangeHeaderValue());
          return range.to() == content.length
              ? response.withHeader("ETag", FileRange.entityTag(content))
              : response;
        })
        .orElseGet(() -> toResponse(reply).withHeader("Cache-Control", IMMUTABLE_CACHE_CONTROL));
  }

  /**
   * Returns the log whose origin (the name on the first line of its checkpoints) has the given
   * hexadecimal SHA-256 hash. Monitors use this hash to request a witness's latest checkpoint, as
   * C2SP tlog-witness specifies.
   */
  private Optional<PeerEndpoints.Log> findLogByOriginHash(String hash) {
    return Arrays.stream(PeerEndpoints.Log.values())
        .filter(log -> {
          PeerEndpoints.PeerReply checkpoint = peerEndpoints.serveFile(log, TileSource.CHECKPOINT);
          String origin = new String(checkpoint.body(), StandardCharsets.UTF_8).split("\n", 2)[0];
          return checkpoint.status() == HTTP_OK
              && WitnessFiles.path(origin).equals(hash + "/" + TileSource.CHECKPOINT);
        })
        .findFirst();
  }

  private static WebResponse toResponse(PeerEndpoints.PeerReply reply) {
    return WebResponse.of(reply.status(), reply.mediaType(), reply.body());
  }
}
