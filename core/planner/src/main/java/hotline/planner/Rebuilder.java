package hotline.planner;

import java.util.List;
import java.util.Optional;

/**
 * Computes the volumes of a flight that changes its shape with its level, such as a sortie whose
 * climb from the ground becomes longer. A change of time still shifts all volumes alike.
 */
public interface Rebuilder {
  /**
   * A flight at one level.
   *
   * @param volumes see {@link OwnFlight#volumes}
   * @param declared see {@link OwnFlight#declared}
   * @param essential see {@link #essentialVolumes}
   */
  record Shape(
      List<FlightVolume> volumes, List<FlightVolume> declared, List<FlightVolume> essential) {}

  /**
   * Returns the volumes that must stay clear even of an own flight with which this one already
   * conflicts: its level legs, its stays and its runway times. There is at least one.
   */
  List<FlightVolume> essentialVolumes();

  /** Returns the flight after a change of level, or empty if that change is impossible. */
  Optional<Shape> afterChangeOf(long feet);

  /** Returns the volumes that a change of level shifts, without any climb or descent. */
  List<FlightVolume> levelVolumes();

  /** Returns the cruising levels of the legs that the flight has yet to fly. */
  List<CruisingLevel> cruisingLevels();

  /** Returns the slowest rate at which the flight climbs and descends. */
  long slowestFeetPerMinute();

  /**
   * Returns how early or late the aircraft may at least be, and still be in its declared volumes.
   */
  long timeMarginUs();
}
