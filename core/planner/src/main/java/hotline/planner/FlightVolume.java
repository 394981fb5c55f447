package hotline.planner;

import hotline.airspace.FlightPath;
import hotline.airspace.Volume;
import org.jspecify.annotations.Nullable;

/**
 * One volume of a flight, as it was declared.
 *
 * @param path the part of the flight's path that lies in the volume; null for a block
 */
public record FlightVolume(Volume volume, @Nullable FlightPath path) {}
