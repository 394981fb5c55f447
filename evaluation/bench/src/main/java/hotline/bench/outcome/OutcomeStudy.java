package hotline.bench.outcome;

import hotline.bench.outcome.Arm.Procedure;
import hotline.bench.outcome.StudiedFlight.Draw;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Flies the same {@link Days} in each {@link Arm}, with the product's conflict check, planner,
 * check before take-off and safety net. It prints the {@linkplain RiskRatio risk ratios} between
 * and within the parties, and the costs. A ratio includes the near collisions (500 ft and 100 ft)
 * that a move or an advice has caused; see {@link DayEncounter}.
 *
 * <p>Usage: {@code OutcomeStudy FILE SEED[,SEED]... DAYS BROAD_DAYS WATCHED_DAYS}. FILE is a
 * compressed table of recorded traffic. Each seed draws DAYS days, each with 25 drawn near
 * collisions. Broad flights and the watch take much longer, so their arms fly only the first
 * BROAD_DAYS and WATCHED_DAYS of them.
 */
public final class OutcomeStudy {
  /** The sounds are counted on every sixth day. */
  private static final int HEARD_DAYS_STEP = 6;

  /** The result of one day of one seed, in each arm that has flown it. */
  record Day(long seed, Map<Arm, ArmTally> tallies) {}

  private OutcomeStudy() {}

  /** Runs the study on one recording. */
  public static void main(String[] args) throws IOException {
    if (args.length != 5) {
      throw new IllegalArgumentException(
          "give a recorded table, the seeds, and three numbers of days");
    }
    Locale.setDefault(Locale.ROOT);
    int dayCount = Integer.parseInt(args[2]);
    int broadCount = Integer.parseInt(args[3]);
    int watchedCount = Integer.parseInt(args[4]);
    List<RecordedFlight> flights = RecordedFlight.read(Path.of(args[0]));
    var levels = new DividedLevels(flights);
    List<Days> seeds =
        Stream.of(args[1].split(",", -1))
            .parallel()
            .map(each -> new Days(flights, dayCount, Long.parseLong(each)))
            .toList();
    for (Days each : seeds) {
      System.out.printf(
          "Seed %d: without a line, the parties nearly collide once in %.0f hours. A wider pass"
              + " that advice turns into a near pass counts as at least %.0f drawn near collisions.%n",
          each.seed,
          1 / each.collisionsPerHour(),
          each.weightOfChance() * each.collisionShareOfNearPasses);
    }
    List<CompletableFuture<Day>> results = new ArrayList<>();
    ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      for (int day = 0; day < dayCount; day++) {
        int number = day;
        List<Arm> arms =
            Stream.of(Arm.values())
                .filter(each -> !each.isBroad() || number < broadCount)
                .filter(each -> !each.isWatched() || number < watchedCount)
                .toList();
        for (Days each : seeds) {
          results.add(
              CompletableFuture.supplyAsync(() -> measure(each, number, levels, arms), threads));
        }
      }
      for (int i = 0; i < results.size(); i++) {
        results.get(i).join();
        System.err.printf(
            "%tT: %d of %d days%n", LocalTime.now(ZoneOffset.UTC), i + 1, results.size());
      }
    } finally {
      threads.shutdownNow(); // A failed day must not wait for all the others.
    }
    System.out.print(new StudyReport(results.stream().map(CompletableFuture::join).toList()));
  }

  /** Flies one day. Arms that plan alike share their planning, which takes most of the time. */
  static Day measure(Days days, int day, DividedLevels levels, List<Arm> arms) {
    List<Draw> draws = days.draw(day, levels);
    Map<Procedure, DayFlights> planned = new HashMap<>();
    Map<Procedure, DayFlights> flown = new HashMap<>();
    Map<Arm, ArmTally> tallies = new EnumMap<>(Arm.class);
    for (Arm arm : arms) {
      Procedure procedure = arm.procedure;
      DayFlights plans =
          planned.computeIfAbsent(
              new Procedure(
                  procedure.disclosure(), false, procedure.levelKeepingShare(), procedure.drifts()),
              each -> DayPlanning.plan(draws, each, levels));
      DayFlights flights =
          flown.computeIfAbsent(procedure, each -> DayTakeOffs.run(plans, each.usesReady()));
      var count = new ArmDay(days, days.seed * 1_000_033 + day, flights, arm);
      tallies.put(arm, count.count(day % HEARD_DAYS_STEP == 0));
    }
    return new Day(days.seed, tallies);
  }
}
