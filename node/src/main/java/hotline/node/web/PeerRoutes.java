package hotline.node.web;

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
      byte[] body = BodyReader.read(request, call.get().bodyMax());
      request
          .header()
          .apply(HttpDate.NAME)
          .flatMap(HttpDate::read)
          .ifPresent(theirs -> peers.clock(party, theirs));
      return carried(
          gate.refuse(party, call.get(), body).orElseGet(() -> peers.post(call.get(), body)));
    }
  }

  /** Answers a caller on loopback, which has no certificate. */
  WebResponse handle(WebRequest request, List<String> below) {
    Optional<Call> call = call(request, below);
    return call.isEmpty()
        ? file(request, below)
        : carried(peers.post(call.get(), BodyReader.read(request, call.get().bodyMax())));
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
            ? carried(answer).with("Cache-Control", FOR_GOOD)
            : carried(answer);
      }
    }
    throw Route.missing("address");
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
