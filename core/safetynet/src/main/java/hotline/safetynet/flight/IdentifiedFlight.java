package hotline.safetynet.flight;

import hotline.airspace.Volume;
import hotline.line.notice.Notice;
import java.util.List;
import java.util.Set;

/**
 * One of this party's notices, together with the surveillance tracks that match the identifiers of
 * its aircraft, such as the call sign.
 *
 * @param volumes the notice's exact volumes; empty if this node does not have them
 * @param tracks the IDs of the matching tracks, including those of all members
 * @param unfinished its aircraft that have not landed at the end of its route
 */
public record IdentifiedFlight(
    Notice notice, List<Volume> volumes, Set<String> tracks, List<Strips.Claim> unfinished) {}
