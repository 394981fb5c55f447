package hotline.node.watch.alert;

import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * An alert as it is stored.
 *
 * @param raisedAt when it was raised by the node's clock, which differs from that of a replayed
 *     feed
 */
public record LoggedAlert(Danger danger, Instant raisedAt) {
  /** Returns a copy in which a nuisance mark, or its removal, replaces the earlier ones. */
  public LoggedAlert withMark(DangerEvent mark) {
    List<DangerEvent> events = new ArrayList<>(danger.events());
    events.removeIf(each ->
        each.type() == DangerEvent.Type.NUISANCE || each.type() == DangerEvent.Type.NO_NUISANCE);
    events.add(mark);
    return new LoggedAlert(
        new Danger(
            danger.kind(),
            danger.party(),
            danger.number(),
            danger.revision(),
            danger.cause(),
            danger.facts(),
            danger.place(),
            events,
            danger.sounds()),
        raisedAt);
  }
}
