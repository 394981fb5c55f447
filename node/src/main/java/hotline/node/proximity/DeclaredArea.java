package hotline.node.proximity;

import hotline.line.notice.Notice;
import hotline.traffic.area.ProtectedArea;
import org.jspecify.annotations.Nullable;

/**
 * A protected area and the notice that declares it.
 *
 * @param label the private label of this party's notice
 * @param firstVolume the position of the area's first volume in the notice, from 1; 0 if the area
 *     is the whole notice
 */
public record DeclaredArea(
    Notice notice, @Nullable String label, int firstVolume, ProtectedArea area) {}
