package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Begins phrases at times that their labels permit, and looks for aircraft that end closer. */
class PhraseTimeTest {
  private static final Minima MINIMA = new Minima(9_260_000, 800);
  private static final int NEVER = 1_000;
  private static final int CASES = 200;

  /** An aircraft near 0° N 0° E. */
  private record Flight(
      double eastM, double northM, double feet, double mps, double degrees, double climbFps) {
    /** Returns this aircraft as it was some seconds earlier. */
    Flight before(int seconds) {
      double radians = Math.toRadians(degrees);
      return new Flight(
          eastM - seconds * mps * Math.sin(radians),
          northM - seconds * mps * Math.cos(radians),
          feet - seconds * climbFps,
          mps,
          degrees,
          climbFps);
    }

    AircraftSnapshot toSnapshot() {
      return new AircraftSnapshot(
          northM / 110_574.3,
          eastM / 111_319.5,
          feet,
          mps,
          Math.toRadians(degrees),
          climbFps,
          climbFps,
          0,
          Double.NaN);
    }

    Flight afterOneSecond(@Nullable AvoidingAction action) {
      double turn = 0;
      double climb = climbFps;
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
          degrees + turn,
          climbFps);
    }
  }

  /** A pair and any third aircraft. The pair passes after the given time. */
  private record Pass(int afterS, List<Flight> flights) {}

  @Test
  void phraseForACollisionCourseIsNeverWithheld() {
    for (int afterS : List.of(120, 90, 60, 30)) {
      Flight one = new Flight(0, 0, 30_000, 230, 0, 0).before(afterS);
      Flight other = new Flight(0, 0, 30_000, 230, 180, 0).before(afterS);
      assertThat(advise(List.of(one, other)).getFirst().holdsForS()).isNull();
    }
  }

  @GateTest
  @Test
  void somePhrasesHoldOnlyForALimitedTime() {
    var random = new SplittableRandom(1);
    assertThat(
            IntStream.range(0, CASES)
                .mapToObj(_ -> advise(pair(random, 50, 150, 0).flights).getFirst()))
        .anyMatch(each -> each.holdsForS() != null);
  }

  @GateTest
  @Test
  void onePilotMayBeginAtAnyPermittedTimeInLevelFlight() {
    assertThat(closerPairs(random -> pair(random, 50, 120, 0), false)).isEmpty();
  }

  @GateTest
  @Test
  void bothPilotsMayBeginAtDifferentPermittedTimesInLevelFlight() {
    assertThat(closerPairs(random -> pair(random, 50, 120, 0), true)).isEmpty();
  }

  @GateTest
  @Test
  void phraseThatHoldsUntilThePassHoldsAfterTwoMinutes() {
    assertThat(closerPairs(random -> pair(random, 150, 190, 0), false)).isEmpty();
  }

  @GateTest
  @Test
  void onePilotMayBeginAtAnyPermittedTimeAgainstAClimbingAircraft() {
    assertThat(closerPairs(random -> pair(random, 70, 120, 25), false)).isEmpty();
  }

  /** A label does not allow for the other pilot's late manoeuvre. The manual gives this figure. */
  @GateTest
  @Test
  void twoLatePilotsRarelyEndCloserIfOneClimbs() {
    assertThat(closerPairs(random -> pair(random, 70, 120, 25), true)).hasSize(3);
  }

  /** The pair is on a collision course, and a third aircraft flies on an adjacent level. */
  @GateTest
  @Test
  void permittedStartLeadsIntoNoNearCollisionWithAThirdAircraft() {
    var random = new SplittableRandom(1);
    List<String> found = new ArrayList<>();
    for (int i = 0; i < 3 * CASES; i++) {
      int afterS = random.nextInt(90, 125);
      int meetsS = random.nextInt(60, 130);
      Flight one = new Flight(0, 0, 25_000, 220, 0, 0).before(afterS);
      Flight other = new Flight(0, 0, 25_000, 220, random.nextInt(60, 300), 0).before(afterS);
      double thirdFt = random.nextBoolean() ? 26_000 : 24_000;
      Flight third =
          new Flight(0, 220.0 * (meetsS - afterS), thirdFt, 220, random.nextInt(60, 300), 0)
              .before(meetsS);
      AircraftAdvice advice = advise(List.of(one, other, third)).getFirst();
      for (int startS : permittedStarts(advice, afterS)) {
        double least = leastShare(one, advice, startS, third, advice, NEVER);
        if (least < 0.125) {
          found.add("%d: %s after %d s leaves %.2f".formatted(i, advice.action(), startS, least));
          break;
        }
      }
    }
    assertThat(found).isEmpty();
  }

  private static Pass pair(SplittableRandom random, int fromS, int untilS, double climbFps) {
    int afterS = random.nextInt(fromS, untilS);
    return new Pass(
        afterS,
        List.of(
            new Flight(0, 0, 25_000, random.nextInt(80, 240), 0, 0).before(afterS),
            new Flight(
                    random.nextInt(-6_000, 6_000),
                    0,
                    25_000 + random.nextInt(-7, 8) * 100,
                    random.nextInt(80, 240),
                    random.nextInt(360),
                    climbFps)
                .before(afterS)));
  }

  /** Describes the passes that lose more than a label permits, which is a tenth of the minima. */
  private static List<String> closerPairs(
      Function<SplittableRandom, Pass> passes, boolean doBothFly) {
    var random = new SplittableRandom(2);
    List<String> closer = new ArrayList<>();
    for (int i = 0; i < CASES; i++) {
      Pass pass = passes.apply(random);
      Flight one = pass.flights.getFirst();
      Flight other = pass.flights.getLast();
      List<AircraftAdvice> advice = advise(pass.flights);
      AircraftAdvice first = advice.getFirst();
      AircraftAdvice second = advice.getLast();
      double before = leastShare(one, first, NEVER, other, second, NEVER);
      double worst = before - 0.1;
      String words = null;
      for (int firstS : permittedStarts(first, pass.afterS)) {
        for (int secondS : doBothFly ? permittedStarts(second, pass.afterS) : new int[] {NEVER}) {
          double after = leastShare(one, first, firstS, other, second, secondS);
          if (after < worst) {
            worst = after;
            words =
                "%d: pass at %d s, %.2f to %.2f; %s at %d s (holds %s); %s at %d s (holds %s)%n"
                    .formatted(
                        i,
                        pass.afterS,
                        before,
                        after,
                        first.action(),
                        firstS,
                        first.holdsForS(),
                        second.action(),
                        secondS,
                        second.holdsForS());
          }
        }
      }
      if (words != null) {
        closer.add(words);
      }
    }
    return closer;
  }

  private static int[] permittedStarts(AircraftAdvice advice, int passS) {
    int lastS = Objects.requireNonNullElse(advice.holdsForS(), passS);
    return IntStream.iterate(20, each -> each <= lastS, each -> each + 10).toArray();
  }

  private static double leastShare(
      Flight one,
      AircraftAdvice first,
      int firstS,
      Flight other,
      AircraftAdvice second,
      int secondS) {
    double least = 1;
    for (int atS = 0; atS < 300; atS++) {
      one = one.afterOneSecond(atS < firstS ? null : first.action());
      other = other.afterOneSecond(atS < secondS ? null : second.action());
      double east = one.eastM - other.eastM;
      double north = one.northM - other.northM;
      double metres = Math.sqrt(east * east + north * north);
      least = Math.min(least, Math.max(metres / 9_260, Math.abs(one.feet - other.feet) / 800));
    }
    return least;
  }

  private static List<AircraftAdvice> advise(List<Flight> flights) {
    var scene =
        new Scene(
            0,
            IntStream.range(0, flights.size()).mapToObj(i -> "4b000" + i).toList(),
            flights.stream().map(Flight::toSnapshot).toList(),
            MINIMA,
            (_, _) -> MINIMA,
            120);
    var alert =
        new Situation(
            1, "4b0000", "4b0001", Situation.State.PREDICTED, Cause.STRAIGHT, 0, 0, 0, 0, 0);
    return new PairAdvisor(Surroundings.UNKNOWN).advise(scene, alert);
  }
}
