package hotline.node.web;

import hotline.node.peer.FileRange;
import hotline.node.peer.Heartbeat;
import hotline.node.peer.HttpDate;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerGate;
import hotline.record.tiles.TileSource;
import hotline.record.witness.WitnessFiles;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Carries other nodes' calls to {@link PeerEndpoints}: no cookies, no tokens, bounded bodies. */
final class PeerRoutes {
  private static final Pattern FILE =
      Pattern.compile("checkpoint|tile/[a-z0-9]{1,16}(/[a-z0-9][a-z0-9.]{0,15}){1,8}");

  /** A tile never changes, under whatever checkpoint it is read. */
  private static final String FOR_GOOD = "max-age=31536000, immutable";

  private static final int OK = 200;
  private static final int PARTIAL_CONTENT = 206;

  private final PeerEndpoints peers;
  private final PeerGate gate;

  PeerRoutes(PeerEndpoints peers, PeerGate gate) {
    this.peers = peers;
    this.gate = gate;
  }

  /** The path below {@code /peer/v1}; empty if it is another one. */
  static Optional<List<String>> below(WebRequest request) {
    return request.below("peer", "v1");
  }

  /** Answers a party's call below {@code /peer/v1}. */
  WebResponse handle(String party, WebRequest request, List<String> below) {
    Optional<Call> call = call(request, below);
    try (PeerGate.Pass _ =
        gate.enter(party, call)
            .orElseThrow(() -> Problem.refusal(429, "busy", "Too many calls of one party."))) {
      if (call.isEmpty()) {
        return file(request, below);
      }
      // Before the body, which may take long enough on a slow link to look like a wrong clock.
      request
          .header()
          .apply(HttpDate.NAME)
          .flatMap(HttpDate::read)
          .ifPresent(theirs -> peers.clock(party, theirs));
      byte[] body = BodyReader.read(request, call.get().bodyMax());
      return gate.refuse(party, call.get(), body)
          .map(PeerRoutes::carried)
          .orElseGet(() -> post(request, call.get(), body));
    }
  }

  /** Answers a caller on loopback, which has no certificate. */
  WebResponse handle(WebRequest request, List<String> below) {
    Optional<Call> call = call(request, below);
    return call.isEmpty()
        ? file(request, below)
        : post(request, call.get(), BodyReader.read(request, call.get().bodyMax()));
  }

  private WebResponse post(WebRequest request, Call call, byte[] body) {
    PeerEndpoints.PeerReply answer = peers.post(call, body);
    if (Heartbeat.is(call, body)
        && request.header().apply(Heartbeat.PREFER).filter(Heartbeat.MINIMAL::equals).isPresent()) {
      return carried(PeerEndpoints.PeerReply.empty(answer.status()))
          .with(Heartbeat.RECORD_VERSION, Heartbeat.recordVersion(peers));
    }
    return carried(answer);
  }

  private static Optional<Call> call(WebRequest request, List<String> below) {
    if (request.method().equals("POST") && below.size() == 1) {
      for (Call call : Call.values()) {
        if (call.path().equals(below.getFirst())) {
          return Optional.of(call);
        }
      }
    }
    return Optional.empty();
  }

  /** Answers a read of either log; the server leaves the body out where only the head is asked. */
  WebResponse file(WebRequest request, List<String> below) {
    boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
    if (reads && below.size() >= 2) {
      Optional<PeerEndpoints.Log> log =
          switch (below.getFirst()) {
            case "record" -> Optional.of(PeerEndpoints.Log.RECORD);
            case "outcomes" -> Optional.of(PeerEndpoints.Log.OUTCOMES);
            default -> below.size() == 2 ? ofOrigin(below.getFirst()) : Optional.empty();
          };
      String path = String.join("/", below.subList(1, below.size()));
      if (log.isPresent()
          && (FILE.matcher(path).matches() || PeerEndpoints.STATE.matcher(path).matches())) {
        PeerEndpoints.PeerReply answer = peers.file(log.get(), path);
        return answer.status() == OK && path.startsWith("tile/")
            ? tile(request, answer)
            : carried(answer).with("Cache-Control", "no-store");
      }
    }
    throw Route.missing("address");
  }

  /** Returns the requested range of a tile, or the whole tile if no valid range is requested. */
  private static WebResponse tile(WebRequest request, PeerEndpoints.PeerReply tile) {
    byte[] whole = tile.body();
    return request
        .header()
        .apply("Range")
        .flatMap(header -> FileRange.ofRequest(header, whole.length))
        .map(range -> {
          byte[] part = Arrays.copyOfRange(whole, range.from(), range.to());
          WebResponse response =
              WebResponse.of(PARTIAL_CONTENT, tile.mediaType(), part)
                  .with("Content-Range", range.contentRange());
          return range.to() == whole.length
              ? response.with("ETag", FileRange.entityTag(whole))
              : response;
        })
        .orElseGet(() -> carried(tile).with("Cache-Control", FOR_GOOD));
  }

  /**
   * The log whose origin has this SHA-256, in hexadecimal digits: so monitors ask a witness for its
   * newest checkpoint (C2SP tlog-witness).
   */
  private Optional<PeerEndpoints.Log> ofOrigin(String hash) {
    return Arrays.stream(PeerEndpoints.Log.values())
        .filter(log -> {
          PeerEndpoints.PeerReply held = peers.file(log, TileSource.CHECKPOINT);
          String origin = new String(held.body(), StandardCharsets.UTF_8).split("\n", 2)[0];
          return held.status() == OK
              && WitnessFiles.path(origin).equals(hash + "/" + TileSource.CHECKPOINT);
        })
        .findFirst();
  }

  private static WebResponse carried(PeerEndpoints.PeerReply answer) {
    return WebResponse.of(answer.status(), answer.mediaType(), answer.body());
  }
}
