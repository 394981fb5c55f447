package hotline.airspace.typed;

import hotline.airspace.Position;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the airfield at a position; see {@link InputReader#airfieldAt}.
 *
 * @param elevationFt its elevation above sea level, or null if that is unknown
 * @param isStated whether the party has stated the elevation, which then overrides the terrain
 */
public record Airfield(@Nullable Integer elevationFt, boolean isStated) {
  /** Returns the airport that a directory has at a position, if any. */
  public static Optional<Airfield> ofAirportAt(Position position, PlaceDirectory directory) {
    return directory.airportElevationFtAt(position).stream()
        .mapToObj(feet -> new Airfield(feet, false))
        .findFirst();
  }
}
