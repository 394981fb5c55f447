package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightCheck;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.FlightObstacle;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a flight that crosses a block is told, and the reminders to tell its pilot. */
@GateTest
class GuidanceTest {
  private static final String ROUTE = "47.0 N 8.0 E to 47.0 N 10.0 E";

  @TempDir Path folder;

  private static NoticeRequest.Declare route(String label, String level, Instant start) {
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(
            new NoticeRequest.Route(
                List.of(ROUTE), level, null, null, start.toString(), null, "300 kt"))
        .build();
  }

  private static Instant inMinutes(TwoNodes line, int minutes) {
    return line.clock.instant().truncatedTo(ChronoUnit.MINUTES).plus(minutes, ChronoUnit.MINUTES);
  }

  private static List<String> pilotTitles(LineApi api) {
    return api.todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(item -> item.kind() == ItemKind.PILOT_INSTRUCTION)
        .map(item -> item.title().toString())
        .toList();
  }

  @Test
  void routeThroughABlockIsToldWhatClearsItBeyondTheLimitsOfAMove() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture flights = new PlannerFixture(line);
      flights.declareFlight(
          line.south(), flights.blockNotice("LOW", PlannerFixture.EAST_POSITION, 100, 200, 0, 120));
      flights.declareFlight(
          line.south(),
          flights.blockNotice("HIGH", PlannerFixture.EAST_POSITION, 280, 410, 0, 120));
      Instant start = inMinutes(line, 30);

      FlightCheck check = line.north().flightChecks().checkFlight(route("NOR1", "FL150", start));

      assertThat(check.alternative()).isNull();
      assertThat(check.summary().toString())
          .contains("above FL210", "not yet checked against other flights");
      List<FlightObstacle.Choice> choices = check.preview().obstacles().getFirst().choices();
      // No level below the block clears the estimate of the Alps.
      assertThat(choices)
          .extracting(FlightObstacle.Choice::direction)
          .containsExactly("above", "after");
      Instant later = start.plusSeconds(choices.getLast().seconds());
      assertThat(line.north().flightChecks().checkFlight(route("NOR1", "FL210", start)).free())
          .isTrue();
      assertThat(line.north().flightChecks().checkFlight(route("NOR1", "FL150", later)).free())
          .isTrue();
      assertThat(
              line.north()
                  .flightChecks()
                  .checkFlight(route("NOR1", "FL150", later.minusSeconds(60)))
                  .free())
          .isFalse();

      String high = flights.declareFlight(line.north(), route("NOR2", "FL350", start));
      flights.awaitConflicts(1);
      assertThat(line.north().guidance().obstacles(high).getFirst().choices())
          .noneMatch(FlightObstacle.Choice::refused)
          .extracting(each -> each.words().toString())
          .startsWith("at or above FL430", "at or below FL270");

      assertSucceeded(
          line.north().submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "why")));
      assertThat(line.north().guidance().obstacles(high).getFirst().choices())
          .hasSize(3)
          .allMatch(FlightObstacle.Choice::refused);
    }
  }

  @Test
  void pilotMustBeToldOfAChangeUntilItIsConfirmed() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture flights = new PlannerFixture(line);
      String soon = flights.declareFlight(line.north(), route("NOR2", "FL300", inMinutes(line, 8)));
      String later =
          flights.declareFlight(line.north(), route("NOR3", "FL300", inMinutes(line, 180)));

      assertSucceeded(line.north().submit(new NoticeRequest.Shift(later, 2_000L, null, null)));
      assertSucceeded(line.north().submit(new NoticeRequest.Shift(soon, 2_000L, null, null)));
      line.waitUntil(
          () -> pilotTitles(line.north()).equals(List.of("Tell NOR2: fly at FL320")),
          "the reminder");
      String outdated = line.north().guidance().pilotInstructions().getFirst().id();

      // Only an aircraft that is in the air is told to climb or descend.
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(later, NoticeStatus.ACTIVATED)));
      assertSucceeded(line.north().submit(new NoticeRequest.Shift(later, -2_000L, null, null)));
      assertThat(line.north().guidance().pilotInstructions().getFirst().phrase())
          .hasToString("NOR3, descend to flight level 300");
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(later, NoticeStatus.ENDED)));

      // The pilot may have been told of the new level, so its reversal is an instruction too.
      assertSucceeded(line.north().submit(new NoticeRequest.Shift(soon, -2_000L, 300L, null)));
      assertThat(
              line.north().submit(new NoticeRequest.ConfirmInstructions(List.of(outdated))).done())
          .isFalse();
      line.stop(TwoNodes.NORTH);
      line.start(TwoNodes.NORTH);
      line.waitUntil(
          () ->
              pilotTitles(line.north())
                  .toString()
                  .startsWith("[Tell NOR2: fly at FL300, start at "),
          "the reminder after a restart");

      String id = line.north().guidance().pilotInstructions().getFirst().id();
      assertSucceeded(line.north().submit(new NoticeRequest.ConfirmInstructions(List.of(id))));
      assertThat(line.north().guidance().pilotInstructions()).isEmpty();
    }
  }

  @Test
  void movesOfAPlanShareOneItem() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture flights = new PlannerFixture(line);
      for (LineApi party : List.of(line.south(), line.north())) {
        flights.declareFlight(
            party, flights.blockNotice("W", PlannerFixture.WEST_POSITION, 300, 310, 10, 90));
        flights.declareFlight(
            party, flights.blockNotice("E", PlannerFixture.EAST_POSITION, 300, 310, 10, 90));
      }
      flights.awaitConflicts(2);

      flights.applyPlan(line.north(), flights.createPlan(line.north(), false));

      line.waitUntil(
          () -> pilotTitles(line.north()).equals(List.of("Tell 2 pilots of the plan’s moves")),
          "one item");
    }
  }
}
