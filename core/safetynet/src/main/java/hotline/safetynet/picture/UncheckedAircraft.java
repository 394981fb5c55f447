package hotline.safetynet.picture;

import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.UnreliableTracks.Affected;
import hotline.safetynet.picture.UnreliableTracks.Shortfall;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds our airborne aircraft that are heard, but cannot be checked. One that is no longer heard is
 * a danger of its own. This class is not thread-safe.
 */
final class UncheckedAircraft {
  private static final long CONFIRMATION_US = 5_000_000;

  /** How long a landing aircraft may take to slow down, and a new track to show its motion. */
  private static final long SETTLING_US = 45_000_000;

  /** How long after its final descent a flagged aircraft may still be rolling out. */
  private static final long ROLL_OUT_US = 90_000_000;

  /** Since when an aircraft has not been checked, and whether it was checked until then. */
  private record Lapse(long sinceUs, boolean wasChecked) {}

  private Map<Long, Lapse> lapsesByStrip = Map.of();

  List<Affected> update(TrafficPicture picture) {
    long nowUs = picture.nowUs();
    Map<Long, Lapse> lapses = new HashMap<>();
    List<Affected> unchecked = new ArrayList<>();
    for (Strips.Followed each : picture.flights().strips().all()) {
      Strip strip = each.strip();
      Track track = each.track();
      if (strip.state() != Strip.State.AIRBORNE
          || track == null
          || track.state() != Track.State.LIVE
          || track.isTooOldToPredict(nowUs)) {
        continue;
      }
      Shortfall reason = shortfallOf(strip, track, picture);
      Lapse lapse =
          reason == null
              ? new Lapse(nowUs, true)
              : lapsesByStrip.getOrDefault(strip.number(), new Lapse(nowUs, false));
      lapses.put(strip.number(), lapse);
      boolean isSettling =
          !lapse.wasChecked()
              || track.onGround()
              || (track.hasHeight() && track.speedMilliknots() == null);
      LastSeen seen = strip.seen();
      boolean isRollingOut =
          track.onGround()
              && seen != null
              && seen.hasDescendedWithin(ROLL_OUT_US)
              && nowUs - lapse.sinceUs() <= ROLL_OUT_US;
      if (reason != null
          && !isRollingOut
          && nowUs - lapse.sinceUs() > (isSettling ? SETTLING_US : CONFIRMATION_US)) {
        unchecked.add(new Affected(track.id(), UnreliableTracks.nameOf(track), true, reason, null));
      }
    }
    lapsesByStrip = lapses;
    return unchecked;
  }

  private static @Nullable Shortfall shortfallOf(Strip strip, Track track, TrafficPicture picture) {
    if (track.onGround()) {
      return Shortfall.GROUND_FLAG;
    }
    if (!track.hasHeight() || !picture.scene().isReliablyChecked(track.id())) {
      return Shortfall.NO_HEIGHT_OR_MOTION;
    }
    return strip.isUnconfirmed() ? Shortfall.NOT_IDENTIFIED : null;
  }
}
