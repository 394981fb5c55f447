package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.PlanViews.MovedStay;
import hotline.api.view.PlanViews.Plan;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests on two real nodes what a plan and Ready do where no change of level or time within the
 * limits helps. North's sortie flies east to an orbit, at whose southern edge South has a block.
 */
@GateTest
class MovedStaysTest {
  private static final String SORTIE =
      "46.8 N 6.9 E [take off 1500 ft, 300 kt] to 46.8 N 9.0 E [%1$s, stay 60 min, 10 NM%2$s] to 46.8 N 6.9 E [%1$s, land 1500 ft]";
  private static final Position ORBIT = Position.ofDegrees(46.8, 9.0);

  @TempDir Path folder;
  private TwoNodes line;
  private PlannerFixture planner;
  private Instant takeOff;

  @BeforeEach
  void startLine() throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    planner = new PlannerFixture(line);
    takeOff = line.clock.instant().plus(Duration.ofMinutes(20)).truncatedTo(ChronoUnit.MINUTES);
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private String declare(String label, String text, int minutesLater, boolean isBroad) {
    String start = takeOff.plus(Duration.ofMinutes(minutesLater)).toString();
    var route = new NoticeRequest.Route(List.of(text), null, null, null, start, null, null);
    return planner.declareFlight(
        line.north(),
        NoticeRequest.Declare.builder("transit").label(label).route(route).broad(isBroad).build());
  }

  private String declareInConflict(String level, String details, boolean isBroad) {
    var _ =
        planner.declareFlight(
            line.south(), planner.blockNotice("BLOCK", "46.5 N 9.0 E", 50, 400, 0, 300));
    String flight = declare("HAWK1", SORTIE.formatted(level, details), 0, isBroad);
    planner.awaitConflicts(1);
    return flight;
  }

  private Plan planWithStays() {
    assertSucceeded(line.north().submit(new PlanRequest.Resolve(false, true)));
    return planner.awaitPlannerFinished(line.north());
  }

  private EnteredFlight entered(String flight) {
    int version = line.north().notices().notice(flight).orElseThrow().version();
    return line.north().notices().enteredFlight(flight, version).orElseThrow();
  }

  private static Position placeOf(MovedStay stay) {
    return new Position(
        stay.toLatLngNanodegrees().getFirst(), stay.toLatLngNanodegrees().getLast());
  }

  @Test
  void stayMovesOnlyIfAskedAndNeverBeyondTwentyMilesFromItsEnteredPlace() throws IOException {
    String flight = declareInConflict("FL210", "", false);
    EnteredFlight before = entered(flight);
    assertThat(planner.createPlan(line.north(), true).moves()).isEmpty();

    Plan plan = planWithStays();

    MovedStay stay = Objects.requireNonNull(plan.moves().getFirst().stay());
    assertThat(plan.remaining()).isEmpty();
    assertThat(plan.summary().toString()).contains("no borders, threats or fuel");
    assertThat(stay.distanceMm()).isBetween(9 * 1_852_000L, 11 * 1_852_000L);
    assertThat(planner.applyPlan(line.north(), plan).moves()).allMatch(each -> each.applied());
    planner.awaitConflicts(0);
    assertThat(entered(flight).start()).isEqualTo(before.start());
    assertThat(entered(flight).end()).isEqualTo(before.end().plusSeconds(stay.addedSeconds()));

    // The limit still counts from the entered place after a restart.
    line.stop(TwoNodes.NORTH);
    var _ = line.start(TwoNodes.NORTH);
    var _ =
        planner.declareFlight(
            line.south(), planner.blockNotice("NORTHERN", "47.1 N 9.1 E", 50, 400, 0, 300));
    planner.awaitConflicts(1);
    MovedStay again = Objects.requireNonNull(planWithStays().moves().getFirst().stay());
    assertThat(placeOf(again).distanceMm(ORBIT)).isBetween(19 * 1_852_000L, 20 * 1_852_000L);
  }

  @Test
  void moveOfAStaySurvivesARestartWhileItIsApplied() throws IOException {
    var _ =
        planner.declareFlight(
            line.north(), planner.blockNotice("BLOCK", "46.5 N 9.0 E", 50, 400, 0, 300));
    var route =
        new NoticeRequest.Route(
            List.of(SORTIE.formatted("FL210", "")),
            null,
            null,
            null,
            takeOff.toString(),
            null,
            null);
    var _ =
        planner.declareFlight(
            line.south(),
            NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build());
    planner.awaitConflicts(1);
    assertSucceeded(line.south().submit(new PlanRequest.Resolve(false, true)));
    Plan plan = planner.awaitPlannerFinished(line.south());
    for (String call : List.of("STATEMENTS", "BATCH", "NEXT_BATCH")) {
      line.unreachableTargets.put(TwoNodes.NORTH + " " + call, true);
    }
    assertSucceeded(line.south().submit(new PlanRequest.Apply(plan.id(), null)));
    line.waitUntil(() -> line.south().line().outbox().waiting() > 0, "the move is signed");

    line.stop(TwoNodes.SOUTH);
    var _ = line.start(TwoNodes.SOUTH);

    var restored = line.south().planner().plan().orElseThrow().moves().getFirst();
    assertThat(restored.stay()).isNotNull().isEqualTo(plan.moves().getFirst().stay());
    assertThat(restored.applied()).isFalse();
    line.unreachableTargets.clear();
    line.waitUntil(
        () -> line.south().planner().plan().orElseThrow().moves().getFirst().applied(),
        "the restored plan shows the recorded move");
  }

  @ParameterizedTest
  @CsvSource({"FL210, ', fixed', false", "FL150, '', false", "FL210, '', true"})
  void fixedLowAndBroadStaysDoNotMove(String level, String details, boolean isBroad) {
    var _ = declareInConflict(level, details, isBroad);
    assertThat(planWithStays().moves()).isEmpty();
  }

  @Test
  void lockedStayDoesNotMoveEvenIfThePlanIsOlder() {
    String flight = declareInConflict("FL210", "", false);
    Plan plan = planWithStays();
    assertSucceeded(line.north().submit(new PlanRequest.Lock(flight, null, null, true)));
    assertThat(line.north().submit(new PlanRequest.Apply(plan.id(), null)).code())
        .isEqualTo("move-not-allowed");
    assertThat(planWithStays().moves()).isEmpty();
    assertThat(line.north().planner().locks())
        .singleElement()
        .matches(each -> each.stays() && !each.level());
  }

  @Test
  void stayOfAnIntendedMeetingDoesNotMove() {
    String flight = declareInConflict("FL210", "", false);
    String partner = declare("VIPER1", "47.6 N 6.0 E [FL210, 300 kt] to 47.6 N 7.0 E", 200, false);
    assertSucceeded(line.north().submit(new NoticeRequest.MarkMeeting(flight, partner, true)));
    assertThat(planWithStays().moves()).isEmpty();
  }

  @Test
  void planIsRefusedIfAFlightHasSinceTakenTheNewPlace() {
    var _ = declareInConflict("FL210", "", false);
    Plan plan = planWithStays();
    Position beyond =
        placeOf(Objects.requireNonNull(plan.moves().getFirst().stay())).toward(0, 20 * 1_852_000L);
    var _ =
        planner.declareFlight(
            line.south(),
            planner.blockNotice("LATER", TypedPosition.write(beyond), 50, 400, 0, 300));
    assertThat(line.north().submit(new PlanRequest.Apply(plan.id(), null)).code())
        .isEqualTo("move-conflicts");
  }

  private TakeOffAnswer ready(String flight) {
    assertSucceeded(line.north().submit(new NoticeRequest.Ready(flight)));
    return Objects.requireNonNull(line.north().departures().takeOff(flight).orElseThrow().answer());
  }

  @Test
  void readyOffersATimeBeyondTheLimitsAndAcceptsIt() {
    var _ =
        planner.declareFlight(
            line.south(), planner.blockNotice("BLOCK", "46.8 N 6.9 E", 0, 400, 0, 50));
    String flight = declare("HAWK1", SORTIE.formatted("FL210", ""), 0, false);
    line.advanceClockMinutes(20);

    TakeOffAnswer answer = ready(flight);

    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_MOVE);
    Instant later = answer.options().getFirst().at();
    assertThat(Duration.between(takeOff, later).toMinutes()).isBetween(31L, 32L);
    assertSucceeded(
        line.north()
            .submit(new NoticeRequest.AcceptTakeOff(flight, TakeOffChoice.WAIT, answer.id())));
    line.waitUntil(() -> entered(flight).start().equals(later), "the flight is amended");
    planner.awaitConflicts(0);
  }

  @Test
  void readyNamesAnOwnFlightThatOnlyTheClimbMeetsAsPlanned() {
    var _ =
        planner.declareFlight(
            line.north(), planner.blockNotice("DRONE", "46.8 N 6.9 E", 80, 90, 0, 300));
    String flight = declare("HAWK1", SORTIE.formatted("FL210", ""), 0, false);
    line.advanceClockMinutes(23);

    TakeOffAnswer answer = ready(flight);

    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    assertThat(answer.cautions().toString()).contains("meets your flight DRONE in a climb");
    assertSucceeded(
        line.north()
            .submit(new NoticeRequest.AcceptTakeOff(flight, TakeOffChoice.NOW, answer.id())));
  }

  @Test
  void readyDoesNotTolerateAnOwnFlightAtTheLevelOfTheStay() {
    var _ =
        planner.declareFlight(
            line.north(), planner.blockNotice("DRONE", "46.8 N 9.0 E", 100, 300, 0, 300));
    String flight = declare("HAWK1", SORTIE.formatted("FL210", ""), 0, false);
    line.advanceClockMinutes(23);

    assertThat(ready(flight).result()).isEqualTo(TakeOffResult.NO_MOVE);
    assertThat(ready(flight).options()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'300 kt', 1000, 750, false",
    "'150 kt', 500, 500, false",
    "'300 kt, rate 3000 ft/min', 3000, 3000, true",
    "'300 kt, climb 3000 ft/min, descent 900 ft/min', 3000, 900, false"
  })
  void descentHasItsOwnRate(String details, long climb, long descent, boolean hasRemark) {
    String text =
        "46.8 N 6.9 E [take off 1500 ft, %s] to 46.8 N 9.5 E [FL110, land 1500 ft]"
            .formatted(details);
    EnteredSortie sortie =
        Objects.requireNonNull(entered(declare("RLF1", text, 0, false)).sortie());
    assertThat(List.of(sortie.climbFeetPerMinute(), sortie.descentFeetPerMinute()))
        .containsExactly(climb, descent);
    assertThat(sortie.readBack().toString().contains("Few aircraft")).isEqualTo(hasRemark);
  }
}
