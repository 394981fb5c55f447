package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that the candidate search never omits a pair for which a predictor would report a loss. */
class CandidatePairFinderTest {
  private static final Minima MINIMA = new Minima(9_260_000, 800);

  @GateTest
  @Test
  void candidatesIncludeEveryPredictedPair() {
    long predicted = 0;
    for (long seed : Chance.seeds().limit(60).toArray()) {
      Chance chance = Chance.of(seed);
      List<AircraftSnapshot> scene = randomSnapshots(chance);
      int lookAheadS = (int) chance.between(10, 300);
      Set<List<Integer>> candidatePairs = new HashSet<>();
      CandidatePairFinder.CandidatePairs pairs =
          new CandidatePairFinder(MINIMA, lookAheadS).findPairs(scene);
      assertThat(pairs.isComplete()).isTrue();
      for (int[] pair : pairs.indexPairs()) {
        assertThat(candidatePairs.add(List.of(pair[0], pair[1])))
            .as("seed %d: each pair is reported only once", seed)
            .isTrue();
      }
      StraightPredictor straight = new StraightPredictor(MINIMA, lookAheadS);
      List<List<Integer>> straightCandidatePairs =
          straight.findCandidatePairs(scene).indexPairs().stream()
              .map(pair -> List.of(pair[0], pair[1]))
              .toList();
      Predictor predictor = new ProbabilisticPredictor(MINIMA, lookAheadS);
      for (int i = 0; i < scene.size(); i++) {
        for (int j = i + 1; j < scene.size(); j++) {
          boolean sameParty = chance.oneIn(2);
          if (straight.predict(scene.get(i), scene.get(j), sameParty, true).isPresent()) {
            assertThat(straightCandidatePairs).as("seed %d", seed).contains(List.of(i, j));
          }
          if (predictor.predict(scene.get(i), scene.get(j), sameParty, true).isPresent()) {
            assertThat(candidatePairs)
                .as("seed %d: %s %s", seed, scene.get(i), scene.get(j))
                .contains(List.of(i, j));
            predicted++;
          }
        }
      }
    }
    assertThat(predicted).isPositive();
  }

  private static List<AircraftSnapshot> randomSnapshots(Chance chance) {
    double lat = chance.between(-75, 75);
    double lng = chance.between(-180, 180);
    double spread = chance.between(1, 40) / 10.0;
    List<AircraftSnapshot> all = new ArrayList<>();
    for (long i = chance.between(2, 120); i > 0; i--) {
      double rate = chance.oneIn(2) ? 0 : (double) chance.between(-100, 100);
      AircraftSnapshot each =
          new AircraftSnapshot(
              lat + spread * (chance.fraction() - 0.5),
              lng + spread * (chance.fraction() - 0.5) / Math.cos(Math.toRadians(lat)),
              chance.between(0, 450) * 100.0,
              (double) chance.between(0, 320),
              Math.toRadians((double) chance.between(0, 359)),
              rate,
              rate,
              chance.oneIn(4) ? Math.toRadians(chance.between(-30, 30) / 10.0) : 0,
              chance.oneIn(2) ? Double.NaN : chance.between(0, 450) * 100.0);
      all.add(chance.oneIn(3) ? each.withDeclaredPath(randomDeclaredPath(each, chance)) : each);
    }
    return all;
  }

  /** Returns a random declared path that starts at the aircraft's position and suits its speed. */
  private static @Nullable DeclaredPathSamples randomDeclaredPath(
      AircraftSnapshot now, Chance chance) {
    List<DeclaredWay.Point> points = new ArrayList<>();
    AircraftSnapshot at = now;
    for (int i = 0; i < 4; i++) {
      points.add(
          new DeclaredWay.Point(
              30_000_000L * i,
              CandidatePairFinder.toPlace(at.latDegrees(), at.lngDegrees()),
              (int) at.heightFt()));
      double turned = at.trackRadians() + chance.between(-100, 100) / 100.0;
      double feet = Math.clamp(at.heightFt() + chance.between(-3_000, 3_000), -1_000, 59_000);
      AircraftSnapshot leg =
          new AircraftSnapshot(
              at.latDegrees(), at.lngDegrees(), feet, now.speedMps(), turned, 0, 0, 0, Double.NaN);
      at = leg.extrapolatedBy((double) chance.between(20, 36));
    }
    return new DeclaredWay(points, chance.oneIn(2)).predictFrom(now, 0);
  }

  @Test
  void floodOfFakeAircraftIsBounded() {
    List<AircraftSnapshot> swarm = new ArrayList<>();
    for (int i = 0; i < 20_000; i++) {
      swarm.add(new AircraftSnapshot(46, 7, 30_000, 200, 0, 0, 0, i % 2 == 0 ? 1 : 0, Double.NaN));
    }
    CandidatePairFinder.CandidatePairs pairs =
        new CandidatePairFinder(MINIMA, 120).findPairs(swarm);
    assertThat(pairs.isComplete()).isFalse();
    assertThat(pairs.indexPairs()).hasSizeLessThanOrEqualTo(100_000);
  }
}
