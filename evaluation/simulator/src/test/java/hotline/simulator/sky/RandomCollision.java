package hotline.simulator.sky;

import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SLOW_RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A collision of our aircraft with another, which are both reported at their true places for at
 * least the last 60 s. {@link StagedCollision} makes aircraft of it.
 *
 * @param noiseSeed decides the errors of the radars
 * @param theirsAboveFt by how much the other aircraft is higher when they meet
 */
record RandomCollision(
    long noiseSeed,
    int atS,
    Path ourPath,
    Path theirPath,
    int theirsAboveFt,
    Cover cover,
    Map<Nuisance, Onset> nuisances) {
  static final int LAST_S = 170;
  private static final int WARNING_S = 25;
  private static final int SLOW_RADAR_WARNING_S = 12;

  /** Where the true positions come from. */
  enum Cover {
    BROADCAST,
    ONE_RADAR,
    ONE_SLOW_RADAR,
    BROADCAST_AND_RADAR,
    SHARED
  }

  /** What can go wrong, or confuse the node, while the true positions keep arriving. */
  enum Nuisance {
    OUR_GROUND_FLAG,
    THEIR_GROUND_FLAG,
    OUR_HEIGHT_MISSING,
    THEIR_HEIGHT_MISSING,
    OURS_RENUMBERED,
    THEIRS_RENUMBERED,
    SAME_SQUAWK,
    THEY_APPEAR_LATE,
    OUR_WINGMAN,
    THEIR_WINGMAN,
    OUR_ADDRESS_TWICE,
    THEIR_ADDRESS_TWICE,
    WRONG_RADAR,
    JAMMING,
    FLIGHT_ENDED,
    FLIGHT_AMENDED
  }

  /**
   * The second at which a nuisance begins, the distance of the track that it adds, and whether that
   * track copies our aircraft or the other one.
   */
  record Onset(int fromS, double awayNm, boolean copiesOurs) {}

  /** A steady flight, which may turn or change height all the way to the collision. */
  record Path(double track, double knots, double feet, double degreesPerS, double fpm) {
    static Path draw(SplittableRandom random, double feet) {
      double knots =
          switch (random.nextInt(feet < 6_000 ? 0 : 2, 5)) {
            case 0 -> random.nextDouble(0, 45);
            case 1, 2 -> random.nextDouble(60, 170);
            default -> random.nextDouble(200, 480);
          };
      double turn = random.nextInt(4) == 0 ? random.nextDouble(-3, 3) : 0;
      double limitFpm = Math.min(Math.min(4_000, 500 + 10 * knots), (feet - 600) / 3);
      double fpm = random.nextInt(3) == 0 ? random.nextDouble(-limitFpm, limitFpm) : 0;
      return new Path(random.nextDouble(360), knots, feet, turn, fpm);
    }

    void applyTo(SceneAircraft aircraft, int atS, double aboveFt) {
      double startFt = feet + aboveFt - fpm * atS / 60;
      aircraft.at(0).flies(track - degreesPerS * atS, knots, startFt).turns(degreesPerS);
      if (fpm != 0) {
        aircraft.heightTo(startFt + fpm * 5, Math.abs(fpm));
      }
    }

    @Override
    public String toString() {
      return "%.0f/%.0fkt/%.0fft/%.1fdps/%.0ffpm".formatted(track, knots, feet, degreesPerS, fpm);
    }
  }

  /**
   * The collisions that are played together.
   *
   * @param restartS when the node restarts; −1 if it does not
   * @param changeS when the officer ends or amends flights
   */
  record Round(List<RandomCollision> collisions, int restartS, int changeS) {
    static final int SIZE = 25;
    static final int LAST_RESTART_S = 104;

    static Round draw(long seed) {
      var random = new SplittableRandom(seed);
      int restartS = seed % 3 == 0 ? random.nextInt(40, LAST_RESTART_S + 1) : -1;
      int changeS = random.nextInt(30, 120);
      List<RandomCollision> collisions = new ArrayList<>();
      for (int i = 0; i < SIZE; i++) {
        collisions.add(RandomCollision.draw(random, seed * 100 + i));
      }
      return new Round(collisions, restartS, changeS);
    }
  }

  private static RandomCollision draw(SplittableRandom random, long noiseSeed) {
    int atS = random.nextInt(150, LAST_S + 1);
    double feet = random.nextBoolean() ? random.nextInt(900, 6_000) : random.nextInt(6_000, 30_000);
    Path ourPath = Path.draw(random, feet);
    Path theirPath = Path.draw(random, feet);
    Cover cover = Cover.values()[random.nextInt(Cover.values().length)];
    Set<Nuisance> has = drawNuisances(random, cover);
    int aboveFt = random.nextInt(-80, 80);
    Map<Nuisance, Onset> nuisances = new EnumMap<>(Nuisance.class);
    for (Nuisance each : has) {
      int fromS = random.nextInt(3) == 0 ? 0 : random.nextInt(10, atS - WARNING_S);
      double sideNm = random.nextDouble(0.2, 1);
      nuisances.put(
          each,
          switch (each) {
            case OUR_ADDRESS_TWICE, THEIR_ADDRESS_TWICE ->
                new Onset(fromS, random.nextDouble(3, 12), each == Nuisance.OUR_ADDRESS_TWICE);
            case WRONG_RADAR -> new Onset(fromS, 4 * sideNm, random.nextBoolean());
            default -> new Onset(fromS, sideNm, false);
          });
    }
    return new RandomCollision(noiseSeed, atS, ourPath, theirPath, aboveFt, cover, nuisances);
  }

  private static Set<Nuisance> drawNuisances(SplittableRandom random, Cover cover) {
    Set<Nuisance> has = EnumSet.noneOf(Nuisance.class);
    for (Nuisance each : Nuisance.values()) {
      if (random.nextInt(5) == 0) {
        has.add(each);
      }
    }
    if (cover == Cover.SHARED) {
      // South withholds such a position, so no true one would reach North.
      has.remove(Nuisance.JAMMING);
      has.remove(Nuisance.THEIR_GROUND_FLAG);
    }
    if (cover == Cover.ONE_RADAR || cover == Cover.ONE_SLOW_RADAR) {
      has.removeAll(Set.of(Nuisance.JAMMING, Nuisance.OUR_GROUND_FLAG, Nuisance.THEIR_GROUND_FLAG));
    } else if (cover != Cover.BROADCAST_AND_RADAR) {
      has.removeAll(Set.of(Nuisance.OURS_RENUMBERED, Nuisance.THEIRS_RENUMBERED));
    }
    return has;
  }

  /** Returns the last second at which a sound is in time. */
  int deadlineS() {
    return atS - (cover == Cover.ONE_SLOW_RADAR ? SLOW_RADAR_WARNING_S : WARNING_S);
  }

  /** Returns whether our aircraft is known by its squawk, because only a radar shows it. */
  boolean needsSquawk() {
    return cover == Cover.ONE_RADAR || cover == Cover.ONE_SLOW_RADAR;
  }

  SceneFeed[] ourFeeds() {
    return switch (cover) {
      case BROADCAST, SHARED -> new SceneFeed[] {ADSB};
      case ONE_RADAR -> new SceneFeed[] {RADAR};
      case ONE_SLOW_RADAR -> new SceneFeed[] {SLOW_RADAR};
      case BROADCAST_AND_RADAR -> new SceneFeed[] {ADSB, RADAR};
    };
  }

  SceneFeed[] theirFeeds() {
    return cover == Cover.SHARED ? new SceneFeed[] {SOUTH} : ourFeeds();
  }

  @Override
  public String toString() {
    return "collision %d at %d s, %s %s %s %s"
        .formatted(noiseSeed, atS, cover, nuisances.keySet(), ourPath, theirPath);
  }
}
