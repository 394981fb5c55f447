package hotline.traffic.watch;

import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.watch.Course.Stage;
import hotline.traffic.watch.Course.Threat;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Follows the {@link Course} of one pair. In each update, the worst result of all states that the
 * aircraft may have counts. This class is not thread-safe.
 */
final class CourseTracker {
  /** How far ahead a course is followed, to tell whether a threat is coming or has ended. */
  static final double FORESIGHT_S = 180;

  /** How long a threat must last to be present, unless it is less than {@link #URGENT_S} away. */
  private static final long CONFIRMATION_US = 3_000_000;

  private static final double URGENT_S = 40;

  /**
   * How long a threat stays {@link Stage#NEAR} after the course has moved just outside its limits.
   * This hysteresis keeps it from sounding repeatedly at a threshold.
   */
  private static final long NEAR_HOLD_US = 30_000_000;

  /**
   * The error of a predicted miss distance, as a fraction of the present distance. It is applied
   * only between members of a formation, whose limits are the smallest.
   */
  private static final double AIM_ERROR_SHARE = 0.05;

  /** The least rate at which the distance increases if the aircraft are parting. This is 20 kt. */
  private static final double PARTING_MPS = 10;

  private static final List<Threat> THREATS = List.of(Threat.values());

  private final Map<Threat, Stage> stages = new EnumMap<>(Threat.class);
  private final Map<Threat, Long> metSinceUs = new EnumMap<>(Threat.class);
  private final Map<Threat, Long> lastForeseenUs = new EnumMap<>(Threat.class);
  private long updateUs = Long.MIN_VALUE;
  private @Nullable Approach miss;
  private boolean areParting;

  /**
   * Judges two states, and returns the seconds until their first threat begins, or infinity if they
   * have none.
   *
   * @param error how far the aircraft may be from these states, horizontally and vertically
   */
  double observe(List<RelativePath> paths, Uncertainty error, boolean involvesOwn, long nowUs) {
    if (nowUs != updateUs) {
      metSinceUs
          .keySet()
          .removeIf(each -> stages.getOrDefault(each, Stage.NEAR).compareTo(Stage.UNCONFIRMED) < 0);
      stages.clear();
      miss = null;
      areParting = true;
      updateUs = nowUs;
    }
    RelativeMotion motion = paths.getFirst().legs().getFirst();
    areParting &= motion.horizontalM(1) - motion.horizontalM(0) > PARTING_MPS;
    double firstS = Double.POSITIVE_INFINITY;
    for (RelativePath path : paths) {
      ThreatLimits widest = ThreatLimits.of(Threat.CLOSE_PASS, involvesOwn);
      if (path.entryS(
              widest.clear().metres() + error.metres(), widest.clear().feet() + error.feet())
          <= FORESIGHT_S) {
        for (Threat threat : THREATS) {
          firstS =
              Math.min(
                  firstS, judge(threat, ThreatLimits.of(threat, involvesOwn), path, motion, error));
        }
      }
    }
    return firstS;
  }

  /**
   * Notes the stage of a threat on one path, and returns the seconds until it begins if it meets
   * all limits.
   */
  private double judge(
      Threat threat,
      ThreatLimits limits,
      RelativePath path,
      RelativeMotion motion,
      Uncertainty error) {
    double errorM =
        switch (threat) {
          case CLOSE_PASS, COLLISION_COURSE, FAST_COLLISION_COURSE -> error.metres();
          // An uncertain position has sounded already, and cannot show that a collision is
          // imminent.
          case IMMINENT_COLLISION, FAST_IMMINENT_COLLISION -> 0;
          case FORMATION_COLLISION -> error.metres() + AIM_ERROR_SHARE * motion.horizontalM(0);
        };
    double entryS =
        limits.isClosing(motion, 1)
            ? path.entryS(limits.miss().metres() + errorM, limits.miss().feet() + error.feet())
            : Double.POSITIVE_INFINITY;
    if (entryS <= FORESIGHT_S) {
      lastForeseenUs.put(threat, updateUs);
      boolean isAtOneLevel = motion.vertical(0) < limits.miss().feet() + error.feet();
      if (entryS <= Math.min(limits.horizonS(), path.horizonS())
          && (isAtOneLevel || entryS <= RelativePath.MANOEUVRE_HORIZON_S)) {
        raise(threat, confirm(threat, entryS));
        noteMiss(path.closest(updateUs));
        return entryS;
      }
      raise(threat, Stage.FORESEEN);
    } else if (lastForeseenUs.getOrDefault(threat, Long.MIN_VALUE) >= updateUs - NEAR_HOLD_US
        && limits.isClosing(motion, 0.5)
        && path.entryS(limits.clear().metres() + errorM, limits.clear().feet() + error.feet())
            <= FORESIGHT_S) {
      raise(threat, Stage.NEAR);
    }
    return Double.POSITIVE_INFINITY;
  }

  private void raise(Threat threat, Stage stage) {
    stages.merge(threat, stage, BinaryOperator.maxBy(Comparator.<Stage>naturalOrder()));
  }

  private Stage confirm(Threat threat, double entryS) {
    long sinceUs = metSinceUs.computeIfAbsent(threat, _ -> updateUs);
    return entryS <= URGENT_S || updateUs - sinceUs >= CONFIRMATION_US
        ? Stage.PRESENT
        : Stage.UNCONFIRMED;
  }

  private void noteMiss(Approach next) {
    if (next.atUs() > updateUs
        && (miss == null || next.weightedDistanceM() < miss.weightedDistanceM())) {
      miss = next;
    }
  }

  boolean wasObservedAt(long nowUs) {
    return updateUs == nowUs;
  }

  Course toCourse(boolean areMembers, long clockOffsetUs) {
    return new Course(
        stages,
        miss == null
            ? null
            : new Approach(miss.atUs() + clockOffsetUs, miss.horizontalMm(), miss.verticalFt()),
        areMembers,
        areParting);
  }
}
