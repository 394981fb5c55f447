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
   * How far ahead a turn, a climb or a descent is a threat. Most end sooner than a straight leg
   * does.
   */
  private static final double MANOEUVRE_HORIZON_S = 75;

  /** The least rate at which the distance increases if the aircraft are parting. This is 20 kt. */
  private static final double PARTING_MPS = 10;

  private static final List<Threat> THREATS = List.of(Threat.values());

private final Map<Threat, Stage> stages = new EnumMap<>(Threat.class);
  private final Map<Threat, Long> metSinceUs = new EnumMap<>(Threat.class);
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
      for (Threat threat : THREATS) {
        ThreatLimits limits = ThreatLimits.of(threat, involvesOwn);
        // An uncertain position must not hide a threat, but cannot show that a collision is
        // imminent.
        double errorM = threat.compareTo(Threat.IMMINENT_COLLISION) < 0 ? error.metres() : 0;
        if (path.entryS(limits.clearM() + errorM, limits.clearFt() + error.feet()) > FORESIGHT_S) {
          // Each threat lies within the previous one.
          break;
        }
        if (limits.isClosing(motion, 0.5)) {
          double entryS =
              limits.isClosing(motion, 1)
                  ? path.entryS(limits.metres() + errorM, limits.feet() + error.feet())
                  : Double.POSITIVE_INFINITY;
          Stage stage =
              entryS <= horizonS(path, limits, error)
                  ? confirm(threat, entryS)
                  : entryS <= FORESIGHT_S ? Stage.FORESEEN : Stage.NEAR;
          stages.merge(threat, stage, BinaryOperator.maxBy(Comparator.<Stage>naturalOrder()));
          if (stage.compareTo(Stage.UNCONFIRMED) >= 0) {
            firstS = Math.min(firstS, entryS);
            noteMiss(path.closest(nowUs));
          }
        }
      }
    }
    return firstS;
  }

  private static double horizonS(RelativePath path, ThreatLimits limits, Uncertainty error) {
    boolean isAtOneLevel = path.legs().getFirst().vertical(0) < limits.feet() + error.feet();
    return path.isStraight() && isAtOneLevel
        ? limits.seconds()
        : Math.min(limits.seconds(), MANOEUVRE_HORIZON_S);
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

  Course toCourse(boolean infringes, boolean areMembers, long clockOffsetUs) {
    return new Course(
        stages,
        miss == null
            ? null
            : new Approach(miss.atUs() + clockOffsetUs, miss.horizontalMm(), miss.verticalFt()),
        infringes,
        areMembers,
        areParting);
  }
}
