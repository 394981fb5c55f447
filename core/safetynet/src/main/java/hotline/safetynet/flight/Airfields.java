package hotline.safetynet.flight;

import hotline.airspace.Position;
import hotline.traffic.track.Track;
import java.util.OptionalInt;

/** Knows where aircraft can land. An implementation must not block. */
@FunctionalInterface
public interface Airfields {
  Airfields NONE = (_, _) -> OptionalInt.empty();

  /**
   * Returns the elevation in feet of an airfield within a distance of a position, or empty if there
   * is none.
   */
  OptionalInt elevationFtNear(Position position, double rangeNm);

  /** Returns whether a trusted track is descending slowly and is low near an airfield. */
  default boolean isLanding(Track track) {
    return ExpectedLosses.isLanding(track, this);
  }

  /**
   * Returns whether a trusted track is as slow, as low and as near to an airfield as its circuit.
   */
  default boolean isInCircuit(Track track) {
    return ExpectedLosses.isInCircuit(track, this);
  }

  /**
   * Returns whether a trusted track is slow enough to land, and is either low or almost hovering.
   */
  default boolean mayBeTouchingDown(Track track) {
    return ExpectedLosses.mayBeTouchingDown(track, this);
  }
}
