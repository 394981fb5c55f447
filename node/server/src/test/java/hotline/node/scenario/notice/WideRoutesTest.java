package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.flight.Tolerances;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the conflicts and moves of routes that have the default tolerances, on two nodes. */
@GateTest
class WideRoutesTest {
  private static final String WEST = "35 N 30 E";
  private static final String EAST = "35 N 32 E";
  private static final Instant START =
      TwoNodes.START.plus(2, ChronoUnit.HOURS).truncatedTo(ChronoUnit.MINUTES);

  @TempDir Path folder;
  private TwoNodes line;
  private PlannerFixture flights;

  @BeforeEach
  void startLine() throws IOException {
    line = new TwoNodes(folder);
    line.tolerances = Tolerances.DEFAULT;
    flights = new PlannerFixture(line.start().agreeOnTerms());
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private static NoticeRequest.Declare route(String from, String to, String level, int minutes) {
    String end = START.plus(minutes, ChronoUnit.MINUTES).toString();
    return NoticeRequest.Declare.builder("transit")
        .label(level.replace(" ", ""))
        .route(
            new NoticeRequest.Route(
                List.of(from, to), level, null, null, START.toString(), end, null))
        .build();
  }

  @Test
  void bothPartiesSeeWhereAndWhenTheFlightsMeetAlsoAfterARestart() throws IOException {
    flights.declareFlight(line.south(), route(WEST, EAST, "FL200", 20));
    flights.declareFlight(line.north(), route(EAST, WEST, "FL210", 20));
    flights.declareFlight(line.north(), route(EAST, WEST, "FL200", 20));
    flights.awaitConflicts(1);
    line.stop(TwoNodes.NORTH);
    line.start(TwoNodes.NORTH);
    flights.awaitConflicts(1);

    for (var party : List.of(line.north(), line.south())) {
      FlightViews.Conflict conflict = party.conflicts().conflicts(false).getFirst();
      assertThat(conflict.closestAt())
          .isCloseTo(START.plus(10, ChronoUnit.MINUTES), within(30, ChronoUnit.SECONDS));
      assertThat(Objects.requireNonNull(conflict.place()).lngNanodegrees() / 1e9)
          .isCloseTo(31, within(0.04));
    }
  }

  @Test
  void altitudeWithAToleranceMovesToACruisingAltitude() {
    var block =
        new NoticeRequest.Volume(
            List.of("35 N 31 E"),
            "8 NM",
            "3000 ft AMSL",
            "5200 ft AMSL",
            START.minus(30, ChronoUnit.MINUTES).toString(),
            START.plus(2, ChronoUnit.HOURS).toString(),
            null);
    assertSucceeded(
        line.south()
            .submit(NoticeRequest.Declare.builder("transit").volumes(List.of(block)).build()));
    line.awaitAllEntriesConfirmedAtSouth();

    assertThat(
            List.of(route(WEST, EAST, "7000 ft AMSL", 50), route(EAST, WEST, "7000 ft AMSL", 50)))
        .extracting(each ->
            Objects.requireNonNull(line.north().flightChecks().checkFlight(each).alternative())
                .verticalFeet())
        .containsExactly(2_000L, 1_000L);
  }
}
