package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;

/**
 * The legs of one of this party's sorties. Like {@link EnteredFlight}, it is private to the node.
 *
 * @param origin the first place
 * @param legs the legs in the order of flight
 * @param volumes the period and the heights of each volume, including climbs and descents
 * @param stays the volumes of the legs in which the aircraft stays in the air at one place
 * @param slowestFeetPerMinute the slowest rate of climb and descent that the volumes allow
 * @param climbFeetPerMinute the slowest rate of climb
 * @param descentFeetPerMinute the slowest rate of descent
 * @param readBack what the node has computed and assumed, for the officer to check
 */
public record EnteredSortie(
    String origin,
    List<Leg> legs,
    List<Span> volumes,
    List<FlightViews.Volume> stays,
    long slowestFeetPerMinute,
    long climbFeetPerMinute,
    long descentFeetPerMinute,
    Sentence readBack) {
  /** What the aircraft does in a leg. */
  public enum Kind {
    TAKE_OFF,
    TRANSIT,
    STAY,
    /** A landing, which includes any stop on the ground that follows it. */
    LANDING
  }

  /** A period and its heights in feet, without regard to the difference between the datums. */
  public record Span(Instant start, Instant end, long floorFeet, long ceilingFeet) {}

  /**
   * One leg.
   *
   * @param row the number of its entry in the notation, from 0
   * @param place the end of a transit, or the place of any other leg
   * @param level the level or band in the air, as it can be entered again; otherwise empty
   * @param detail the speed of a transit, the radius of a stay, or an entered elevation
   */
  public record Leg(int row, Kind kind, String place, String level, String detail, Span span) {
    public boolean isAirborne() {
      return kind == Kind.TRANSIT || kind == Kind.STAY;
    }
  }
}
