package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.watch.Advice.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests manoeuvre advice, partly against an oracle that simulates every aircraft in small steps.
 */
class SceneTest {
  private static final Minima STANDARD_MINIMA = new Minima(9_260_000, 800);
  private static final Minima HIGH_LEVEL_MINIMA = new Minima(9_260_000, 1_800);
  private static final int LOOK_AHEAD_S = 120;
  private static final int SAMPLES_PER_LEG = 50;

  private static AircraftSnapshot aircraftAt(
      double lat, double lng, double feet, double degrees, double fps) {
    return new AircraftSnapshot(
        lat, lng, feet, 240, Math.toRadians(degrees), fps, fps, 0, Double.NaN);
  }

  private static Scene sceneOf(List<AircraftSnapshot> all) {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      ids.add("a" + i);
    }
    return new Scene(
        0,
        ids,
        all,
        HIGH_LEVEL_MINIMA,
        (_, feet) -> feet > 41_000 ? HIGH_LEVEL_MINIMA : STANDARD_MINIMA,
        LOOK_AHEAD_S);
  }

  private static Advice findAdvice(List<Advice> all, String aircraft, Manoeuvre asked) {
    return all.stream()
        .filter(each -> each.aircraft().equals(aircraft) && each.manoeuvre() == asked)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void headOnConflictIsSolvedByLevelChangeButNotByMaintaining() {
    Scene scene =
        sceneOf(List.of(aircraftAt(46, 7, 31_000, 0, 0), aircraftAt(46.35, 7, 31_000, 180, 0)));
    List<Advice> all = scene.advice("a0", "a1");
    assertThat(findAdvice(all, "a0", Manoeuvre.MAINTAIN).effect()).isEqualTo(Effect.NONE);
    Advice climb = findAdvice(all, "a0", Manoeuvre.CLIMB);
    assertThat(climb.effect()).isEqualTo(Effect.SOLVES);
    assertThat(climb.levelFt()).isEqualTo(32_000);
    assertThat(climb.meets()).isEmpty();
    assertThat(climb.way().getLast().heightFt()).isEqualTo(32_000);
    assertThat(findAdvice(all, "a1", Manoeuvre.DESCEND).levelFt()).isEqualTo(30_000);
    assertThat(findAdvice(all, "a0", Manoeuvre.TURN_LEFT).trackDegrees()).isEqualTo(330);
    assertThat(all).noneMatch(each -> each.manoeuvre() == Manoeuvre.STOP_CLIMB_OR_DESCENT);
    assertThat(all.getFirst().effect()).isEqualTo(Effect.SOLVES);
    Approach approach = scene.approach("a0", "a1").orElseThrow();
    assertThat(approach.horizontalMm()).isZero();
    assertThat(approach.atUs()).isBetween(80_000_000L, 82_000_000L);
    assertThat(scene.advice("a0", "a9")).isEmpty();
    assertThat(scene.approach("a9", "a0")).isEmpty();
  }

  @Test
  void adviceUsesLocalMinima() {
    List<AircraftSnapshot> pair =
        List.of(aircraftAt(46, 7, 41_000, 0, 0), aircraftAt(46.35, 7, 41_000, 180, 0));
    List<Advice> all = sceneOf(pair).advice("a0", "a1");
    assertThat(all.getFirst().effect()).isEqualTo(Effect.SOLVES);
    assertThat(findAdvice(all, "a0", Manoeuvre.DESCEND).effect()).isEqualTo(Effect.SOLVES);
    assertThat(findAdvice(all, "a0", Manoeuvre.CLIMB).levelFt()).isEqualTo(43_000);
    assertThat(findAdvice(all, "a0", Manoeuvre.CLIMB).effect()).isNotEqualTo(Effect.SOLVES);
    Map.of(45L, Effect.NONE, 47L, Effect.SOLVES)
        .forEach((border, effect) -> {
          LiveWatch.MinimaByPlace areas =
              (place, _) ->
                  place.latNanodegrees() > border * 1_000_000_000
                      ? HIGH_LEVEL_MINIMA
                      : STANDARD_MINIMA;
          List<Advice> offset =
              new Scene(0, List.of("a0", "a1"), pair, HIGH_LEVEL_MINIMA, areas, LOOK_AHEAD_S)
                  .advice("a0", "a1");
          assertThat(findAdvice(offset, "a0", Manoeuvre.DESCEND).effect()).isEqualTo(effect);
        });
  }

  /** A manoeuvre that solves one conflict but causes another is not ranked first. */
  @Test
  void adviceNamesThirdAircraftThatClimbWouldConflictWith() {
    Scene scene =
        sceneOf(
            List.of(
                aircraftAt(46, 7, 31_000, 0, 0),
                aircraftAt(46.35, 7, 31_000, 180, 0),
                aircraftAt(46.05, 7, 32_000, 0, 0)));
    List<Advice> all = scene.advice("a0", "a1");
    assertThat(findAdvice(all, "a0", Manoeuvre.CLIMB).effect()).isEqualTo(Effect.SOLVES);
    assertThat(findAdvice(all, "a0", Manoeuvre.CLIMB).meets()).containsExactly("a2");
    assertThat(findAdvice(all, "a0", Manoeuvre.DESCEND).meets()).isEmpty();
    assertThat(all.getFirst().meets()).isEmpty();
  }

  @Test
  void levellingOffSolvesClimbIntoOtherAircraft() {
    Scene scene =
        sceneOf(List.of(aircraftAt(46, 7, 29_000, 0, 25), aircraftAt(46.35, 7, 31_000, 180, 0)));
    Advice stop = findAdvice(scene.advice("a0", "a1"), "a0", Manoeuvre.STOP_CLIMB_OR_DESCENT);
    assertThat(stop.levelFt()).isEqualTo(29_500);
    assertThat(stop.effect()).isEqualTo(Effect.SOLVES);
  }

  @GateTest
  @Test
  void reportedConflictsOfAdviceMatchSimulation() {
    Map<String, Integer> seen = new HashMap<>();
    for (long seed : Chance.seeds().limit(40).toArray()) {
      Chance chance = Chance.of(seed);
      List<AircraftSnapshot> all = randomAircraft(chance);
      for (Advice advice : sceneOf(all).advice("a0", "a1")) {
        int self = advice.aircraft().equals("a0") ? 0 : 1;
        double[][] path = simulateManoeuvrePath(all.get(self), advice.manoeuvre());
        for (int i = 0; i < all.size(); i++) {
          if (i == self) {
            continue;
          }
          boolean reported =
              i < 2 ? advice.effect() != Effect.SOLVES : advice.meets().contains("a" + i);
          boolean full = i >= 2 && !reported && advice.meets().size() == Scene.MEETS_MAX;
          String description = "seed " + seed + " " + advice.manoeuvre() + " a" + self + " a" + i;
          if (!full) {
            assertThat(reported || !losesSeparation(path, all.get(self), all.get(i), -2, -2))
                .as(description)
                .isTrue();
          }
          assertThat(!reported || losesSeparation(path, all.get(self), all.get(i), 15, 3))
              .as(description)
              .isTrue();
          seen.merge(i < 2 ? "pair " + reported : "third " + reported, 1, Integer::sum);
        }
      }
    }
    assertThat(seen).containsKeys("pair true", "pair false", "third true", "third false");
  }

  private static List<AircraftSnapshot> randomAircraft(Chance chance) {
    List<AircraftSnapshot> all = new ArrayList<>();
    for (long i = chance.between(2, 14); i > 0; i--) {
      double fps = chance.oneIn(2) ? 0 : (double) chance.between(-60, 60);
      all.add(
          new AircraftSnapshot(
              46 + chance.between(-300, 300) / 1000.0,
              7 + chance.between(-400, 400) / 1000.0,
              chance.between(2_000, 40_000) / 10.0 + 30_000,
              (double) chance.between(60, 300),
              Math.toRadians((double) chance.between(0, 359)),
              fps,
              fps,
              chance.oneIn(3) ? Math.toRadians(chance.between(-30, 30) / 10.0) : 0,
              chance.oneIn(2) ? Double.NaN : chance.between(280, 360) * 100.0));
    }
    return all;
  }

  /**
   * Returns whether sampled points of the paths come inside the minima, widened by the given
   * margins.
   */
  private static boolean losesSeparation(
      double[][] path, AircraftSnapshot self, AircraftSnapshot other, double metres, double feet) {
    double[] offset = other.horizontalOffsetFrom(self);
    for (double turnS : new double[] {0, 30}) {
      for (String height : List.of("rate", "next", "cleared")) {
        double[][] free = simulateUnchangedPath(other, offset, turnS, height);
        for (int leg = 0; leg + 1 < path.length; leg++) {
          for (int part = 0; part <= SAMPLES_PER_LEG; part++) {
            double share = part / (double) SAMPLES_PER_LEG;
            double east =
                interpolateCoordinate(path, leg, 0, share)
                    - interpolateCoordinate(free, leg, 0, share);
            double north =
                interpolateCoordinate(path, leg, 1, share)
                    - interpolateCoordinate(free, leg, 1, share);
            double up =
                interpolateCoordinate(path, leg, 2, share)
                    - interpolateCoordinate(free, leg, 2, share);
            if (Math.hypot(east, north) < STANDARD_MINIMA.horizontalMm() / 1000.0 + metres
                && Math.abs(up) < STANDARD_MINIMA.verticalFeet() + feet) {
              return true;
            }
          }
        }
      }
    }
    return false;
  }

  private static double interpolateCoordinate(double[][] path, int leg, int axis, double share) {
    return path[leg][axis] + share * (path[leg + 1][axis] - path[leg][axis]);
  }

  /** Simulates the path of an aircraft that does not manoeuvre. */
  private static double[][] simulateUnchangedPath(
      AircraftSnapshot from, double[] offset, double turnS, String verticalMode) {
    double[][] path = new double[LOOK_AHEAD_S / 5 + 1][];
    path[0] = new double[] {offset[0], offset[1], from.heightFt()};
    boolean turning = Math.abs(Math.toDegrees(from.turnRadiansPerS())) >= 0.15;
    double track = from.trackRadians();
    double rate = from.filteredClimbFps();
    double next = from.heightFt();
    for (double level = -10_000; rate != 0 && level < 60_000; level += 1_000) {
      if (rate > 0 ? level > from.heightFt() : level < from.heightFt()) {
        next = level;
        if (rate > 0) {
          break;
        }
      }
    }
    double cleared = from.clearedFt();
    boolean away = Math.abs(cleared - from.heightFt()) > 200;
    boolean ahead = rate == 0 || (rate > 0) == (cleared > from.heightFt());
    boolean intends = verticalMode.equals("cleared") && away && ahead;
    for (int i = 1; i < path.length; i++) {
      track += turning && (i - 1) * 5 < turnS ? from.turnRadiansPerS() * 5 : 0;
      double height = from.heightFt() + rate * 5 * i;
      if (intends) {
        double maxChangeFt = 5 * i * (rate == 0 ? 25 : Math.abs(rate));
        height = from.heightFt() + Math.clamp(cleared - from.heightFt(), -maxChangeFt, maxChangeFt);
      } else if (verticalMode.equals("next") && rate != 0) {
        height = rate > 0 ? Math.min(next, height) : Math.max(next, height);
      }
      path[i] =
          new double[] {
            path[i - 1][0] + from.speedMps() * Math.sin(track) * 5,
            path[i - 1][1] + from.speedMps() * Math.cos(track) * 5,
            height
          };
    }
    return path;
  }

  /** Simulates the path of the aircraft that performs the manoeuvre. */
  private static double[][] simulateManoeuvrePath(AircraftSnapshot from, Manoeuvre asked) {
    double[][] path = new double[LOOK_AHEAD_S / 5 + 1][];
    path[0] = new double[] {0, 0, from.heightFt()};
    double degrees = Math.toDegrees(from.trackRadians());
    double level = Double.NaN;
    for (int i = 1; i < path.length; i++) {
      double height = path[i - 1][2];
      double rate = from.filteredClimbFps();
      if (i <= 4) {
        degrees += Math.toDegrees(from.turnRadiansPerS()) * 5;
        height += rate * 5;
      } else {
        if (Double.isNaN(level)) {
          level = height;
          switch (asked) {
            case CLIMB -> {
              while (level % 1_000 != 0 || level < height + 900) {
                level = level % 1_000 == 0 ? level + 1_000 : Math.ceil(level / 1_000) * 1_000;
              }
            }
            case DESCEND -> {
              while (level % 1_000 != 0 || level > height - 900) {
                level = level % 1_000 == 0 ? level - 1_000 : Math.floor(level / 1_000) * 1_000;
              }
            }
            case STOP_CLIMB_OR_DESCENT ->
                level = rate > 0 ? Math.ceil(level / 100) * 100 : Math.floor(level / 100) * 100;
            case TURN_LEFT, TURN_RIGHT, MAINTAIN -> {}
          }
        }
        degrees +=
            i > 8
                ? 0
                : asked == Manoeuvre.TURN_LEFT ? -7.5 : asked == Manoeuvre.TURN_RIGHT ? 7.5 : 0;
        double maxChangeFt = 5 * Math.max(25, Math.abs(rate));
        height =
            switch (asked) {
              case TURN_LEFT, TURN_RIGHT, MAINTAIN -> height + rate * 5;
              case CLIMB, DESCEND, STOP_CLIMB_OR_DESCENT ->
                  height + Math.clamp(level - height, -maxChangeFt, maxChangeFt);
            };
      }
      path[i] =
          new double[] {
            path[i - 1][0] + from.speedMps() * Math.sin(Math.toRadians(degrees)) * 5,
            path[i - 1][1] + from.speedMps() * Math.cos(Math.toRadians(degrees)) * 5,
            height
          };
    }
    return path;
  }
}
