package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.FlightCheck;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightObstacle;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests keep-outs as obstacles for the check, for declarations and for the planner. */
@GateTest
class KeepOutObstacleTest {
  private static final String CENTRE = PlannerFixture.EAST_POSITION;
  private static final int FLIGHT_COUNT = 4;

  @TempDir Path folder;

  /** The levels and times of a flight or keep-out. All those of one flight have the same centre. */
  private record Box(long floorFt, long ceilingFt, Instant start, Instant end) {
    Box movedBy(long feet, long seconds) {
      return new Box(
          floorFt + feet, ceilingFt + feet, start.plusSeconds(seconds), end.plusSeconds(seconds));
    }

    /** Compares two boxes under the vertical minimum of 1,000 ft, without any code of the node. */
    boolean meets(Box other) {
      return floorFt < other.ceilingFt + 1_000
          && other.floorFt < ceilingFt + 1_000
          && start.isBefore(other.end)
          && other.start.isBefore(end);
    }
  }

  private static String sendKeepOut(TwoNodes line, LineApi sender, String centre, Box box) {
    var volume =
        new KeepOutRequest.KeepOutVolume(
            List.of(centre),
            "5 NM",
            box.floorFt() + " ft STD",
            box.ceilingFt() + " ft STD",
            box.start().toString(),
            box.end().toString(),
            null);
    String id =
        String.valueOf(
            assertSucceeded(sender.submit(new KeepOutRequest.SendKeepOut(volume, null))).id());
    line.waitUntil(
        () ->
            line.north().keepOuts().keepOutsInEffect().stream()
                .anyMatch(each -> each.id().equals(id)),
        "North has the keep-out");
    return id;
  }

  private static Box boxOf(TwoNodes line, String entity) {
    FlightViews.Volume volume = line.findNotice(line.north(), entity).volumes().getFirst();
    return new Box(volume.band().floor(), volume.band().ceiling(), volume.start(), volume.end());
  }

  private static Box nextHours(TwoNodes line, long floorFt, long ceilingFt) {
    Instant now = line.clock.instant().truncatedTo(ChronoUnit.MINUTES);
    return new Box(floorFt, ceilingFt, now, now.plus(3, ChronoUnit.HOURS));
  }

  /** Each round places a keep-out exactly where the planner has just proposed to move a flight. */
  @Test
  void noProposedMoveBringsAClearFlightIntoAKeepOut() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture flights = new PlannerFixture(line);
      Map<String, String> centreByFlight = new HashMap<>();
      Map<String, List<Box>> keepOutsByFlight = new HashMap<>();
      for (int i = 0; i < FLIGHT_COUNT; i++) {
        String centre = "47.0 N " + (4 + 2 * i) + ".0 E";
        int floor = 250 + 20 * i;
        flights.declareFlight(
            line.south(), flights.blockNotice("S" + i, centre, floor, floor + 10, 60, 62 + i));
        String entity =
            flights.declareFlight(
                line.north(), flights.blockNotice("N" + i, centre, floor, floor + 10, 60, 62 + i));
        centreByFlight.put(entity, centre);
        keepOutsByFlight.put(entity, new ArrayList<>());
      }
      flights.awaitConflicts(FLIGHT_COUNT);

      int checkedMoves = 0;
      for (int round = 0; round < 5; round++) {
        PlanViews.Plan plan = flights.createPlan(line.north(), false);
        for (PlanViews.PlannedMove move : plan.moves()) {
          Box flight = boxOf(line, move.entity());
          Box moved = flight.movedBy(move.verticalFeet(), move.seconds());
          List<Box> keepOuts = Objects.requireNonNull(keepOutsByFlight.get(move.entity()));
          assertThat(keepOuts).noneMatch(moved::meets);
          for (FlightMoves.SuggestedMove each :
              line.north().planner().findMoves(move.entity()).moves()) {
            assertThat(keepOuts).noneMatch(flight.movedBy(each.feet(), each.seconds())::meets);
          }
          checkedMoves += keepOuts.isEmpty() ? 0 : 1;
          assertThat(moved.meets(flight)).isFalse();
          keepOuts.add(moved);
          LineApi sender = round % 2 == 0 ? line.south() : line.north();
          sendKeepOut(
              line, sender, Objects.requireNonNull(centreByFlight.get(move.entity())), moved);
        }
        if (round == 0) {
          Reply outdated = line.north().submit(new PlanRequest.Apply(plan.id(), null));
          assertThat(outdated.done()).isFalse();
          assertThat(outdated.sentence().toString()).contains("leads into a keep-out");
        }
      }
      assertThat(checkedMoves).isGreaterThanOrEqualTo(2 * FLIGHT_COUNT);
    }
  }

  @Test
  void keepOutWarnsButRefusesNothing() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture flights = new PlannerFixture(line);
      LineApi north = line.north();
      String keepOut = sendKeepOut(line, line.south(), CENTRE, nextHours(line, 0, 35_000));
      NoticeRequest.Declare flight = flights.blockNotice("NOR2", CENTRE, 250, 260, 10, 70);

      for (LineApi party : List.of(north, line.south())) {
        FlightCheck check = party.flightChecks().checkFlight(flight);
        assertThat(check.free()).isFalse();
        assertThat(check.summary().toString())
            .contains("keep-out", "above FL360")
            .doesNotContain("is clear");
      }
      Reply declared = assertSucceeded(line.south().submit(flight));
      assertThat(declared.sentence().toString()).containsPattern("crosses our keep-out \\d{4} \\(");
      line.waitUntil(
          () -> north.notices().notices(false).size() == 1, "North knows South's flight");
      String entity = flights.declareFlight(north, flight);
      flights.awaitConflicts(1);
      assertThat(north.planner().findMoves(entity).moves())
          .as("moves inside the keep-out")
          .isNotEmpty();

      line.waitUntil(
          () ->
              north.todo().readList(TodoApi.Patience.LONG).items().stream()
                  .anyMatch(item -> item.title().toString().equals("Tell NOR2 to keep out")),
          "the reminder");
      String instruction = north.guidance().pilotInstructions().getFirst().id();
      assertSucceeded(north.submit(new NoticeRequest.ConfirmInstructions(List.of(instruction))));
      assertThat(north.guidance().pilotInstructions()).isEmpty();

      assertThat(north.guidance().obstacles(entity)).anyMatch(FlightObstacle::keepOut);
      assertSucceeded(north.submit(new KeepOutRequest.CheckKeepOut(keepOut, false, "Ann")));
      assertThat(north.guidance().obstacles(entity)).noneMatch(FlightObstacle::keepOut);
    }
  }

  @Test
  void airborneFlightDoesNotClimbIntoAKeepOut() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture flights = new PlannerFixture(line);
      LineApi north = line.north();
      String entity =
          flights.declareFlight(north, flights.blockNotice("NOR2", CENTRE, 300, 301, 0, 60));
      assertSucceeded(north.submit(new NoticeRequest.ChangeState(entity, NoticeStatus.ACTIVATED)));
      flights.declareFlight(line.south(), flights.blockNotice("SOU1", CENTRE, 200, 305, 40, 60));
      flights.awaitConflicts(1);
      assertThat(north.planner().findMoves(entity).moves()).isNotEmpty();

      // This keep-out ends before the conflict, but the climb would take place during it.
      Instant now = line.clock.instant();
      Box above = new Box(31_100, 31_200, now, now.plusSeconds(600));
      String keepOut = sendKeepOut(line, line.south(), CENTRE, above);
      FlightMoves none = north.planner().findMoves(entity);
      assertThat(none.moves()).isEmpty();
      assertThat(String.valueOf(none.problem())).contains("switch off the check of that keep-out");

      // The sender cannot close the sky, because the officer can set the keep-out aside.
      assertSucceeded(north.submit(new KeepOutRequest.CheckKeepOut(keepOut, false, "Ann")));
      assertThat(north.planner().findMoves(entity).moves()).isNotEmpty();
    }
  }
}
