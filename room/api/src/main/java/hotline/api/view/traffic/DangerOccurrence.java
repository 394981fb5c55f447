package hotline.api.view.traffic;

import org.jspecify.annotations.Nullable;

/**
 * How the to-do list knows a danger in its present state.
 *
 * @param key the key of its item, which changes whenever the danger must sound again
 * @param flood the same value for all dangers that rest on false positions and share one sound;
 *     otherwise null
 */
public record DangerOccurrence(String key, @Nullable String flood) {}
