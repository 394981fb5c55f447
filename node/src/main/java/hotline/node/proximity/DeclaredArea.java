package hotline.node.proximity;

import hotline.line.notice.Notice;
import hotline.node.keepout.KeepOutObstacle;
import hotline.traffic.area.ProtectedArea;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An area that the area proximity warning monitors, together with what declares it.
 *
 * @param notice the notice that declares it; null for a keep-out, whose id is that of the area
 * @param party the party that declared it
 * @param label the private label of the notice, if it is one of this party's notices
 * @param firstVolume the position of the area's first volume in the notice, counting from 1; 0 if
 *     the area covers the whole notice
 */
public record DeclaredArea(
    @Nullable Notice notice,
    String party,
    @Nullable String label,
    int firstVolume,
    ProtectedArea area) {

  /** Returns the area of a keep-out. Whoever sent it, only this party's aircraft are checked. */
  static DeclaredArea of(KeepOutObstacle keepOut) {
    ProtectedArea area =
        new ProtectedArea(keepOut.id(), false, keepOut.volumes(), List.of(), Set.of(), true);
    return new DeclaredArea(null, keepOut.party(), null, 0, area);
  }
}
