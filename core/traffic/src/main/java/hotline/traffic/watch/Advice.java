package hotline.traffic.watch;

import hotline.traffic.report.Place;
import java.util.List;

/**
 * The predicted effect of one aircraft's manoeuvre on a situation, allowing for the likely paths of
 * the others. It is advice for an officer, who then contacts the other party or their own unit; it
 * is never an instruction to a pilot.
 *
 * @param aircraft the aircraft that would manoeuvre
 * @param trackDegrees its resulting track, 1 to 360
 * @param levelFt its resulting level or, if it continues to climb or descend, its height at the end
 *     of the look-ahead
 * @param meets the other aircraft with which it would lose separation, whether or not the manoeuvre
 *     is the cause; at most {@link Scene#MEETS_MAX}
 * @param way its resulting path, with a point every {@link PathGenerator#LEG_DURATION_S} seconds
 */
public record Advice(
    String aircraft,
    Manoeuvre manoeuvre,
    int trackDegrees,
    int levelFt,
    Effect effect,
    List<String> meets,
    List<Point> way) {
  /** Makes unmodifiable copies. */
  public Advice {
    meets = List.copyOf(meets);
    way = List.copyOf(way);
  }

  /** The effect of a manoeuvre on the situation itself. */
  public enum Effect {
    /** Separation is maintained on every likely path of the other aircraft. */
    SOLVES,
    /** Separation is lost for a shorter time than without the manoeuvre. */
    SHORTENS,
    /** The manoeuvre neither prevents nor shortens the loss. */
    NONE
  }

  /**
   * A point of the predicted path.
   *
   * @param timeUs µs since 1970 UTC
   * @param heightFt the pressure altitude
   */
  public record Point(long timeUs, Place place, int heightFt) {}
}
