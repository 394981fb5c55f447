package hotline.traffic.area;

import hotline.traffic.watch.Situation;
import java.util.List;

/**
 * The warning for one area.
 *
 * @param number counts the warnings of one watch from 1, and stays the same while the warning lasts
 * @param area the identifier of the {@link ProtectedArea}
 * @param state {@code CURRENT} if any aircraft is inside
 * @param revision starts at 1, and increases when another aircraft is involved or when one is
 *     inside for the first time. An acknowledgement applies to one revision
 * @param raisedUs when it was raised, in µs since 1970 UTC
 * @param lastUs when it last applied
 * @param intrusions the earliest entry first; for a past warning, those that applied last
 */
public record AreaWarning(
    long number,
    String area,
    Situation.State state,
    int revision,
    long raisedUs,
    long lastUs,
    List<Intrusion> intrusions) {
  /** Makes an unmodifiable copy. */
  public AreaWarning {
    intrusions = List.copyOf(intrusions);
  }
}
