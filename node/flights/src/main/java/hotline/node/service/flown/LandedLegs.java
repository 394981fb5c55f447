package hotline.node.service.flown;

import hotline.airspace.typed.TypedDistance;
import hotline.flight.FlownFlight;
import hotline.flight.Sortie;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import java.util.List;
import java.util.Optional;

/**
 * Finds the legs of a sortie that need no airspace any more, because its aircraft has been seen to
 * land after them. A landing that is presumed or doubtful frees nothing.
 */
final class LandedLegs {
  /** How far from its declared place a landing may be. */
  private static final long DISTANCE_MAX_MM = 3 * TypedDistance.NAUTICAL_MILE_MM;

  /** How much earlier than its measured delay suggests an aircraft may land. */
  private static final long EARLY_MAX_US = 5 * 60_000_000L;

  private LandedLegs() {}

  /**
   * Returns the part of a flight that may still be flown, or empty if there is none.
   *
   * @param aircraftCount the number of aircraft that fly it
   */
  static Optional<FlownFlight> unflownPartOf(FlownFlight flight, int aircraftCount, Strips strips) {
    Sortie sortie = flight.airspace().flown().sortie();
    List<Strips.Followed> aircraft =
        strips.all().stream()
            .filter(each -> flight.id().hex().equals(each.strip().flight()))
            .toList();
    if (sortie == null || aircraft.size() < aircraftCount) {
      return Optional.of(flight);
    }
    long flownUntilUs =
        aircraft.stream()
            .mapToLong(
                each -> flownUntilUs(sortie, each, strips.clockOffsetUs() - flight.delayUs()))
            .min()
            .orElse(Sortie.BEFORE_FLIGHT_US);
    if (flownUntilUs == Sortie.BEFORE_FLIGHT_US) {
      return Optional.of(flight);
    }
    boolean hasLegsLeft =
        flight.airspace().flown().volumes().stream()
            .anyMatch(each -> each.occupiedTimes().endUs() > flownUntilUs);
    return hasLegsLeft
        ? Optional.of(flight.with(flight.airspace().remainingAt(flownUntilUs)))
        : Optional.empty();
  }

  /**
   * Returns the declared time until which an aircraft has flown a sortie, if it has certainly
   * landed, or else {@link Sortie#BEFORE_FLIGHT_US}.
   *
   * @param toDeclaredUs the offset that converts a time of its track to a declared time
   */
  private static long flownUntilUs(Sortie sortie, Strips.Followed aircraft, long toDeclaredUs) {
    Strip strip = aircraft.strip();
    PositionFix ground = strip.ground();
    if (strip.state() != Strip.State.LANDED
        || ground == null
        || strip.isUnconfirmed()
        || !strip.flown().contains(strip.flight())
        || (aircraft.track() != null && aircraft.track().isDoubtful())) {
      return Sortie.BEFORE_FLIGHT_US;
    }
    // If the sortie lands at that place more than once, only the first landing is certain.
    return sortie.legs().stream()
        .skip(1)
        .filter(
            leg -> leg.isOnGround() && leg.place().distanceMm(ground.position()) <= DISTANCE_MAX_MM)
        .findFirst()
        .filter(leg -> leg.startUs() <= strip.sinceUs() + toDeclaredUs + EARLY_MAX_US)
        .map(leg -> leg.startUs() + sortie.marginAtEndUs(sortie.legs().indexOf(leg)))
        .orElse(Sortie.BEFORE_FLIGHT_US);
  }
}
