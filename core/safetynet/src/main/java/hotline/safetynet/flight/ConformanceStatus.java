package hotline.safetynet.flight;

import hotline.airspace.conformance.Fit;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.traffic.track.Track;
import org.jspecify.annotations.Nullable;

/**
 * The current conformance of one of this party's notices.
 *
 * @param flownBy the identifiers of the notice's aircraft
 * @param track the matched track, or null if there is none
 * @param by the kind of identifier that matched, or null if none did
 * @param several the number of live candidate tracks if there is more than one, otherwise 0
 * @param sinceUs when the state began, in traffic time (µs since 1970 UTC)
 * @param fit how far the aircraft is outside its volumes, if known
 * @param leavesInS the seconds until the aircraft is predicted to leave its volumes, or null
 * @param proposal the notice state that an officer should send, or null if none
 * @param datumsDiffer whether the aircraft reports only a kind of height that one of the volumes
 *     does not use
 * @param isBroad whether the state refers to a private route, and the proposal to its blocks
 */
public record ConformanceStatus(
    Notice notice,
    AircraftIdentifiers flownBy,
    @Nullable Track track,
    @Nullable IdentifierKind by,
    int several,
    PlanAdherence state,
    long sinceUs,
    Fit.@Nullable Outside fit,
    @Nullable Integer leavesInS,
    @Nullable NoticeState proposal,
    boolean datumsDiffer,
    boolean isBroad) {
  /**
   * Returns this result for a member, as the result of the flight that the given aircraft leads.
   */
  ConformanceStatus withAircraftOf(ConformanceStatus leader) {
    return new ConformanceStatus(
        notice,
        flownBy,
        leader.track,
        leader.by,
        leader.several,
        state,
        sinceUs,
        fit,
        leavesInS,
        proposal,
        datumsDiffer,
        isBroad);
  }
}
