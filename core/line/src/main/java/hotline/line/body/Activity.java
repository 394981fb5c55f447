package hotline.line.body;

import hotline.airspace.Extent;
import java.util.List;

/**
 * The publicly visible description of a flight: its category and its extents. The rules use it to
 * decide whether a party's status or condition applies to the flight.
 *
 * @param category the flight's category, as named in the terms
 * @param extents the approximate area, heights and times of the flight; at least one
 */
public record Activity(String category, List<Extent> extents) {
  /** Rejects an empty list of extents. */
  public Activity {
    extents = List.copyOf(extents);
    if (extents.isEmpty()) {
      throw new IllegalArgumentException("extents must not be empty");
    }
  }
}
