package hotline.node.wiring;

import hotline.api.alarm.WarningKind;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerHandlers;
import hotline.node.peer.PeerProblems;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Creates the endpoints for the peer calls that work without the record: urgent statements, shared
 * positions and published files.
 */
final class UrgentOnlyEndpoints {
  private UrgentOnlyEndpoints() {}

  static PeerEndpoints create(BaseWiring baseWiring, WatchWiring watch) {
    Map<PeerEndpoints.Call, Function<byte[], PeerEndpoints.PeerReply>> calls =
        new EnumMap<>(PeerEndpoints.Call.class);
    Function<byte[], PeerEndpoints.PeerReply> refusal =
        _ ->
            PeerProblems.problem(
                503,
                WarningKind.URGENT_ONLY.code(),
                "This node cannot use its record at the moment. Try again later.");
    for (PeerEndpoints.Call each : PeerEndpoints.Call.values()) {
      calls.put(each, refusal);
    }
    calls.put(PeerEndpoints.Call.URGENT, baseWiring.urgent()::receive);

    calls.put(
        PeerEndpoints.Call.POSITIONS,
        body ->
            watch.context().hasFlights()
                ? watch.positions().receiveBatch(body)
                : refusal.apply(body));
    return new PeerHandlers(
        calls,
        PeerHandlers.publishedLogSources(baseWiring.config().data()),
        baseWiring.peerClocks()::recordPeerTime,
        /* overLimitListener= */ (_, _) -> {});
  }
}
