package hotline.traffic.watch;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The declared paths that the watch uses for prediction.
 *
 * @param own the paths of this party's notices, by the track that flies each
 * @param others the paths that other parties have disclosed. They do not identify an aircraft, so
 *     any track that follows one is assumed to be flying it. At most {@link #OTHERS_MAX} are used
 */
public record Declarations(Map<String, List<DeclaredWay>> own, List<DeclaredWay> others) {
  /**
   * The maximum number of other parties' paths. Every foreign track is compared with all of them on
   * each update.
   */
  public static final int OTHERS_MAX = 1_000;

  /** The instance without any declared paths. */
  public static final Declarations NONE = new Declarations(Map.of(), List.of());

  /** Makes unmodifiable copies. */
  public Declarations {
    own = Map.copyOf(own);
    others = others.stream().limit(OTHERS_MAX).toList();
  }

  /**
   * Returns the prediction from the declared path that best matches the track, or null if it
   * follows none.
   */
  @Nullable DeclaredPathSamples bestMatchingPath(String track, AircraftSnapshot now, long nowUs) {
    List<DeclaredWay> ownPaths = own.isEmpty() ? null : own.get(track);
    DeclaredPathSamples nearest = null;
    for (DeclaredWay each : ownPaths == null ? others : ownPaths) {
      DeclaredPathSamples found =
          each.couldBeFlownBy(now, nowUs) ? each.predictFrom(now, nowUs) : null;
      if (found != null && (nearest == null || found.mismatchM() < nearest.mismatchM())) {
        nearest = found;
      }
    }
    return nearest;
  }
}
