package hotline.safetynet.area;

import hotline.line.notice.Notice;
import hotline.safetynet.danger.AreaTitle;
import hotline.traffic.area.ProtectedArea;
import org.jspecify.annotations.Nullable;

/**
 * An area that the area proximity warning monitors.
 *
 * @param notice the flight that declares it; null for a keep-out
 */
public record DeclaredArea(@Nullable Notice notice, AreaTitle title, ProtectedArea area) {}
