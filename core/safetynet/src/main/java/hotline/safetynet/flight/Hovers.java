package hotline.safetynet.flight;

import hotline.airspace.Position;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Tells a hovering stranger from one on the ground, which the tracker cannot do because it knows no
 * airfields. Whether our own aircraft hovers is decided by its strip.
 */
public final class Hovers {
  private static final double AIRFIELD_RANGE_NM = 5;

  /** Below this pressure altitude, a flagged aircraft may well have landed in a field. */
  private static final int LOWLAND_FT = 2_000;

  private Hovers() {}

  /** Removes the ground flag of each stranger that is reported high up, away from any airfield. */
  public static List<Track> withoutFalseFlags(
      List<Track> tracks, Strips ours, Airfields airfields) {
    List<Track> result = null;
    for (int i = 0; i < tracks.size(); i++) {
      Track track = tracks.get(i);
      if (track.onGround()
          && Objects.requireNonNullElse(track.pressureFt(), 0) > LOWLAND_FT
          && !ours.trackIds().contains(track.id())
          && isAwayFromAirfields(track, airfields)) {
        result = result == null ? new ArrayList<>(tracks) : result;
        result.set(i, Strips.withoutGroundFlag(track));
      }
    }
    return result == null ? tracks : result;
  }

  /** Returns whether a track has a transponder, and cannot be taxiing on an airfield. */
  public static boolean isAircraft(Track track, Airfields airfields) {
    return (track.address() != null || track.squawk() != null)
        && isAwayFromAirfields(track, airfields);
  }

  private static boolean isAwayFromAirfields(Track track, Airfields airfields) {
    Place place = track.place();
    return place != null
        && airfields
            .elevationFtNear(
                new Position(place.latNanodegrees(), place.lngNanodegrees()), AIRFIELD_RANGE_NM)
            .isEmpty();
  }
}
