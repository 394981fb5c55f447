package hotline.safetynet.area;

import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.traffic.track.Tracks;
import java.util.Set;

/**
 * Which of this party's flights the feeds show, and so how much their airspace must protect them.
 *
 * @param atUs the time of the picture, on the clock of the tracks
 * @param accountedFor the flights whose aircraft are all seen, or have landed
 * @param onTheirPaths the corridors whose aircraft are all seen on the path or on the ground. The
 *     alerts between pairs cover whatever endangers them.
 */
public record FlightsInSight(long atUs, Set<EntityId> accountedFor, Set<EntityId> onTheirPaths) {
  public static final FlightsInSight NONE = new FlightsInSight(0, Set.of(), Set.of());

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

  boolean isLeftToAlerts(DeclaredArea area) {
    Notice notice = area.notice();
    return notice != null && onTheirPaths.contains(notice.entity());
  }
}
