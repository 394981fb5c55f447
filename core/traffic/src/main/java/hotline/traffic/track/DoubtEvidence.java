package hotline.traffic.track;

import hotline.traffic.report.Sensor;
import org.jspecify.annotations.Nullable;

/**
 * The evidence against one source's positions of one aircraft, in a form that can be stored. Times
 * are in µs since 1970 UTC.
 *
 * @param seenUs when the source last reported a position
 * @param jumpUs when the position jumped; null if it has not, or has returned
 * @param lastTrusted the last state that was trusted; null if there was none
 */
public record DoubtEvidence(
    String address,
    String feed,
    Sensor sensor,
    long seenUs,
    @Nullable Long jumpUs,
    boolean hasLostIntegrity,
    boolean wasFastAndHigh,
    @Nullable Kinematics lastTrusted,
    long lastTrustedUs) {}
