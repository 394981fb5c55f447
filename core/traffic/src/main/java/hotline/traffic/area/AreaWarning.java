package hotline.traffic.area;

import hotline.traffic.track.LostContact;
import hotline.traffic.watch.Situation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The warning for one area.
 *
 * @param number counts the warnings of one watch from 1, and stays the same while the warning lasts
 * @param area the identifier of the {@link ProtectedArea}
 * @param state {@code CURRENT} if any aircraft is inside
 * @param revision starts at 1, and increases when another aircraft is involved, when one is inside
 *     for the first time, and when contact is lost or regained inside the area. An acknowledgement
 *     applies to one revision
 * @param raisedUs when it was raised, in µs since 1970 UTC
 * @param lastUs when it last applied
 * @param intrusions the earliest entry first; for a past warning, those that applied last. An
 *     intruder of which sight was lost follows the others for ten minutes, and is listed again once
 *     the warning is past.
 * @param lostContact null unless the warning is past because sight of an intruder was lost. It
 *     becomes null again when that aircraft is seen.
 */
public record AreaWarning(
    long number,
    String area,
    Situation.State state,
    int revision,
    long raisedUs,
    long lastUs,
    List<Intrusion> intrusions,
    @Nullable LostContact lostContact) {
  /** Creates a warning in which contact has not been lost. */
  public AreaWarning(
      long number,
      String area,
      Situation.State state,
      int revision,
      long raisedUs,
      long lastUs,
      List<Intrusion> intrusions) {
    this(number, area, state, revision, raisedUs, lastUs, intrusions, null);
  }

  /** Makes an unmodifiable copy. */
  public AreaWarning {
    intrusions = List.copyOf(intrusions);
  }
}
