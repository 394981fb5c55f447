package hotline.node.service.positions;

import hotline.line.base.EntityId;
import hotline.line.terms.PositionSharing;
import hotline.node.base.Micros;
import hotline.node.record.keys.Keyring;
import hotline.node.service.common.NoticeText;
import hotline.node.watch.WatchContext;
import hotline.node.watch.alert.DangerRecorder;
import hotline.node.watch.feed.LiveTraffic;
import hotline.node.watch.proximity.ProximityMonitor;
import hotline.positions.SharingPlan;
import hotline.record.statement.LineId;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The parts of the node that the sharing of positions uses. None of them needs the record.
 *
 * @param keyring returns the parties' keys, with or without the record
 */
public record SharingContext(
    WatchContext node,
    LineId line,
    Supplier<Keyring> keyring,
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

  /** Returns the positions that another party owes this one. */
  Optional<SharingPlan> expectedFrom(String party) {
    return Optional.ofNullable(node.flights().expectedPositions().get(party))
        .filter(_ -> isPossible());
  }

  /** Returns false if the other party has only the urgent profile, whatever earlier terms say. */
  boolean isPossible() {
    return node.config().urgentParty() == null;
  }

  /** Returns the label of one of this party's flights, or else its reference. */
  String nameOf(EntityId flight) {
    return node.label(flight)
        .filter(label -> !label.isBlank())
        .orElse(NoticeText.shortReference(flight));
  }
}
