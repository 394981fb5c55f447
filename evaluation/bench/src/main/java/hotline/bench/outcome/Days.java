package hotline.bench.outcome;

import hotline.bench.outcome.FlownPath.Box;
import hotline.bench.outcome.StudiedFlight.Conduct;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.Timing;
import hotline.line.terms.TermsDefaults;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Draws days of recorded flights at random times. In each hour, one flight of each party is timed
 * for a near collision. Those pairs are drawn as often as they would occur by chance.
 */
final class Days {
  static final int HOURS = 25;
  static final long START_S = Instant.parse("2027-01-04T00:00:00Z").getEpochSecond();

  private static final long TRIALS_MAX = 2_000_000_000;

  /** The number of times that are tried for a flight. If none is free, the last is taken. */
  private static final int TIMES_TRIED_MAX = 200;

  /** Two flights that nearly collide if the second takes off this much later. */
  private record Pair(RecordedFlight north, RecordedFlight south, int laterS) {}

  private final List<RecordedFlight> flights;
  final long seed;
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
   * Returns the weight of an event between two ordinary flights. A drawn near collision has the
   * weight 1, and is far more frequent in these days than it would be by chance.
   */
  double weightOfChance() {
    int ordinary = Premises.FLIGHTS_PER_HOUR - 1;
    return 1 / (ordinary * ordinary * probability);
  }

  /**
   * Returns the flights of a day. Each party spaces the centre lines of its flights as they are
   * planned, so their delays can still bring them together, and no day depends on the declared
   * tolerances. The times are the same in every arm, so they must suit both the recorded and the
   * divided levels.
   */
  List<Draw> draw(int day, DividedLevels levels) {
    var random = new SplittableRandom(seed * 1_000_003 + day);
    var schedule = new Schedule(levels, random);
    for (int hour = 0; hour < HOURS; hour++) {
      Pair pair = pairs.get(day * HOURS + hour);
      int number = schedule.draws.size();
      LongFunction<Draw> north = flight(pair.north, true, hour, number, random);
      LongFunction<Draw> south = flight(pair.south, false, hour, number + 1, random);
      schedule.add(hour, atS -> List.of(north.apply(atS), south.apply(atS + pair.laterS)));
    }
    for (int hour = 0; hour < HOURS; hour++) {
      for (int added = 2; added < 2 * Premises.FLIGHTS_PER_HOUR; added++) {
        LongFunction<Draw> next =
            flight(anyFlight(random), added % 2 == 0, -1, schedule.draws.size(), random);
        schedule.add(hour, atS -> List.of(next.apply(atS)));
      }
    }
    return schedule.draws;
  }

  /** Draws everything about a flight but the time of its take-off. */
  private static LongFunction<Draw> flight(
      RecordedFlight recorded, boolean isNorth, int pair, int number, SplittableRandom random) {
    // The order of two addresses decides which aircraft turns, so it must be random.
    int address = random.nextInt(0x100, 0xF00) << 12 | number;
    var conduct =
        new Conduct(
            random.nextDouble() < Premises.DECLARED_SHARE,
            random.nextDouble() < Premises.ACCEPTED_SHARE,
            random.nextDouble(),
            random.nextInt(-Premises.DRIFT_MAX_MINUTES, Premises.DRIFT_MAX_MINUTES + 1));
    int lateMinutes = random.nextInt(Premises.DELAY_MAX_MINUTES + 1);
    int lateSeconds = random.nextInt(-30, 30);
    return takeOffS ->
        new Draw(recorded, address, isNorth, conduct, takeOffS, lateMinutes, lateSeconds, pair);
  }

  /** The flights of a day that have been given their times. */
  private static final class Schedule {
    final List<Draw> draws = new ArrayList<>();
    private final List<FlownFlight> ofNorth = new ArrayList<>();
    private final List<FlownFlight> ofSouth = new ArrayList<>();
    private final DividedLevels levels;
    private final SplittableRandom random;

    Schedule(DividedLevels levels, SplittableRandom random) {
      this.levels = levels;
      this.random = random;
    }

    /** Adds flights at a random time at which their plans meet no other plan of their party. */
    void add(int hour, LongFunction<List<Draw>> flightsAt) {
      List<Draw> flights;
      int tries = 0;
      do {
        flights = flightsAt.apply(START_S + 3_600L * hour + random.nextInt(3_600));
      } while (++tries < TIMES_TRIED_MAX && !flights.stream().allMatch(this::isFree));
      draws.addAll(flights);
      flights.forEach(each -> plansOfParty(each).add(planOf(each)));
    }

    private boolean isFree(Draw draw) {
      List<KnownTraffic.Entry> plans =
          plansOfParty(draw).stream()
              .<KnownTraffic.Entry>map(
                  it -> new KnownTraffic.OwnFlight(KnownTraffic.Source.of("own", it.ref()), it))
              .toList();
      return new KnownTraffic(
              "own",
              plans,
              List.of(),
              TermsDefaults.SEPARATION.minimaWith(List.of()),
              TermsDefaults.GRANULARITY,
              0)
          .findingsOf(planOf(draw))
          .isEmpty();
    }

    private List<FlownFlight> plansOfParty(Draw draw) {
      return draw.isNorth() ? ofNorth : ofSouth;
    }

    private FlownFlight planOf(Draw draw) {
      var flight = new StudiedFlight(draw);
      return new FlownFlight(
          flight.ref(),
          FlightAirspace.exact(
              Stream.of(draw.recorded(), levels.atOwnLevels(draw.recorded(), flight.party()))
                  .distinct()
                  .flatMap(each -> draw.atPlannedTime(each.centreLine()).volumes().stream())
                  .toList()),
          Timing.DECLARED,
          FlownFlight.Company.NONE,
          TermsDefaults.SEPARATION.minimaWith(List.of()));
    }
  }
}
