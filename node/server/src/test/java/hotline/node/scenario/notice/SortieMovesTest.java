package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightCheck;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests on two real nodes that proposed moves keep a sortie whole. Times are minutes from a start.
 */
@GateTest
class SortieMovesTest {
  private static final String BASE = "46.843 N 6.915 E";
  private static final String STATION = "46.850 N 9.533 E";

  @TempDir Path folder;
  private TwoNodes line;
  private final Instant start =
      TwoNodes.START.plus(2, ChronoUnit.HOURS).truncatedTo(ChronoUnit.MINUTES);

  @BeforeEach
  void startLine() throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private String at(int minute) {
    return start.plus(minute, ChronoUnit.MINUTES).toString();
  }

  private NoticeRequest.Declare area(String label, String floor, String ceiling, int from, int to) {
    var volume =
        new NoticeRequest.Volume(List.of(STATION), "4 NM", floor, ceiling, at(from), at(to), null);
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(volume)).build();
  }

  private NoticeRequest.Declare route(
      String label, List<String> points, String level, int from, int to) {
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(new NoticeRequest.Route(points, level, null, null, at(from), at(to), null))
        .build();
  }

  private void declare(NoticeRequest.Declare south, NoticeRequest.Declare... north) {
    assertSucceeded(line.south().submit(south));
    for (NoticeRequest.Declare each : north) {
      assertSucceeded(line.north().submit(each));
    }
    line.waitUntil(
        () -> line.north().notices().notices(false).size() == north.length + 1,
        "all flights are listed");
  }

  private PlanViews.Plan plan() {
    line.waitUntil(
        () -> !line.north().conflicts().conflicts(false).isEmpty(), "a conflict is listed");
    assertSucceeded(line.north().submit(new PlanRequest.Resolve(false)));
    line.waitUntil(
        () -> !line.north().planner().plan().orElseThrow().state().inProgress(),
        "the plan is ready");
    return line.north().planner().plan().orElseThrow();
  }

  @Test
  void consecutiveFlightsOfOneCallSignMoveOnlyTogether() {
    declare(
        area("BLOCK", "FL050", "FL400", 0, 15),
        route("HAWK2", List.of(BASE, STATION), "FL170", -7, 13),
        area("HAWK2", "FL160", "FL180", 13, 53),
        route("hawk 2", List.of(STATION, BASE), "FL170", 53, 73));
    PlanViews.Plan plan = plan();
    assertThat(plan.remaining()).isEmpty();
    assertThat(plan.moves())
        .hasSize(3)
        .allMatch(each ->
            each.verticalFeet() == 0 && each.seconds() == plan.moves().getFirst().seconds());
    String first = plan.moves().getFirst().entity();
    assertThat(line.north().planner().findShift(first)).isEmpty();
    FlightCheck linked =
        line.north().flightChecks().checkFlight(area("HAWK2", "FL250", "FL260", 13, 20));
    assertThat(linked.alternative()).isNull();
    assertThat(linked.preview().obstacles().getFirst().choices()).isEmpty();
    FlightCheck alone =
        line.north().flightChecks().checkFlight(area("HAWK3", "FL250", "FL260", 13, 20));
    assertThat(alone.alternative()).isNotNull();
    assertThat(alone.preview().obstacles().getFirst().choices()).isNotEmpty();

    assertThat(
            line.north()
                .submit(new PlanRequest.Apply(plan.id(), List.of(first)))
                .sentence()
                .toString())
        .contains("must move together");
    assertSucceeded(line.north().submit(new PlanRequest.Apply(plan.id(), null)));
    line.waitUntil(
        () ->
            line.north().planner().plan().orElseThrow().moves().stream()
                .allMatch(PlanViews.PlannedMove::applied),
        "all moves are applied");
    assertThat(line.north().planner().ownConflicts()).isEmpty();
  }

  @Test
  void planGivesAnAltitudeAsItWasEntered() {
    declare(
        area("BLOCK", "5000 ft AMSL", "6500 ft AMSL", -60, 120),
        route("HELI", List.of(BASE, STATION), "7000 ft AMSL", 0, 45));
    PlanViews.PlannedMove move = plan().moves().getFirst();
    assertThat(move.band().text()).isEqualTo((7_000 + move.verticalFeet()) + " ft AMSL");
  }

  @Test
  void altitudeInWholeThousandsMovesOnlyByWholeThousands() {
    List<NoticeRequest.Volume> belowAndAbove =
        List.of(
            area("", "3000 ft AMSL", "7000 ft AMSL", -60, 120).volumes().getFirst(),
            area("", "10000 ft AMSL", "15000 ft AMSL", -60, 120).volumes().getFirst());
    declare(NoticeRequest.Declare.builder("transit").volumes(belowAndAbove).build());
    Function<String, List<NoticeRequest.Declare>> flightsAt =
        level ->
            List.of(
                route("HELI", List.of(BASE, STATION), level, 0, 45),
                sortie("%s [%s, 140 kt] to %s".formatted(BASE, level, STATION)));
    assertThat(flightsAt.apply("7010 ft AMSL"))
        .extracting(this::proposedFeet)
        .containsExactly(1_500L, 1_500L);
    for (String level : List.of("7000 ft AMSL", "A070")) {
      assertThat(flightsAt.apply(level)).extracting(this::proposedFeet).containsExactly(0L, 0L);
    }
  }

  /** Returns the change of level that Check proposes, or 0 if it finds no alternative. */
  private long proposedFeet(NoticeRequest.Declare flight) {
    var alternative = line.north().flightChecks().checkFlight(flight).alternative();
    return alternative == null ? 0 : alternative.verticalFeet();
  }

  private NoticeRequest.Declare sortie(String text) {
    return NoticeRequest.Declare.builder("transit")
        .label("HAWK2")
        .route(new NoticeRequest.Route(List.of(text), null, null, null, at(0), null, null))
        .build();
  }

  @Test
  void lateFlightIsShiftedWithTheFlightsThatFollowIt() {
    declare(
        area("BLOCK", "FL300", "FL400", 0, 15),
        route("HAWK2", List.of(BASE, STATION), "FL170", -7, 13),
        area("HAWK2", "FL160", "FL180", 13, 53),
        area("HAWK2", "FL160", "FL180", 120, 150),
        area("HAWK3", "FL200", "FL220", 13, 53));
    List<FlightViews.Notice> flights =
        line.north().notices().notices(false).stream()
            .filter(each -> "HAWK2".equals(each.label()))
            .sorted(Comparator.comparing(FlightViews.Notice::start))
            .toList();
    line.advanceClockMinutes(120);
    assertSucceeded(
        line.north()
            .submit(
                new NoticeRequest.ChangeState(
                    flights.getFirst().entity(), NoticeStatus.ACTIVATED)));

    // The activation has shifted both parts by seven minutes, and an officer adds ten.
    var press = new NoticeRequest.Retime(flights.getFirst().entity(), 600, 2, null, true);
    assertSucceeded(line.north().submit(press));
    assertThat(line.north().submit(press).done()).as("a second press").isFalse();
    assertThat(flights)
        .extracting(each ->
            Duration.between(
                    each.volumes().getFirst().start(),
                    line.north()
                        .notices()
                        .notice(each.entity())
                        .orElseThrow()
                        .volumes()
                        .getFirst()
                        .start())
                .toMinutes())
        .containsExactly(17L, 17L, 0L);
  }

  @Test
  void sortieFromTheGroundIsRaisedByCheckAndByThePlanAndKeepsItsLegs() {
    String text =
        BASE
            + " [take off 1465 ft, 300 kt, rate 3000 ft/min] to "
            + STATION
            + " [FL210, stay 40 min, 10 NM] to "
            + BASE
            + " [FL220, land]";
    var sortie = sortie(text);
    declare(area("BLOCK", "FL180", "FL220", 35, 45));
    FlightCheck.FreeAlternative alternative =
        Objects.requireNonNull(line.north().flightChecks().checkFlight(sortie).alternative());
    assertThat(Objects.requireNonNull(alternative.notice().route()).points().getFirst())
        .contains("FL230", "stay 40 min", "[FL240, land]");
    assertThat(line.north().flightChecks().checkFlight(alternative.notice()).free()).isTrue();
    assertThat(
            line.north()
                .flightChecks()
                .checkFlight(sortie)
                .preview()
                .obstacles()
                .getFirst()
                .choices())
        .anyMatch(each -> each.words().toString().contains("FL230"));
    var outAndBackAtOneLevel =
        sortie(
            "%s [FL220, 300 kt] to %s [stay 60 min, 10 NM] to %s".formatted(BASE, STATION, BASE));
    assertThat(line.north().flightChecks().checkFlight(outAndBackAtOneLevel).alternative())
        .extracting(each -> each.words().toString())
        .asString()
        .contains("opposite direction");

    assertSucceeded(line.north().submit(sortie));
    PlanViews.Plan plan = plan();
    assertThat(plan.moves().getFirst().band().text()).isEqualTo("FL230, FL240");
    assertSucceeded(line.north().submit(new PlanRequest.Apply(plan.id(), null)));
    line.waitUntil(
        () -> line.north().conflicts().conflicts(false).isEmpty(), "the conflict is gone");
  }
}
