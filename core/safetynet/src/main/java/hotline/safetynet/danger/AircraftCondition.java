package hotline.safetynet.danger;

import hotline.traffic.track.LostContact;
import hotline.traffic.watch.Situation;
import org.jspecify.annotations.Nullable;

/**
 * The facts of a danger that concerns one aircraft of this party.
 *
 * @param subject identifies the aircraft, whichever track shows it. One check has at most one
 *     danger for each subject.
 * @param detail what the check has found, such as the kind of emergency
 * @param sinceUs when the condition began, in µs since 1970 UTC
 * @param lostContact null unless the check has answered that the condition is unknown
 */
public record AircraftCondition(
    String subject,
    String detail,
    long sinceUs,
    Situation.State state,
    @Nullable LostContact lostContact) {
  /** Creates a condition that is present. */
  public AircraftCondition(String subject, String detail, long sinceUs) {
    this(subject, detail, sinceUs, Situation.State.CURRENT, null);
  }
}
