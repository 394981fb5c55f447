package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Position;
import hotline.flight.ChangeOfPlan.Sighting;
import hotline.line.commitment.ExactVolume;
import java.util.Optional;

/** Finds the stay and the level that contain an aircraft where its track shows it. */
public final class AsFlown {
  private static final long NM_MM = 1_852_000;
  private static final long RADIUS_MAX_MM = 100 * NM_MM;

  /** An aircraft that climbs or descends more slowly than this holds its level. */
  private static final long HOLDING_FEET_PER_MINUTE = 300;

  /** A climb or descent is assumed to go on for this long. */
  private static final long CONTINUED_MINUTES = 2;

  private static final long LEVEL_STEP_FEET = 500;
  private static final long JITTER_FEET = 100;

  private AsFlown() {}

  /**
   * Returns a stay in which an aircraft has room to turn back, with a radius in whole miles. The
   * stay keeps its centre, unless that would more than double its radius.
   */
  public static Circle stayAround(Circle stay, Position position, double knots) {
    long turnMm = Turn.radiusMm(knots);
    long distanceMm = stay.centre().distanceMm(position);
    long widerMm = NM_MM * Math.ceilDiv(distanceMm + turnMm + NM_MM, NM_MM);
    if (widerMm <= stay.radiusMm()) {
      return stay;
    }
    long movedMm = Math.max(stay.radiusMm(), NM_MM * Math.ceilDiv(2 * turnMm + NM_MM, NM_MM));
    return widerMm <= Math.min(RADIUS_MAX_MM, 2 * movedMm)
        ? new Circle(stay.centre(), widerMm)
        : new Circle(position, Math.min(RADIUS_MAX_MM, movedMm));
  }

  /** Returns whether a position is within the corridor or the stay of a leg, or in its turn. */
  public static boolean isOnLeg(Sortie sortie, int leg, Position position) {
    return sortie.pieces().stream()
        .anyMatch(it -> it.leg() == leg && it.level().volume().footprint().contains(position));
  }

  /**
   * Returns the pressure altitudes that a leg needs for an aircraft that begins it now. The result
   * is empty if the sortie already has the aircraft's level there, or if that level is not known.
   *
   * @param leg any leg but the first
   * @param isOneLevel whether the leg has one level, and not a band. An aircraft that holds another
   *     level then gets only that one
   */
  public static Optional<Heights> levelOf(
      Sortie sortie, int leg, boolean isOneLevel, Sighting aircraft) {
    Integer feet = aircraft.pressureFeet();
    long atUs = sortie.legs().get(leg).startUs();
    long marginFeet = sortie.assumptions().datumMarginFeet();
    if (feet == null
        || sortie.volumes().stream()
            .map(ExactVolume::volume)
            .filter(it -> it.times().startUs() <= atUs && atUs < it.times().endUs())
            .filter(it -> it.footprint().contains(aircraft.position()))
            .map(it -> it.heights().outsideFeet(Datum.STANDARD_PRESSURE, feet, marginFeet))
            .anyMatch(outside -> outside.orElse(0) <= JITTER_FEET)) {
      return Optional.empty();
    }
    boolean holds = Math.abs(aircraft.climbFeetPerMinute()) < HOLDING_FEET_PER_MINUTE;
    long nearest = LEVEL_STEP_FEET * Math.round((double) feet / LEVEL_STEP_FEET);
    long level =
        Math.abs(nearest - feet) <= JITTER_FEET
            ? nearest
            : JITTER_FEET * Math.round((double) feet / JITTER_FEET);
    long reached = level + (holds ? 0 : CONTINUED_MINUTES * aircraft.climbFeetPerMinute());
    var flown =
        new Heights(Datum.STANDARD_PRESSURE, Math.min(level, reached), Math.max(level, reached));
    if (holds && isOneLevel) {
      return Optional.of(flown);
    }
    Heights both = flown.including(sortie.changes().get(leg - 1).to(), marginFeet);
    return Optional.of(Heights.of(GridBlocks.roundedOutward(both.toBand())));
  }
}
