package hotline.safetynet.area;

import hotline.line.notice.Notice;
import hotline.safetynet.danger.AreaTitle;
import hotline.traffic.area.ProtectedArea;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An area that the area proximity warning monitors.
 *
 * @param notice the flight that declares it; null for a keep-out
 */
public record DeclaredArea(@Nullable Notice notice, AreaTitle title, ProtectedArea area) {
  /** Returns a copy in which the given tracks are members too, and so raise no warning. */
  public DeclaredArea withMembers(Collection<String> tracks) {
    Set<String> members = new HashSet<>(area.members());
    members.addAll(tracks);
    return new DeclaredArea(
        notice,
        title,
        new ProtectedArea(
            area.id(),
            area.own(),
            area.volumes(),
            area.extents(),
            members,
            area.enabled(),
            area.unanswered()));
  }
}
