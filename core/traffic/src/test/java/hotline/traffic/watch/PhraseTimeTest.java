package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the time for which a phrase holds, by flying it at the end of that time. */
class PhraseTimeTest {
  private static final Minima MINIMA = new Minima(9_260_000, 800);
  private static final int NEVER = 1_000;

  /** An aircraft in level flight near 0° N 0° E. */
  private record Flight(double eastM, double northM, double feet, double mps, double degrees) {
    /** Returns the aircraft that reaches a point after the given time. */
    static Flight reaching(double eastM, double feet, double mps, double degrees, int afterS) {
      double radians = Math.toRadians(degrees);
      return new Flight(
          eastM - afterS * mps * Math.sin(radians),
          -afterS * mps * Math.cos(radians),
          feet,
          mps,
          degrees);
    }

    AircraftSnapshot toSnapshot() {
      return new AircraftSnapshot(
          northM / 110_574.3,
          eastM / 111_319.5,
          feet,
          mps,
          Math.toRadians(degrees),
          0,
          0,
          0,
          Double.NaN);
    }

    Flight afterOneSecond(@Nullable AvoidingAction action) {
      double turn = 0;
      double climb = 0;
      if (action != null && action.isTurn()) {
        turn = Math.clamp(Math.IEEEremainder(action.target() - degrees, 360), -2, 2);
      } else if (action != null) {
        climb = Math.clamp(action.target() - feet, -25, 25);
      }
      double radians = Math.toRadians(degrees + turn / 2);
      return new Flight(
          eastM + mps * Math.sin(radians),
          northM + mps * Math.cos(radians),
          feet + climb,
          mps,
          degrees + turn);
    }
  }

  @Test
  void phraseForACollisionCourseIsNeverWithheld() {
    assertThat(Arrays.asList(headOn(120), headOn(90), headOn(60), headOn(30))).containsOnlyNulls();
  }

  @Test
  void phraseThatOnePilotBeginsInTimeBringsNobodyCloser() {
    assertThat(closerPairs(false)).isEmpty();
  }

  @Test
  void phrasesThatBothPilotsBeginInTimeBringNobodyCloser() {
    assertThat(closerPairs(true)).isEmpty();
  }

  private static @Nullable Integer headOn(int afterS) {
    return advise(
            Flight.reaching(0, 30_000, 230, 0, afterS),
            Flight.reaching(0, 30_000, 230, 180, afterS))
        .getFirst()
        .holdsForS();
  }

  private static List<String> closerPairs(boolean doBothFly) {
    var random = new SplittableRandom(1);
    List<String> closer = new ArrayList<>();
    int limited = 0;
    for (int i = 0; i < 300; i++) {
      int afterS = random.nextInt(50, 150);
      Flight one = Flight.reaching(0, 25_000, random.nextInt(80, 240), 0, afterS);
      Flight other =
          Flight.reaching(
              random.nextInt(-6_000, 6_000),
              25_000 + random.nextInt(-5, 6) * 100,
              random.nextInt(80, 240),
              random.nextInt(360),
              afterS);
      List<AircraftAdvice> advice = advise(one, other);
      limited += advice.getFirst().holdsForS() == null ? 0 : 1;
      int firstS = latestStartS(advice.getFirst(), afterS);
      int secondS = doBothFly ? latestStartS(advice.getLast(), afterS) : NEVER;
      double before = leastShare(one, other, advice, NEVER, NEVER);
      double after = leastShare(one, other, advice, firstS, secondS);
      if (after < before - 0.1) {
        closer.add("%d: %.2f to %.2f".formatted(i, before, after));
      }
    }
    assertThat(limited).isPositive();
    return closer;
  }

  private static int latestStartS(AircraftAdvice advice, int passS) {
    return Objects.requireNonNullElse(advice.holdsForS(), Math.min(120, passS - 30));
  }

  private static double leastShare(
      Flight one, Flight other, List<AircraftAdvice> advice, int firstS, int secondS) {
    double least = 1;
    for (int atS = 0; atS < 300; atS++) {
      one = one.afterOneSecond(atS < firstS ? null : advice.getFirst().action());
      other = other.afterOneSecond(atS < secondS ? null : advice.getLast().action());
      double metres = Math.hypot(one.eastM - other.eastM, one.northM - other.northM);
      least = Math.min(least, Math.max(metres / 9_260, Math.abs(one.feet - other.feet) / 800));
    }
    return least;
  }

  private static List<AircraftAdvice> advise(Flight one, Flight other) {
    var scene =
        new Scene(
            0,
            List.of("4b0000", "4b0001"),
            List.of(one.toSnapshot(), other.toSnapshot()),
            MINIMA,
            (_, _) -> MINIMA,
            120);
    var alert =
        new Situation(
            1, "4b0000", "4b0001", Situation.State.PREDICTED, Cause.STRAIGHT, 0, 0, 0, 0, 0);
    return new PairAdvisor(Surroundings.UNKNOWN).advise(scene, alert);
  }
}
