package hotline.bench.outcome;

import hotline.bench.outcome.FlownPath.Box;
import hotline.bench.outcome.StudiedFlight.Draw;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws days of recorded flights at random times. In each hour, one flight of each party is timed
 * for a near collision. Those pairs are drawn as often as they would occur by chance.
 */
final class Days {
  static final int HOURS = 25;
  static final long START_S = Instant.parse("2027-01-04T00:00:00Z").getEpochSecond();

  private static final long TRIALS_MAX = 2_000_000_000;

  /** Two flights that nearly collide if the second takes off this much later. */
  private record Pair(RecordedFlight north, RecordedFlight south, int laterS) {}

  private final List<RecordedFlight> flights;
  private final long seed;
  private final List<Pair> pairs = new ArrayList<>();

  /** The probability that two flights of the same hour nearly collide. */
  private final double probability;

  /** The fraction of the {@linkplain Box#NEAR_PASS near passes} that are near collisions. */
  final double collisionShareOfNearPasses;

  Days(List<RecordedFlight> flights, int count, long seed) {
    this.flights = flights;
    this.seed = seed;
    var random = new SplittableRandom(seed);
    long trials = 0;
    long nearPasses = 0;
    while (pairs.size() < count * HOURS) {
      if (++trials > TRIALS_MAX) {
        throw new IllegalArgumentException(
            "too few flights share a place; give a longer recording");
      }
      RecordedFlight north = anyFlight(random);
      RecordedFlight south = anyFlight(random);
      int laterS = random.nextInt(-RecordedFlight.DURATION_MAX_S, RecordedFlight.DURATION_MAX_S);
      FlownPath later = south.path().delayed(laterS);
      if (north.number() != south.number()
          && north.path().entryS(later, Box.NEAR_PASS) != FlownPath.NEVER) {
        nearPasses++;
        if (north.path().entryS(later, Box.NEAR_COLLISION) != FlownPath.NEVER) {
          pairs.add(new Pair(north, south, laterS));
        }
      }
    }
    collisionShareOfNearPasses = (double) pairs.size() / nearPasses;
    probability = 2.0 * RecordedFlight.DURATION_MAX_S / 3_600 * pairs.size() / trials;
  }

  private RecordedFlight anyFlight(SplittableRandom random) {
    return flights.get(random.nextInt(flights.size()));
  }

  /** Returns the number of near collisions an hour that would occur by chance without a line. */
  double collisionsPerHour() {
    return Premises.FLIGHTS_PER_HOUR * Premises.FLIGHTS_PER_HOUR * probability;
  }

  /**
   * Returns the weight of an event between two flights that were not timed. A drawn near collision
   * has the weight 1, and is far more frequent in these days than it would be by chance.
   */
  double weightOfChance() {
    return 1 / (collisionsPerHour() - probability);
  }

  /** Returns the flights of a day. Their paths do not depend on the premises. */
  List<StudiedFlight> draw(int day, Premises premises) {
    var random = new SplittableRandom(seed * 1_000_003 + day);
    List<StudiedFlight> sorties = new ArrayList<>();
    for (int hour = 0; hour < HOURS; hour++) {
      Pair pair = pairs.get(day * HOURS + hour);
      long takeOffS = START_S + 3_600L * hour + random.nextInt(3_600);
      sorties.add(sortie(pair.north, true, takeOffS, hour, sorties.size(), premises, random));
      sorties.add(
          sortie(
              pair.south, false, takeOffS + pair.laterS, hour, sorties.size(), premises, random));
    }
    for (int hour = 0; hour < HOURS; hour++) {
      for (int added = 2; added < 2 * Premises.FLIGHTS_PER_HOUR; ) {
        long takeOffS = START_S + 3_600L * hour + random.nextInt(3_600);
        StudiedFlight next =
            sortie(
                anyFlight(random), added % 2 == 0, takeOffS, -1, sorties.size(), premises, random);
        if (sorties.stream()
            .filter(each -> each.isNorth() == next.isNorth())
            .allMatch(each -> each.flown().entryS(next.flown(), Box.MINIMA) == FlownPath.NEVER)) {
          sorties.add(next);
          added++;
        }
      }
    }
    return sorties;
  }

  private static StudiedFlight sortie(
      RecordedFlight flight,
      boolean isNorth,
      long takeOffS,
      int pair,
      int number,
      Premises premises,
      SplittableRandom random) {
    return new StudiedFlight(
        new Draw(
            flight,
            // The order of two addresses decides which aircraft turns, so it must be random.
            random.nextInt(0x100, 0xF00) << 12 | number,
            isNorth,
            random.nextDouble() < premises.declaredShare(),
            takeOffS,
            (int) (random.nextDouble() * (premises.delayMaxMinutes() + 1)),
            random.nextInt(-30, 30),
            pair));
  }
}
