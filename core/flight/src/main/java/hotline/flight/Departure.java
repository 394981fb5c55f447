package hotline.flight;

import hotline.airspace.FlightPath;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.SeparationTerms;
import hotline.planner.Displacement;
import java.util.Optional;

/**
 * A flight that is still on the ground, and can therefore take off at another time or level. Times
 * are in microseconds since 1970.
 *
 * @param plannedUs the time at which the flight takes off if nothing changes
 */
public record Departure(FlightAirspace airspace, long plannedUs, long nowUs) {
  private static final long SECOND_US = 1_000_000;

  /**
   * The flight with a take-off at some time and level.
   *
   * @param feet the change of level
   * @param amends whether the declared volumes change, so that other parties see the take-off. A
   *     broad flight that stays inside its blocks changes only on this node.
   */
  public record Option(long takeOffUs, long feet, FlightAirspace airspace, boolean amends) {}

  /** Returns a flight that takes off where its path begins, or else with its first volume. */
  public static Departure of(FlightAirspace airspace, long nowUs) {
    Sortie sortie = airspace.flown().sortie();
    return new Departure(
        airspace,
        sortie != null
            ? sortie.startUs()
            : airspace.flown().volumes().stream().mapToLong(Departure::startOf).min().orElseThrow(),
        nowUs);
  }

  private static long startOf(ExactVolume volume) {
    FlightPath path = volume.path();
    return (path == null ? volume.volume().times() : path.times()).startUs();
  }

  /**
   * Returns the flight with a take-off now, or empty if that is more than an hour early. A flight
   * keeps its time while at least half of its margin remains for the take-off itself. A margin
   * beyond the default one allows for something else, and is not used up.
   */
  public Optional<Option> now(SeparationTerms terms) {
    long delayUs = nowUs - plannedUs;
    if (delayUs < -FlightDelay.DELAY_MAX_US) {
      return Optional.empty();
    }
    long marginUs =
        Math.min(
            FlightDelay.bufferUs(airspace.flown(), terms), Tolerances.DEFAULT.margin().takeOffUs());
    return at(
        Math.abs(delayUs) <= terms.bufferTimeUs() / 2 || (delayUs > 0 && delayUs <= marginUs / 2)
            ? plannedUs
            : plannedUs + SECOND_US * Math.ceilDiv(delayUs, SECOND_US),
        0);
  }

  /** Returns the flight at another time and level, or empty if it cannot be flown there. */
  public Optional<Option> at(long takeOffUs, long feet) {
    long shiftUs = takeOffUs - plannedUs;
    if (feet == 0 && (shiftUs == 0 || airspace.staysInBlocks(shiftUs, nowUs))) {
      return Optional.of(new Option(takeOffUs, 0, airspace.shiftedLocally(shiftUs), false));
    }
    return airspace
        .retimed(shiftUs)
        .flatMap(each -> feet == 0 ? Optional.of(each) : each.moved(new Displacement(feet, 0)))
        .map(each ->
            new Option(takeOffUs, feet, each, !each.declared().equals(airspace.declared())));
  }
}
