package hotline.traffic.watch;

import org.jspecify.annotations.Nullable;

/**
 * The coordinated advice for one aircraft of an alert.
 *
 * @param aircraft the ID of its track
 * @param action what it should do; null if no manoeuvre is both helpful and safe
 * @param outcome the predicted path and effects if only this aircraft acts; null without an action
 * @param sinceUs when this advice was first given, in µs since 1970 UTC
 * @param withdrawn the latest earlier action that was replaced; null if there was none
 * @param remaining the degrees or feet that remain of the action
 * @param withdrawnSize the degrees or feet of the withdrawn action when it was advised
 * @param mayBeCancelled whether the other aircraft's manoeuvre could cancel this one, so that the
 *     officer should also call the other party
 * @param change why the action last changed; null if it has not
 * @param holdsForS within how many seconds a pilot must begin the action, because it could bring
 *     aircraft closer after that; null if it holds until the pass
 */
public record AircraftAdvice(
    String aircraft,
    @Nullable AvoidingAction action,
    @Nullable Advice outcome,
    long sinceUs,
    @Nullable AvoidingAction withdrawn,
    int remaining,
    int withdrawnSize,
    boolean mayBeCancelled,
    @Nullable Change change,
    @Nullable Integer holdsForS) {
  /** The reasons for which an action is replaced. */
  public enum Change {
    /** It leads towards terrain, or towards a place at which an aircraft is or may be. */
    UNSAFE,
    /** Another action separates the aircraft clearly better. */
    INSUFFICIENT,
    /** It enters a keep-out, and another action does not. */
    KEEP_OUT,
    /** The aircraft has joined a formation that has another action. */
    FORMATION,
    /** The aircraft has flown beyond its target, or away from it. */
    NOT_FLOWN
  }
}
