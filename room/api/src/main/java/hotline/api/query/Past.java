package hotline.api.query;

import hotline.api.view.traffic.TrafficViews;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the line as this node knew it at a past instant. Its queries return what
 * {@link LineApi} would have returned at that instant.
 *
 * <p>Implementations are thread-safe.
 */
public interface Past extends LineView, LineQueries.PastInstantQueries {

  /**
   * The air traffic at a past instant, and the times of the previous and the next event, for
   * stepping through a replay. An event is the arrival of an entry or an urgent message, or a
   * change of an alert.
   *
   * @param previous the time of the previous event, rounded up to a whole second; null if there is
   *     none
   * @param next the time of the next event, rounded up to a whole second; null if there is none
   * @param traffic the tracks and alerts; null if no traffic is stored for that instant
   */
  record Replay(@Nullable Instant previous, @Nullable Instant next, @Nullable Traffic traffic) {}

  /**
   * The aircraft tracks and active alerts that this node displayed at a past instant.
   *
   * @param taken when the tracks were stored; tracks that are involved in an alert may be more
   *     recent
   */
  record Traffic(Instant taken, List<TrafficViews.Track> tracks, List<TrafficViews.Alert> alerts) {}
}
