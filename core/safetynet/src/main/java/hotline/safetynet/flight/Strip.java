package hotline.safetynet.flight;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the node knows of one of our aircraft, as on a controller's board. It is stored as JSON, so
 * the names of its components and constants must not change.
 *
 * @param number identifies the strip, and is not reused
 * @param sinceUs when the state began
 * @param identifiers how an officer has identified the aircraft, which outlasts its roles
 * @param flight the ID of its present flight, or else of its latest; null if it has had none
 * @param roles its present roles, and those in ended flights that it has flown
 * @param flown the IDs of the flights that it has flown since its last take-off
 * @param by the strongest kind of identifier that has matched it; null if none has
 * @param ground where it has last stood on the ground; null if that was never seen
 * @param routeEnd where and when the declared route of its flight ends; null if there is none
 * @param expectedLoss why it is expected that the aircraft is not seen; otherwise null
 * @param isUnconfirmed whether its track has no address and has taken an unknown squawk, so that a
 *     radar may have given the track's number to another aircraft
 * @param isReleased whether an officer has released it. It then lasts only while a flight or the
 *     standing list names it, and its loss is no danger.
 */
public record Strip(
    long number,
    State state,
    long sinceUs,
    AircraftIdentifiers identifiers,
    @Nullable String flight,
    List<AircraftRole> roles,
    List<String> flown,
    @Nullable IdentifierKind by,
    @Nullable LastSeen seen,
    @Nullable PositionFix ground,
    @Nullable PositionFix routeEnd,
    @Nullable ExpectedLoss expectedLoss,
    boolean isUnconfirmed,
    boolean isReleased) {

  /** The states of a strip. {@link OpenStrip} describes the transitions. */
  public enum State {
    EXPECTED,
    AIRBORNE,
    NOT_SEEN,
    LANDED;

    /** Returns whether only a landing or a release can end the watch over the aircraft. */
    public boolean mayBeFlying() {
      return this == AIRBORNE || this == NOT_SEEN;
    }
  }

  /** The two ways in which a track may end without an alarm. */
  public enum ExpectedLoss {
    PRESUMED_LANDED,
    END_OF_ROUTE
  }

  /** Returns the call sign, or else another identifier, or null if the aircraft has none. */
  public @Nullable String name() {
    return Stream.of(
            seen == null ? null : seen.callsign(),
            identifiers.callsign(),
            identifiers.address(),
            identifiers.squawk(),
            seen == null ? identifiers.track() : seen.track())
        .flatMap(Stream::ofNullable)
        .findFirst()
        .orElse(null);
  }

  /** Returns whether the aircraft has vanished in flight, and nothing explains that. */
  public boolean isMissing() {
    return state == State.NOT_SEEN && expectedLoss == null;
  }

  /** Returns a copy in which the times on the clock of the tracks are increased. */
  public Strip shiftedBy(long us) {
    return us == 0
        ? this
        : new Strip(
            number,
            state,
            sinceUs + us,
            identifiers,
            flight,
            roles,
            flown,
            by,
            seen == null ? null : seen.shiftedBy(us),
            ground,
            routeEnd,
            expectedLoss,
            isUnconfirmed,
            isReleased);
  }
}
