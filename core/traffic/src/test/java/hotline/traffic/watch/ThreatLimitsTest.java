package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.watch.Course.Threat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreatLimitsTest {
  /** Judges a straight and level course that comes within {@code limitM} after {@code entryS}. */
  private static boolean isThreat(
      Threat threat,
      boolean involvesOwn,
      double missM,
      double feet,
      double entryS,
      double limitM,
      double closureMps) {
    double alongM = Math.sqrt(Math.max(0, limitM * limitM - missM * missM)) + entryS * closureMps;
    var motion = new RelativeMotion(missM, alongM, 0, -closureMps, feet, 0);
    var tracker = new CourseTracker();
    var _ =
        tracker.observe(
            List.of(new RelativePath(List.of(motion), CourseTracker.FORESIGHT_S)),
            Uncertainty.NONE,
            involvesOwn,
            0);
    return tracker.toCourse(false, 0).has(threat, Course.Stage.UNCONFIRMED);
  }

  @ParameterizedTest
  @CsvSource({
    "CLOSE_PASS, true, 2778, 800, 75",
    "COLLISION_COURSE, false, 1852, 500, 75",
    "COLLISION_COURSE, true, 1852, 500, 120",
    "FAST_COLLISION_COURSE, true, 1852, 500, 120",
    "IMMINENT_COLLISION, true, 278, 300, 30",
    "FAST_IMMINENT_COLLISION, true, 278, 300, 30"
  })
  void threatBeginsAtItsDistancesAndTime(
      Threat threat, boolean involvesOwn, double metres, int feet, int seconds) {
    assertThat(isThreat(threat, involvesOwn, metres - 5, feet - 5, seconds - 1, metres, 100))
        .isTrue();
    assertThat(isThreat(threat, involvesOwn, metres + 5, 0, seconds - 1, metres, 100)).isFalse();
    assertThat(isThreat(threat, involvesOwn, 0, feet + 5, seconds - 1, metres, 100)).isFalse();
    assertThat(isThreat(threat, involvesOwn, 0, 0, seconds + 1, metres, 100)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "FAST_COLLISION_COURSE, 1852, 26",
    "FAST_IMMINENT_COLLISION, 278, 10",
    "FORMATION_COLLISION, 152, 26"
  })
  void fastThreatRequiresItsClosure(Threat threat, double metres, int closureMps) {
    assertThat(isThreat(threat, true, 0, 0, 10, metres, closureMps + 1)).isTrue();
    assertThat(isThreat(threat, true, 0, 0, 10, metres, closureMps - 1)).isFalse();
  }

  /** The horizontal limit grows by a twentieth of the present distance of about 3 km. */
  @ParameterizedTest
  @CsvSource({"295, 195, 29, true", "320, 0, 29, false", "0, 205, 29, false", "0, 0, 33, false"})
  void formationCollisionAllowsForAnErrorOfAim(int missM, int feet, int entryS, boolean expected) {
    assertThat(isThreat(Threat.FORMATION_COLLISION, true, missM, feet, entryS, 152, 100))
        .isEqualTo(expected);
  }
}
