package hotline.traffic.watch;

import hotline.airspace.Minima;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of running the conflict watch over a recording.
 *
 * @param flights the number of flights
 * @param rows their total number of rows
 * @param losses the actual losses of separation, by start time
 * @param alerts the alerts, by the time they were raised
 * @param score the quality of the alerts
 * @param baseline the quality that straight-line prediction would have achieved
 * @param hours the time from the first to the last instant
 */
public record Replay(
    int flights,
    long rows,
    List<PairLoss> losses,
    List<Alert> alerts,
    Score score,
    Score baseline,
    double hours) {
  private static final double HOUR_US = 3.6e9;

  /** Makes unmodifiable copies. */
  public Replay {
    losses = List.copyOf(losses);
    alerts = List.copyOf(alerts);
  }

  /**
   * The settings of a replay.
   *
   * @param minima the separation minima
   * @param lookAheadS the look-ahead in seconds, 10 to 600
   * @param aboveFt only aircraft strictly above this pressure altitude are considered
   * @param declared whether the watch uses a declaration for each flight, synthesised from the
   *     flown path and shifted by up to {@link SyntheticDeclarations#TIME_SHIFT_MAX_S} s; the
   *     straight-line baseline never does
   */
  public record Settings(Minima minima, int lookAheadS, int aboveFt, boolean declared) {
    /** Rejects a look-ahead that is out of range. */
    public Settings {
      if (lookAheadS < 10 || lookAheadS > 600) {
        throw new IllegalArgumentException(
            "the look-ahead must be 10 s to 600 s, not " + lookAheadS);
      }
    }
  }

  /** Runs the watch over a recording and scores its alerts. */
  public static Replay of(Recording recording, Settings settings) {
    List<Flight> flights = recording.flights();
    ReplayPass run = new ReplayPass(flights, settings);
    RecordingIterator.forEachInstant(flights, run::processInstant);
    List<PairLoss> losses = run.lossFinder.finishAndListLosses();
    List<Alert> alerts = run.alertCollector.finishAndListAlerts();
    long firstUs = flights.stream().mapToLong(each -> each.timeUs(0)).min().orElse(0);
    return new Replay(
        flights.size(),
        flights.stream().mapToLong(Flight::size).sum(),
        losses,
        alerts,
        Score.ofAlerts(losses, alerts, settings.lookAheadS()),
        Score.ofAlerts(
            losses, run.baselineAlertCollector.finishAndListAlerts(), settings.lookAheadS()),
        (run.lastInstantUs - firstUs) / HOUR_US);
  }

  /**
   * Passes the states of the aircraft at each instant of a recording to {@code instant}, in order
   * of time and as the live watch would estimate them. The time is in µs since 1970 UTC.
   */
  public static void forEachInstantState(
      Recording recording, BiConsumer<Long, List<AircraftState>> instant) {
    List<Flight> flights = recording.flights();
    CruisingLevelStatistics levelStatistics = new CruisingLevelStatistics();
    Map<Integer, Tracker> trackers = new HashMap<>();
    RecordingIterator.forEachInstant(
        flights,
        (timeUs, sightings) -> {
          List<AircraftState> states = new ArrayList<>();
          for (RecordingIterator.FlightObservation each : sightings) {
            Tracker tracker =
                trackers.computeIfAbsent(each.flightIndex(), _ -> new Tracker(levelStatistics));
            AircraftSnapshot known = tracker.update(each.observation());
            if (each.isLastOfFlight()) {
              trackers.remove(each.flightIndex());
            }
            if (known != null) {
              states.add(known.toAircraftState(flights.get(each.flightIndex()).name()));
            }
          }
          instant.accept(timeUs, states);
        });
  }

  /** The state of one pass through a recording. */
  private static final class ReplayPass {
    private final Settings settings;

    private final CruisingLevelStatistics levelStatistics = new CruisingLevelStatistics();

    /** The trackers of the flights that are in progress. */
    private final Map<Integer, Tracker> trackers = new HashMap<>();

    private final List<@Nullable DeclaredWay> declaredPaths;
    private final CandidatePairFinder candidateFinder;
    private final StraightPredictor baselinePredictor;
    private final ActualLossFinder lossFinder;
    private final ReplayAlertCollector alertCollector;
    private final ReplayAlertCollector baselineAlertCollector;
    private long lastInstantUs;

    ReplayPass(List<Flight> flights, Settings settings) {
      this.settings = settings;
      Minima minima = settings.minima();

      declaredPaths =
          SyntheticDeclarations.synthesisePaths(settings.declared() ? flights : List.of());
      candidateFinder = new CandidatePairFinder(minima, settings.lookAheadS());
      baselinePredictor = new StraightPredictor(minima, settings.lookAheadS());
      lossFinder = new ActualLossFinder(flights, minima, settings.aboveFt());
      alertCollector =
          new ReplayAlertCollector(
              flights, new ProbabilisticPredictor(minima, settings.lookAheadS()));
      baselineAlertCollector = new ReplayAlertCollector(flights, baselinePredictor);
    }

    void processInstant(long timeUs, List<RecordingIterator.FlightObservation> sightings) {
      List<Integer> indexes = new ArrayList<>();
      List<AircraftSnapshot> now = new ArrayList<>();
      for (RecordingIterator.FlightObservation each : sightings) {
        AircraftSnapshot known =
            trackers
                .computeIfAbsent(each.flightIndex(), _ -> new Tracker(levelStatistics))
                .update(each.observation());
        if (each.isLastOfFlight()) {
          trackers.remove(each.flightIndex());
        }
        if (known != null && known.heightFt() > settings.aboveFt()) {
          DeclaredWay declaredPath =
              settings.declared() ? declaredPaths.get(each.flightIndex()) : null;
          indexes.add(each.flightIndex());
          now.add(
              declaredPath == null
                  ? known
                  : known.withDeclaredPath(declaredPath.predictFrom(known, timeUs)));
        }
      }
      lossFinder.checkInstant(timeUs, sightings);
      alertCollector.processInstant(timeUs, indexes, now, candidateFinder.findPairs(now));
      baselineAlertCollector.processInstant(
          timeUs, indexes, now, baselinePredictor.findCandidatePairs(now));
      lastInstantUs = timeUs;
    }
  }
}
