package hotline.safetynet.area;

import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.safetynet.danger.AirspaceSounds;
import hotline.traffic.track.Tracks;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which of this party's flights the feeds show, and so how much their airspace must protect them.
 *
 * @param atUs the time of the picture, on the clock of the tracks
 * @param accountedFor the flights whose aircraft are all seen, or have landed
 * @param airborne for each flight whose aircraft are all seen in the air or have finally landed,
 *     the tracks of those in the air
 * @param onTheirPaths the corridors whose aircraft are all seen on the path or on the ground. Near
 *     an airport, other traffic follows the same path, and controllers use smaller minima. Treating
 *     it as intruders would quadruple the sounds there.
 */
public record FlightsInSight(
    long atUs,
    Set<EntityId> accountedFor,
    Map<EntityId, List<String>> airborne,
    Set<EntityId> onTheirPaths) {
  public static final FlightsInSight NONE = new FlightsInSight(0, Set.of(), Map.of(), Set.of());

  /** Returns this result, or one in which no flight is seen if this one is outdated. */
  FlightsInSight at(long nowUs) {
    return nowUs - atUs > Tracks.HELD_US ? NONE : this;
  }

  /** Returns whether an area is that of an active flight of ours that has an unseen aircraft. */
  public boolean hidesAircraft(DeclaredArea area) {
    Notice notice = area.notice();
    return notice != null
        && area.area().own()
        && notice.state() != NoticeState.ACCEPTED
        && !accountedFor.contains(notice.entity());
  }

  /** Returns the row of the table that decides when an area's warning sounds. */
  AirspaceSounds rowOf(DeclaredArea area) {
    Notice notice = area.notice();
    if (notice == null) {
      return AirspaceSounds.EVERY_STEP;
    }
    if (!area.area().own()) {
      return AirspaceSounds.THEIRS;
    }
    if (hidesAircraft(area)) {
      return AirspaceSounds.OURS_UNSEEN;
    }
    return airborne.containsKey(notice.entity())
        ? AirspaceSounds.OURS_IN_SIGHT
        : AirspaceSounds.OURS_UNPROTECTED;
  }

  /** Returns the aircraft in the air of a flight that is in sight. */
  List<String> airborneIn(DeclaredArea area) {
    Notice notice = area.notice();
    return notice == null ? List.of() : airborne.getOrDefault(notice.entity(), List.of());
  }

  /** Returns whether nothing in an area sounds, not even the loss of an intruder. */
  boolean isLeftToAlerts(DeclaredArea area) {
    Notice notice = area.notice();
    return notice != null
        && (onTheirPaths.contains(notice.entity())
            || List.of().equals(airborne.get(notice.entity())));
  }
}
