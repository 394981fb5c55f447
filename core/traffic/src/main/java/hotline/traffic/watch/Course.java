package hotline.traffic.watch;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How close the present motion of two aircraft will bring them, whatever their minima are.
 *
 * @param stages how far each threat has developed; a threat that is clearly absent has no entry
 * @param miss the closest point on the path that leads to the worst threat; null if there is no
 *     threat, or if that point has passed
 * @param areMembers whether both aircraft belong to one of this party's flights
 * @param areParting whether the distance increases in every state that the aircraft may have
 */
public record Course(
    Map<Threat, Stage> stages, @Nullable Approach miss, boolean areMembers, boolean areParting) {
  /** A way in which a course can be dangerous. {@code ThreatLimits} has the distances and times. */
  public enum Threat {
    CLOSE_PASS,
    COLLISION_COURSE,
    /** A collision course on which the aircraft close fast, unlike an escort that keeps station. */
    FAST_COLLISION_COURSE,
    IMMINENT_COLLISION,
    FAST_IMMINENT_COLLISION,
    /** A near collision at a closure that no member of a formation intends. */
    FORMATION_COLLISION
  }

  /** How far a threat has developed, in ascending order. */
  public enum Stage {
    /**
     * The course has recently led within the threat's distances, and does not miss them clearly.
     */
    NEAR,
    /** The course leads within the distances, but not yet within the threat's time. */
    FORESEEN,
    /** The course has just begun to meet all limits, which a single wrong report can cause. */
    UNCONFIRMED,
    PRESENT
  }

  /** Makes an unmodifiable copy of the stages. */
  public Course {
    stages = Map.copyOf(stages);
  }

  /** Returns whether a threat has reached at least the given stage. */
  public boolean has(Threat threat, Stage stage) {
    Stage reached = stages.get(threat);
    return reached != null && reached.compareTo(stage) >= 0;
  }
}
