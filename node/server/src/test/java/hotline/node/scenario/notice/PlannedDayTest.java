package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.PlanViews.Plan;
import hotline.flight.MovedVolumes;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.TermsDefaults;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.notice.MixedDay.Flight;
import hotline.planner.Displacement;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plans a mixed day of 24 sorties for each party on two real nodes, and prints the figures that the
 * manual quotes. The parties plan in turn, up to three times each within the default limits, and as
 * often again twice as far and with moved stays.
 */
@LongTest
class PlannedDayTest {
  private static final int ROUNDS = 3;
  private static final int LATE_MAX_MINUTES = 10;

  @TempDir Path folder;
  private double longestSearchSeconds;
  private Plan lastPlan;

  /** Lets the parties plan in turn, and returns the number of conflicts that remain. */
  private int planInTurn(MixedDay day, int seed, boolean isSecondSearch) {
    Set<List<String>> left = day.conflicts();
    for (int turn = 0, idle = 0; turn < 2 * ROUNDS && idle < 2 && !left.isEmpty(); turn++) {
      LineApi party = (turn + seed) % 2 == 1 ? day.line.north() : day.line.south();
      long startNs = System.nanoTime();
      assertSucceeded(party.submit(new PlanRequest.Resolve(isSecondSearch, isSecondSearch)));
      Plan plan = day.planner.awaitPlannerFinished(party);
      double seconds = (System.nanoTime() - startNs) / 1e9;
      idle = plan.moves().isEmpty() ? idle + 1 : 0;
      if (idle == 0) {
        assertThat(day.planner.applyPlan(party, plan).moves())
            .allMatch(each -> each.applied() && (isSecondSearch || each.stay() == null));
        int remaining = plan.remaining().size();
        day.line.waitUntil(
            () -> day.conflicts().size() == remaining,
            "the conflicts are those that the plan has announced");
        Set<List<String>> after = day.conflicts();
        assertThat(left).as("a plan creates no conflict").containsAll(after);
        left = after;
      }
      longestSearchSeconds = Math.max(longestSearchSeconds, seconds);
      lastPlan = plan;
    }
    return left.size();
  }

  @Test
  void plansResolveTheDayAndReadyAnswersLateTakeOffs() throws IOException {
    try (var day = new MixedDay(folder, 1)) {
      planAndAskReady(day);
    }
  }

  private void planAndAskReady(MixedDay day) {
    TwoNodes line = day.line;
    int first = day.conflicts().size();
    int afterDefault = planInTurn(day, 1, false);
    int afterSecond = planInTurn(day, 1, true);
    System.out.printf(
        "%d conflicts; %d after the default limits; %d after the second search%n",
        first, afterDefault, afterSecond);

    List<Map.Entry<Flight, Instant>> readyAt = new ArrayList<>();
    for (Flight each : day.flights) {
      for (int minutes : List.of(1, 4, 7, LATE_MAX_MINUTES)) {
        readyAt.add(Map.entry(each, each.takeOff().plus(Duration.ofMinutes(minutes))));
      }
    }
    readyAt.sort(Map.Entry.comparingByValue());
    List<TakeOffAnswer> answers = new ArrayList<>();
    for (var each : readyAt) {
      line.advanceClockMinutes(
          (int)
              Math.max(
                  0,
                  Duration.between(line.clock.instant(), each.getValue())
                      .plusSeconds(30)
                      .toMinutes()));
      LineApi party = each.getKey().party();
      assertSucceeded(party.submit(new NoticeRequest.Ready(each.getKey().entity())));
      answers.add(
          Objects.requireNonNull(
              party.departures().takeOff(each.getKey().entity()).orElseThrow().answer()));
    }
    Map<TakeOffResult, Long> results =
        answers.stream()
            .collect(
                Collectors.groupingBy(TakeOffAnswer::result, TreeMap::new, Collectors.counting()));
    long withinLimits =
        answers.stream()
            .filter(it -> it.result() != TakeOffResult.NO_MOVE && !it.options().isEmpty())
            .count();
    long withOption = answers.stream().filter(it -> !it.options().isEmpty()).count();
    System.out.printf("Ready: %s; %d of %d have an option%n", results, withOption, answers.size());

    assertThat(first).isLessThanOrEqualTo(60);
    assertThat(100 * (first - afterDefault) / first).isGreaterThanOrEqualTo(20);
    assertThat(100 * (first - afterSecond) / first).isGreaterThanOrEqualTo(70);
    assertThat(100 * withinLimits / answers.size()).isGreaterThanOrEqualTo(25);
    assertThat(100 * withOption / answers.size()).isGreaterThanOrEqualTo(30);
  }

  /** The runs differ in the IDs of the flights, and in the party that plans first. */
  @Test
  void plansLeaveRoomForLateTakeOffs() throws IOException {
    int runs = Integer.getInteger("hotline.runs", 10);
    double planned = 0;
    double late = 0;
    double amendments = 0;
    for (int seed = 1; seed <= runs; seed++) {
      try (var day = new MixedDay(folder.resolve("run" + seed), seed)) {
        int afterDefault = planInTurn(day, seed, false);
        int left = planInTurn(day, seed, true);
        int amended = day.amendmentCount();
        double expected =
            expectedLateConflicts(
                day.stopAndReadVolumes(TwoNodes.SOUTH), day.stopAndReadVolumes(TwoNodes.NORTH));
        double announced = Objects.requireNonNull(lastPlan.late()).tenthsWithMoves() / 10.0;
        System.out.printf(
            Locale.ROOT,
            "Run %d: %d, then %d conflicts; %.1f late (%.1f announced); %d amendments%n",
            seed,
            afterDefault,
            left,
            expected,
            announced,
            amended);
        assertThat(announced).isLessThan(expected + 0.1);
        planned += (double) left / runs;
        late += expected / runs;
        amendments += (double) amended / runs;
      }
    }
    System.out.printf(
        Locale.ROOT,
        "Means: %.1f conflicts, %.1f late, %.1f amendments; the longest search took %.1f s%n",
        planned,
        late,
        amendments,
        longestSearchSeconds);
    assertThat(planned).isLessThanOrEqualTo(16.5);
    assertThat(late).isLessThanOrEqualTo(23.5);
    assertThat(amendments).isLessThanOrEqualTo(80);
  }

  /** Returns the mean number of conflicts over all combinations of delays in whole minutes. */
  private static double expectedLateConflicts(
      List<List<ExactVolume>> ofOneParty, List<List<ExactVolume>> ofOtherParty) {
    List<NoticeVolumes> others = new ArrayList<>();
    for (List<ExactVolume> each : ofOtherParty) {
      others.add(new NoticeVolumes(anyFlight(others.size() + 1), each));
    }
    KnownVolumes known = KnownVolumes.of(others, TermsDefaults.SEPARATION);
    int delays = LATE_MAX_MINUTES + 1;
    double sum = 0;
    for (List<ExactVolume> each : ofOneParty) {
      for (int minutes = -LATE_MAX_MINUTES; minutes <= LATE_MAX_MINUTES; minutes++) {
        var moved = MovedVolumes.of(each, new Displacement(0, minutes * 60_000_000L)).orElseThrow();
        sum +=
            (delays - Math.abs(minutes))
                * known.conflictsOf(new NoticeVolumes(anyFlight(0), moved)).size();
      }
    }
    return sum / (delays * delays);
  }

  private static NoticeRef anyFlight(int number) {
    return new NoticeRef(new EntityId(HexFormat.of().parseHex("%032x".formatted(number))), 1);
  }
}
