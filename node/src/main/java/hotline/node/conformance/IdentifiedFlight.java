package hotline.node.conformance;

import hotline.airspace.Volume;
import hotline.line.notice.Notice;
import java.util.List;
import java.util.Set;

/**
 * One of this party's notices, and the tracks that its identifiers match.
 *
 * @param volumes the exact volumes; empty if this node does not have them
 */
public record IdentifiedFlight(Notice notice, List<Volume> volumes, Set<String> tracks) {}
