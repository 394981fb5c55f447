package hotline.node.service.positions;

import hotline.line.base.EntityId;
import hotline.line.terms.PositionSharing;
import hotline.node.alert.DangerRecorder;
import hotline.node.base.Micros;
import hotline.node.details.DetailExchange;
import hotline.node.feed.LiveTraffic;
import hotline.node.peer.PeerTransport;
import hotline.node.proximity.ProximityMonitor;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ServiceContext;
import hotline.positions.SharingPlan;
import java.util.Optional;

/** The parts of the node that the sharing of positions uses. */
public record SharingContext(
    ServiceContext node,
    DetailExchange details,
    PeerTransport transport,
    LiveTraffic traffic,
    DangerRecorder recorder,
    ProximityMonitor proximity) {
  long nowUs() {
    return Micros.fromInstant(node.clock().instant());
  }

  /** Returns the time on the clock of the tracks. */
  long trafficUs() {
    return traffic.feeds().nowUs();
  }

  Optional<PositionSharing> agreement(String from, String to) {
    return node.terms()
        .filter(_ -> isPossible())
        .flatMap(terms -> PositionSharing.between(terms, from, to));
  }

  Optional<SharingPlan> plan(String from, String to) {
    long nowUs = nowUs();
    return isPossible()
        ? node.read(state -> SharingPlan.of(state, from, to, node.config().mode(), nowUs))
        : Optional.empty();
  }

  /** Returns false if the other party has only the urgent profile, whatever earlier terms say. */
  private boolean isPossible() {
    return node.config().urgentParty() == null;
  }

  /** Returns the label of one of this party's flights, or else its reference. */
  String nameOf(EntityId flight) {
    return details
        .store()
        .label(flight)
        .filter(label -> !label.isBlank())
        .orElse(NoticeText.shortReference(flight));
  }
}
