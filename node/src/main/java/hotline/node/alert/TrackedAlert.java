package hotline.node.alert;

import hotline.api.view.traffic.AlertAlarm;
import hotline.traffic.watch.Situation;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A traffic alert together with the officers' actions on it.
 *
 * @param number the alert's number on this node, which is never reused
 * @param situation the state of the two aircraft, as the proximity monitor last reported it
 * @param wasCurrent whether separation was lost at any time during the alert
 * @param accepted who acknowledged the alert and when, or null if nobody has or if the alert has
 *     since escalated
 * @param nuisance who marked the alert as a nuisance and when, or null
 * @param warned the warning about this alert that was sent to the other parties, or null
 */
public record TrackedAlert(
    long number,
    Situation situation,
    boolean wasCurrent,
    @Nullable OfficerAction accepted,
    @Nullable OfficerAction nuisance,
    @Nullable SentWarning warned) {
  /** An officer's action on an alert, given by its time and the officer's name. */
  public record OfficerAction(Instant at, String by) {}

  /**
   * A warning about the alert that was sent to the other parties.
   *
   * @param message the ID of the WARNING statement
   * @param automatic whether the node sent it without an officer's action
   */
  public record SentWarning(Instant at, String by, String message, boolean automatic) {}

  /** Returns the alert's current alarm state. */
  public AlertAlarm alarm() {
    if (accepted != null) {
      return AlertAlarm.ACCEPTED;
    }
    boolean hasEnded = situation.state() == Situation.State.PAST && situation.lostContact() == null;
    return hasEnded ? AlertAlarm.RETURNED : AlertAlarm.UNACCEPTED;
  }

  /**
   * Returns a copy with an updated situation. The first loss of separation, a loss of contact, and
   * the return of the danger after a loss of contact clear the acknowledgement, so that the alarm
   * sounds again, unless the alert is marked as a nuisance.
   */
  public TrackedAlert withSituation(Situation latestSituation) {
    boolean escalated = !wasCurrent && latestSituation.state() == Situation.State.CURRENT;
    boolean isContactChanged =
        situation.lostContact() == null
            ? latestSituation.lostContact() != null
            : latestSituation.state() != Situation.State.PAST;
    return new TrackedAlert(
        number,
        latestSituation,
        wasCurrent || escalated,
        (escalated || isContactChanged) && nuisance == null ? null : accepted,
        nuisance,
        warned);
  }

  TrackedAlert withAcknowledgement(OfficerAction action) {
    return accepted != null
        ? this
        : new TrackedAlert(number, situation, wasCurrent, action, nuisance, warned);
  }

  /**
   * Returns a copy with the nuisance mark set or cleared. Either action also acknowledges the
   * alert.
   */
  TrackedAlert withNuisanceMark(OfficerAction action, boolean isNuisance) {
    return new TrackedAlert(
        number,
        situation,
        wasCurrent,
        accepted == null ? action : accepted,
        isNuisance ? action : null,
        warned);
  }

  TrackedAlert withoutAcknowledgement() {
    return new TrackedAlert(number, situation, wasCurrent, null, nuisance, warned);
  }

  TrackedAlert withSentWarning(SentWarning warning) {
    return new TrackedAlert(number, situation, wasCurrent, accepted, nuisance, warning);
  }
}
