package hotline.safetynet.boundary;

import hotline.airspace.Position;
import org.jspecify.annotations.Nullable;

/**
 * A crossing of an agreed line that this node's feeds have shown. It is stored as JSON.
 *
 * @param atUs when the aircraft crossed, in µs since 1970 UTC
 * @param noticedUs when the crossing was confirmed
 * @param flight the ID of its flight, if the aircraft is this party's
 * @param isDoubtful whether the position was doubtful, or the aircraft was not seen for a minute
 */
public record SeenCrossing(
    long number,
    String line,
    String title,
    boolean toLeft,
    boolean toOurSide,
    long atUs,
    long noticedUs,
    Position position,
    @Nullable Integer pressureFt,
    @Nullable Integer trackMillidegrees,
    String track,
    @Nullable String callsign,
    @Nullable String flight,
    boolean isDoubtful) {}
