package hotline.planner;

import java.util.List;

/**
 * A flight of another party, which the planner never moves.
 *
 * @param volumes those of its volumes that are known; possibly none
 * @param <K> the type that identifies a flight
 */
public record OtherFlight<K>(K id, List<FlightVolume> volumes) {
  /** Copies the volumes. */
  public OtherFlight {
    volumes = List.copyOf(volumes);
  }
}
