package hotline.formats;

import hotline.airspace.Position;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The flight that an FPL message describes. Its names are not resolved.
 *
 * @param steps the departure, the elements of the route, and the destination
 * @param duration the time from take-off to arrival, including the stays
 * @param taxi the time from off-blocks to take-off, if the plan states it
 */
public record FiledPlan(
    int aircraftCount,
    List<Step> steps,
    Duration duration,
    boolean hasAlternates,
    List<Estimate> estimates,
    @Nullable Duration taxi,
    PlanRemarks remarks) {
  /**
   * A point, or a published route between two points.
   *
   * @param position the position, if the message gives coordinates
   * @param cruise the speed and the levels from this step onwards
   * @param stay the time that is spent in the area between this point and the next, or zero
   */
  public record Step(
      String name, @Nullable Position position, Role role, Cruise cruise, Duration stay) {
    /** What a name can denote, by its place in the message. */
    public enum Role {
      /** A point of the route, or an aerodrome that has a location indicator. */
      POINT,
      /** An airway or a procedure, unless a point has that name. */
      AIRWAY,
      /** An aerodrome that has no location indicator, however much its name looks like one. */
      SITE
    }

    Step withStay(Duration duration) {
      return new Step(name, position, role, cruise, duration);
    }
  }

  /**
   * A true airspeed, with one level, the two levels of a cruise climb, or none for {@code VFR}.
   *
   * @param isOpenClimb whether a cruise climb continues above its only level, as {@code PLUS} says
   */
  public record Cruise(double knots, List<Level> levels, boolean isOpenClimb) {}

  /**
   * The time from take-off to a point or a boundary, from {@code EET/}.
   *
   * @param position the position, if the message gives coordinates
   */
  public record Estimate(String name, @Nullable Position position, Duration elapsed) {}

  /** A level as it can be typed, and its nominal height, by which levels can be ordered. */
  public record Level(String text, long feet) {}
}
