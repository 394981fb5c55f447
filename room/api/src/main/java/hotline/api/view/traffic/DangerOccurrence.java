package hotline.api.view.traffic;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How the to-do list knows a danger in its present state.
 *
 * @param key the key of its item, which changes whenever the danger must sound again
 * @param flood the same value for all dangers that rest on false positions and share one sound;
 *     otherwise null
 * @param lossCause the same value for all dangers that have lost contact with one aircraft; null if
 *     contact is not lost, or was lost in an outage
 * @param delayed null unless the sound was delayed until after what it announces had passed. It
 *     then names the aircraft that have left the area, if the danger concerns one.
 * @param silent true if the danger is listed without a sound; otherwise null
 * @param miss null unless the danger is an open alert with a close pass or worse ahead
 */
public record DangerOccurrence(
    String key,
    @Nullable String flood,
    @Nullable String lossCause,
    @Nullable List<String> delayed,
    @Nullable Boolean silent,
    @Nullable PredictedMiss miss) {
  /** Returns whether the danger is an alarm, whether or not that has been acknowledged. */
  public boolean sounds() {
    return !Objects.equals(silent, true);
  }
}
