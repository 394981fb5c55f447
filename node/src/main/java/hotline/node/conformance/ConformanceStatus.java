package hotline.node.conformance;

import hotline.airspace.conformance.Fit;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.api.ConformanceState;
import hotline.node.api.MatchedBy;
import hotline.node.details.FlownBy;
import hotline.traffic.track.Track;
import org.jspecify.annotations.Nullable;

/**
 * The current conformance of one own notice.
 *
 * @param flownBy the identifiers of its aircraft
 * @param track the track that flies it; null if none is seen
 * @param by the identifier that matched the track; null if none was
 * @param several how many live tracks might be it
 * @param sinceUs since when the state holds, by the traffic's time, µs since 1970 UTC
 * @param fit how far outside, where that is known
 * @param leavesInS seconds until it leaves; null if that is not foreseen
 * @param proposal the state that an officer should send; null: nothing
 * @param datumsDiffer whether the aircraft reports only a kind of height that a volume does not use
 */
public record ConformanceStatus(
    Notice notice,
    FlownBy flownBy,
    @Nullable Track track,
    @Nullable MatchedBy by,
    int several,
    ConformanceState state,
    long sinceUs,
    Fit.@Nullable Outside fit,
    @Nullable Integer leavesInS,
    @Nullable NoticeState proposal,
    boolean datumsDiffer) {}
