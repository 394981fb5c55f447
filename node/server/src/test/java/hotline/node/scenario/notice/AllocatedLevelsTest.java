package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.FlightCheck;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.Certainty;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightViews;
import hotline.api.view.LevelFinding;
import hotline.api.view.PartyState;
import hotline.api.view.PlanViews;
import hotline.api.view.Views;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests planning on two real nodes, where North has FL300-310 and FL360-370, and South has
 * FL200-280 and FL330-340. The tests share the line, and each has its own hour.
 */
@GateTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AllocatedLevelsTest {
  private final Instant start =
      TwoNodes.START.plus(2, ChronoUnit.HOURS).truncatedTo(ChronoUnit.HOURS);
  private TwoNodes line;

  @BeforeAll
  void startLine(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start();
    Terms plain = line.defaultTerms();
    Zone west = plain.zones().getFirst();
    List<LevelBand> north = List.of(new LevelBand(300, 310), new LevelBand(360, 370));
    List<LevelBand> south = List.of(new LevelBand(200, 280), new LevelBand(330, 340));
    List<Zone> zones =
        LevelAllocation.add(plain.zones(), "north", north, west.cells(), west.outline());
    zones = LevelAllocation.add(zones, "south", south, west.cells(), west.outline());
    line.agreeOnTerms(plain.toDraft().set(Zone.CLAUSE, zones).build());
  }

  @AfterAll
  void stopLine() throws IOException {
    line.close();
  }

  private String at(int hour, int minute) {
    return start.plus(120L * hour + minute, ChronoUnit.MINUTES).toString();
  }

  private NoticeRequest.Declare eastbound(String label, String level, int hour) {
    List<String> points = List.of("47.0 N 7.6 E", "47.0 N 8.4 E");
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(new NoticeRequest.Route(points, level, null, null, at(hour, 0), at(hour, 10), null))
        .build();
  }

  private NoticeRequest.Declare block(String label, String floor, String ceiling, int hour) {
    var volume =
        new NoticeRequest.Volume(
            List.of("47.0 N 8.0 E"), "4 NM", floor, ceiling, at(hour, -25), at(hour, 35), null);
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(volume)).build();
  }

  /** Declares a flight, and returns its id once both parties list it. */
  private String declare(LineApi party, NoticeRequest.Declare flight) {
    assertSucceeded(party.submit(flight));
    return awaitFlight(party, flight.label());
  }

  private String awaitFlight(LineApi party, String label) {
    line.waitUntil(
        () -> party.notices().notices(false).stream().anyMatch(each -> label.equals(each.label())),
        "the flight is recorded");
    String id =
        party.notices().notices(false).stream()
            .filter(each -> label.equals(each.label()))
            .findFirst()
            .orElseThrow()
            .entity();
    line.waitUntil(
        () ->
            line.north().notices().notice(id).isPresent()
                && line.south().notices().notice(id).isPresent(),
        "both parties list the flight");
    return id;
  }

  private FlightCheck check(NoticeRequest.Declare flight) {
    return line.north().flightChecks().checkFlight(flight);
  }

  private void awaitExactConflict(LineApi party, String flight) {
    line.waitUntil(
        () ->
            party.conflicts().conflicts(false).stream()
                .anyMatch(
                    each -> each.ownEntity().equals(flight) && each.certainty() == Certainty.EXACT),
        "the conflict is known exactly");
  }

  @Test
  void readyOffersTheNearestOwnLevelToAFlightThatHasNoConflict() {
    Instant soon = TwoNodes.START.plus(10, ChronoUnit.MINUTES);
    List<String> points = List.of("47.0 N 7.6 E", "47.0 N 8.4 E");
    String end = soon.plus(10, ChronoUnit.MINUTES).toString();
    var route = new NoticeRequest.Route(points, "FL330", null, null, soon.toString(), end, null);
    String flight =
        declare(
            line.north(),
            NoticeRequest.Declare.builder("transit").label("R1").route(route).build());

    Reply answer = line.north().submit(new NoticeRequest.Ready(flight));
    assertThat(answer.sentence().toString())
        .startsWith("No known conflict")
        .contains("FL330 is in the levels of South");
    assertThat(line.north().departures().takeOff(flight).orElseThrow().answer().options())
        .extracting(each -> each.words().toString())
        .containsExactly("Take off now", "Now at FL310");
    assertSucceeded(
        line.north().submit(new NoticeRequest.AcceptTakeOff(flight, TakeOffChoice.LEVEL, null)));

    assertThat(line.north().notices().enteredFlight(flight, 2).orElseThrow().levels())
        .containsExactly("FL310");
  }

  @Test
  void checkOffersTheNearestOwnLevelOnlyIfItIsFreeAndWithinTheLimits() {
    FlightCheck free = check(eastbound("A1", "FL330", 0));
    assertThat(free.free()).isTrue();
    assertThat(free.alternative()).isNull();
    assertThat(free.preview().levels().words().toString())
        .isEqualTo("FL330 is in the levels of South. Our nearest eastbound level is FL310.");
    assertThat(free.ownLevel().notice().route().level()).isEqualTo("FL310");
    assertThat(check(free.ownLevel().notice()).preview().levels()).isNull();

    FlightCheck far = check(eastbound("A1", "FL250", 0));
    assertThat(far.ownLevel()).isNull();
    assertThat(far.preview().levels().choice().verticalFeet()).isEqualTo(6_000);
    assertThat(far.preview().levels().withinLimits()).isFalse();

    declare(line.north(), eastbound("A2", "FL310", 0));
    assertThat(check(eastbound("A1", "FL330", 0)).ownLevel())
        .as("our own flight is there")
        .isNull();
    assertThat(check(block("A3", "9000 m W84", "9500 m W84", 0)).preview().levels().result())
        .isEqualTo(LevelFinding.Result.NOT_KNOWN);
  }

  @Test
  void broadFlightIsDeclaredWithAWarningAndMovesAsItsBlocks() {
    Reply reply = line.north().submit(eastbound("B1", "FL330", 1).toBuilder().broad(true).build());
    assertThat(assertSucceeded(reply).sentence().toString()).contains("in the levels of South");
    String id = awaitFlight(line.north(), "B1");
    FlightViews.Volume before = line.findNotice(line.north(), id).volumes().getFirst();
    assertThat(line.north().guidance().levels(id))
        .singleElement()
        .matches(LevelFinding::withinLimits);

    assertSucceeded(line.north().submit(line.north().planner().findShift(id).orElseThrow()));
    line.waitUntil(() -> line.findNotice(line.north(), id).version() == 2, "the flight has moved");
    FlightViews.Volume after = line.findNotice(line.north(), id).volumes().getFirst();
    assertThat(after).usingRecursiveComparison().ignoringFields("band").isEqualTo(before);
    assertThat(after.band().floor()).isEqualTo(before.band().floor() - 2_000);
    assertThat(after.band().ceiling()).isEqualTo(before.band().ceiling() - 2_000);
    assertThat(line.north().guidance().levels(id)).isEmpty();
  }

  @Test
  void allocationNeitherClearsAPairNorSuppressesAnEnquiry() {
    String theirs = declare(line.south(), eastbound("C1", "FL330", 2));
    assertThat(line.findNotice(line.north(), theirs).volumes()).isEmpty();
    assertThat(check(eastbound("C2", "FL310", 2)).free()).isTrue();
    assertThat(line.findNotice(line.north(), theirs).volumes())
        .as("each flight is at its own level, and the check has asked all the same")
        .isNotEmpty();

    // Each party keeps its levels, but South's block reaches to within the minimum of FL310.
    declare(line.south(), block("C3", "FL315", "FL340", 2));
    assertThat(check(eastbound("C2", "FL310", 2)).free()).isFalse();
    String ours = declare(line.north(), eastbound("C2", "FL310", 2));
    awaitExactConflict(line.north(), ours);
    assertThat(line.north().guidance().levels(ours)).isEmpty();
  }

  @Test
  void otherPartysFlightIsMarkedOnlyOnceItsPathHasBeenDisclosed() {
    String theirs = declare(line.south(), eastbound("D1", "FL310", 3));
    assertThat(line.north().guidance().levels(theirs)).isEmpty();
    assertThat(line.findNotice(line.north(), theirs).volumes()).as("nothing was asked").isEmpty();
    awaitExactConflict(line.north(), declare(line.north(), eastbound("D2", "FL310", 3)));
    assertThat(line.north().guidance().levels(theirs).getFirst().words().toString())
        .contains("FL310, in our levels");
  }

  @Test
  void moveIntoAnotherPartysLevelsIsOfferedOnlyToAnOfficer() {
    declare(line.south(), block("E1", "FL285", "FL320", 4));
    FlightCheck draft = check(eastbound("E2", "FL310", 4));
    assertThat(draft.alternative()).isNull();
    assertThat(draft.summary().toString()).contains("in the levels of South: 2000 ft up");

    String id = declare(line.north(), eastbound("E2", "FL310", 4));
    awaitExactConflict(line.north(), id);
    assertSucceeded(line.north().submit(new PlanRequest.Resolve(false)));
    line.waitUntil(
        () -> !line.north().planner().plan().orElseThrow().state().inProgress(),
        "the plan is ready");
    PlanViews.Plan plan = line.north().planner().plan().orElseThrow();
    assertThat(plan.moves()).noneMatch(each -> each.entity().equals(id));
    assertThat(plan.remaining())
        .anyMatch(
            each -> each.ownEntity().equals(id) && each.why().key().equals("plan.why.allocated"));
    assertThat(line.north().planner().findShift(id)).isEmpty();

    FlightMoves found = line.north().planner().findMoves(id);
    assertThat(found.moves()).containsExactly(new FlightMoves.SuggestedMove(2_000, 0));
    assertThat(Objects.toString(found.caution())).contains("into the levels of South");
    assertSucceeded(line.north().submit(new NoticeRequest.Shift(id, 2_000L, null, null, 1, true)));
  }

  @Test
  void conditionThatFailsOnlyByItsMarginsSaysSo() {
    // The rule is for another category than that of the other tests, so it restricts no move.
    var rule = new Views.Condition.Rule("training", null, null, "FL300", "FL310");
    var condition = new Views.Condition("", List.of(rule));
    assertSucceeded(
        line.south().submit(new StatusRequest.State(PartyState.IN_FORCE, null, condition, "low")));
    NoticeRequest.Declare flight =
        NoticeRequest.Declare.builder("training")
            .label("F1")
            .route(eastbound("F1", "FL310", 5).route())
            .build();
    String id = declare(line.north(), flight);
    for (FlightViews.Notice own :
        List.of(
            line.findNotice(line.north(), id),
            line.north().noticePreviews().preview(flight).seen())) {
      assertThat(own.covered().getFirst().covered()).isFalse();
      assertThat(own.covered().getFirst().why().key()).isEqualTo("condition.margins");
    }
    assertThat(line.findNotice(line.south(), id).covered().getFirst().why().key())
        .isEqualTo("condition.margins.maybe");
    assertThat(line.south().fieldReader().describeExactBand("FL300", "FL310").toString())
        .contains("routes at FL305.", "enter FL290–FL320");
  }
}
