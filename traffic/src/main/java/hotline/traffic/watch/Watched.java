package hotline.traffic.watch;

import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import org.jspecify.annotations.Nullable;

/** One live track between the updates of the watch. Not thread-safe. */
final class Watched {
  private final Tracker tracker;

  private long placeUs = Long.MIN_VALUE;

  /** The last update in which it flew. */
  private long seenUs;

  private @Nullable Snapshot known;

  Watched(LevelUsage usage) {
    tracker = new Tracker(usage);
  }

  /** Its state now, its place moved on straight; null if nothing can be predicted. */
  @Nullable Snapshot at(long nowUs, Track track, Place place) {
    seenUs = nowUs;
    if (track.placeUs() > placeUs) {
      placeUs = track.placeUs();
      known = tracker.update(sight(track, place));
    }
    return known == null || nowUs - placeUs > Tracker.CARRY_US
        ? null
        : known.moved((nowUs - placeUs) / 1e6);
  }

  boolean isSeen(long nowUs) {
    return seenUs == nowUs;
  }

  private static Tracker.Sight sight(Track track, Place place) {
    return new Tracker.Sight(
        track.placeUs(),
        place.latNanodegrees() * 1e-9,
        place.lngNanodegrees() * 1e-9,
        false,
        real(track.pressureFt(), 1),
        real(track.speedMilliknots(), 1e-3),
        real(track.trackMillidegrees(), 1e-3),
        real(track.climbFpm(), 1),
        real(track.clearedFt(), 1));
  }

  private static double real(@Nullable Integer value, double scale) {
    return value == null ? Double.NaN : value * scale;
  }
}
