package hotline.demo.replay;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sound, or a period in which an alert was silent, or an aircraft was doubtful or could not be
 * checked.
 *
 * @param atS the seconds played before it began
 * @param time its time in the recording, or the time since the start if the format has no clock
 * @param seconds how long a period lasted; null for a sound
 * @param aircraft the IDs of the tracks
 * @param ours whether one of them was named as ours
 * @param distances the levels and distances of an alert; otherwise null
 */
record ReplayFinding(
    double atS,
    String time,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double seconds,
    String cause,
    List<String> aircraft,
    boolean ours,
    String words,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String distances) {
  ReplayFinding lastingUntil(double endS) {
    return new ReplayFinding(
        atS, time, Math.round((endS - atS) * 10) / 10.0, cause, aircraft, ours, words, distances);
  }

  ReplayFinding beginningWith(ReplayFinding earlier) {
    return new ReplayFinding(
        earlier.atS, earlier.time, seconds, cause, aircraft, ours, words, distances);
  }

  ReplayFinding withDistances(String next) {
    return new ReplayFinding(atS, time, seconds, cause, aircraft, ours, words, next);
  }
}
