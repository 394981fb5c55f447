package hotline.traffic.area;

import hotline.airspace.Extent;
import hotline.airspace.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Declared airspace for which one warning can be raised.
 *
 * @param id identifies the area from one update to the next
 * @param own whether this party declared it. All aircraft are checked against an own area, and only
 *     this party's aircraft against another party's
 * @param volumes its exact volumes, as far as they are known
 * @param extents its coarse form, if the exact volumes may be incomplete
 * @param members the tracks that belong in it
 * @param enabled whether it raises a warning; its members belong in it either way
 * @param unanswered whether its party has yet to disclose the volumes near one of this party's
 *     plans. The extents then also apply to an aircraft that follows its plan
 */
public record ProtectedArea(
    String id,
    boolean own,
    List<Volume> volumes,
    List<Extent> extents,
    Set<String> members,
    boolean enabled,
    boolean unanswered) {
  /** Makes unmodifiable copies. */
  public ProtectedArea {
    volumes = List.copyOf(volumes);
    extents = List.copyOf(extents);
    members = Set.copyOf(members);
  }

  /** Creates an area for which no disclosure is outstanding. */
  public ProtectedArea(
      String id,
      boolean own,
      List<Volume> volumes,
      List<Extent> extents,
      Set<String> members,
      boolean enabled) {
    this(id, own, volumes, extents, members, enabled, false);
  }

  /**
   * Groups the volumes of one flight into areas. The pieces of a route form one area, so that an
   * aircraft beside the route does not raise a new warning for each piece. A volume continues a
   * route if it touches the previous volume, starts during it, and ends after it.
   */
  public static List<List<Volume>> group(List<Volume> volumes) {
    List<List<Volume>> groups = new ArrayList<>();
    for (Volume next : volumes) {
      if (groups.isEmpty() || !continuesRoute(groups.getLast().getLast(), next)) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(next);
    }
    return groups.stream().map(List::copyOf).toList();
  }

  private static boolean continuesRoute(Volume previous, Volume next) {
    return next.times().startUs() > previous.times().startUs()
        && next.times().startUs() <= previous.times().endUs()
        && next.times().endUs() > previous.times().endUs()
        && next.footprint().intersects(previous.footprint());
  }
}
