package hotline.planner;

import java.util.List;
import java.util.Optional;

/**
 * Computes the volumes of a flight that changes its shape with its level, such as a sortie whose
 * climb from the ground becomes longer. A change of time still shifts all volumes alike.
 */
public interface Rebuilder {
  /** The {@link OwnFlight#volumes} and {@link OwnFlight#declared} volumes at another level. */
  record Shape(List<FlightVolume> volumes, List<FlightVolume> declared) {}

  /** Returns the flight after a change of level, or empty if that change is impossible. */
  Optional<Shape> afterChangeOf(long feet);

  /** Returns the volumes that a change of level shifts, without any climb or descent. */
  List<FlightVolume> levelVolumes();

  /** Returns the cruising levels of the legs that the flight has yet to fly. */
  List<CruisingLevel> cruisingLevels();

  /** Returns the slowest rate at which the flight climbs and descends. */
  long slowestFeetPerMinute();
}
