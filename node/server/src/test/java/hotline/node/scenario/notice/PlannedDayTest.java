package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.query.LineApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews.Plan;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.node.keys.LineFolder;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plans a mixed day of 24 sorties for each party on two real nodes, and prints the figures that the
 * manual quotes. The parties plan in turn, up to three times each within the default limits, and as
 * often again twice as far and with moved stays.
 */
@LongTest
class PlannedDayTest {
  private static final Path SHEETS =
      ProjectRoot.resolve("evaluation/demo/src/main/resources/hotline/demo/chapter");
  private static final int ROUNDS = 3;
  private static final int LATE_MAX_MINUTES = 10;

  private record Flight(LineApi party, String entity) {
    Instant takeOff() {
      int version = party.notices().notice(entity).orElseThrow().version();
      return party.notices().enteredFlight(entity, version).orElseThrow().start();
    }
  }

  @TempDir Path folder;
  private TwoNodes line;
  private PlannerFixture planner;
  private final List<Flight> flights = new ArrayList<>();

  @BeforeEach
  void declareTheDay() throws IOException {
    line = new TwoNodes(folder).start();
    List<Position> corners =
        List.of(
            Position.ofDegrees(45.8, 5.9),
            Position.ofDegrees(45.8, 10.5),
            Position.ofDegrees(47.8, 10.5),
            Position.ofDegrees(47.8, 5.9));
    line.agreeOnTerms(
        TermsDefaults.firstTerms(
            TwoNodes.NORTH,
            List.of(
                LineFolder.toPartyTerms(line.partyFile(TwoNodes.NORTH)),
                LineFolder.toPartyTerms(line.partyFile(TwoNodes.SOUTH))),
            List.of("patrol", "transit"),
            List.of(
                new Zone("area", "Area", Cells.covering(new Outline(corners), 10, 64), corners)),
            List.of()));
    planner = new PlannerFixture(line);
    Instant first = line.clock.instant().plus(Duration.ofHours(3)).truncatedTo(ChronoUnit.HOURS);
    declare(line.south(), "day-south.csv", first);
    declare(line.north(), "day-north.csv", first);
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  /** Declares the rows of a sheet, whose 06:00 becomes the given time. */
  private void declare(LineApi party, String sheet, Instant first) throws IOException {
    try (InputStream in = Files.newInputStream(SHEETS.resolve(sheet))) {
      for (String row :
          new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().skip(1).toList()) {
        String[] cells = row.replace("\"", "").split(",", 5);
        Instant start =
            first.plus(
                Duration.between(LocalTime.of(6, 0), LocalTime.parse(cells[3].replace("Z", ""))));
        var route =
            new NoticeRequest.Route(
                List.of(cells[4]), null, null, null, start.toString(), null, null);
        flights.add(
            new Flight(
                party,
                planner.declareFlight(
                    party,
                    NoticeRequest.Declare.builder(cells[1]).label(cells[0]).route(route).build())));
      }
    }
  }

  /** Returns the pairs that conflict, once both nodes have compared the same versions exactly. */
  private Set<List<String>> conflicts() {
    Set<List<String>> pairs = new HashSet<>();
    line.waitUntil(
        () -> {
          List<FlightViews.Conflict> north = line.north().conflicts().conflicts(false);
          List<FlightViews.Conflict> south = line.south().conflicts().conflicts(false);
          pairs.clear();
          north.forEach(each -> pairs.add(List.of(each.ownEntity(), each.otherEntity())));
          return versionsAt(line.north()) == versionsAt(line.south())
              && Stream.concat(north.stream(), south.stream())
                  .allMatch(each -> each.certainty() == Certainty.EXACT)
              && pairs.equals(
                  south.stream()
                      .map(each -> List.of(each.otherEntity(), each.ownEntity()))
                      .collect(Collectors.toSet()));
        },
        "both nodes list the same exact conflicts");
    return pairs;
  }

  private static int versionsAt(LineApi party) {
    return party.notices().notices(false).stream().mapToInt(FlightViews.Notice::version).sum();
  }

  /** Lets the parties plan in turn, and returns the number of conflicts that remain. */
  private int planInTurn(boolean isSecondSearch) {
    Set<List<String>> left = conflicts();
    for (int turn = 0, idle = 0; turn < 2 * ROUNDS && idle < 2 && !left.isEmpty(); turn++) {
      LineApi party = turn % 2 == 0 ? line.north() : line.south();
      long startNs = System.nanoTime();
      assertSucceeded(party.submit(new PlanRequest.Resolve(isSecondSearch, isSecondSearch)));
      Plan plan = planner.awaitPlannerFinished(party);
      double seconds = (System.nanoTime() - startNs) / 1e9;
      idle = plan.moves().isEmpty() ? idle + 1 : 0;
      if (idle == 0) {
        assertThat(planner.applyPlan(party, plan).moves())
            .allMatch(each -> each.applied() && (isSecondSearch || each.stay() == null));
        int remaining = plan.remaining().size();
        line.waitUntil(
            () -> conflicts().size() == remaining,
            "the conflicts are those that the plan has announced");
        Set<List<String>> after = conflicts();
        assertThat(left).as("a plan creates no conflict").containsAll(after);
        left = after;
      }
      System.out.printf(
          Locale.ROOT,
          "%d moves, %d of stays, planned in %.1f s, leave %d conflicts%n",
          plan.moves().size(),
          plan.moves().stream().filter(each -> each.stay() != null).count(),
          seconds,
          left.size());
    }
    return left.size();
  }

  @Test
  void plansResolveTheDayAndReadyAnswersLateTakeOffs() {
    int first = conflicts().size();
    int afterDefault = planInTurn(false);
    int afterSecond = planInTurn(true);
    System.out.printf(
        "%d conflicts; %d after the default limits; %d after the second search%n",
        first, afterDefault, afterSecond);

    List<Map.Entry<Flight, Instant>> readyAt = new ArrayList<>();
    for (Flight each : flights) {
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

    assertThat(100 * (first - afterDefault) / first).isGreaterThanOrEqualTo(30);
    assertThat(100 * (first - afterSecond) / first).isGreaterThanOrEqualTo(85);
    assertThat(100 * withinLimits / answers.size()).isGreaterThanOrEqualTo(40);
  }

  @Test
  void lateTakeOffsBringBackFewerConflictsThanTheDayHad() {
    int first = conflicts().size();
    var _ = planInTurn(false);
    int planned = planInTurn(true);
    var random = new SplittableRandom(1);
    for (Flight each : flights) {
      assertSucceeded(
          each.party()
              .submit(
                  new NoticeRequest.Retime(
                      each.entity(), 60L * random.nextInt(1, LATE_MAX_MINUTES + 1), null)));
    }
    int late = conflicts().size();
    System.out.printf("Late take-offs raise %d conflicts to %d%n", planned, late);
    assertThat(late).isLessThan(first);
  }
}
