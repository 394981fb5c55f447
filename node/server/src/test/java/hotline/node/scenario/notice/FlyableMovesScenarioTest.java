package hotline.node.scenario.notice;

import static hotline.node.scenario.PlannerFixture.EAST_POSITION;
import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import hotline.api.RefusedException;
import hotline.api.query.ImportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews.FlightLock;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.api.view.PlanViews.RemainingReason;
import hotline.node.config.TerrainConfig;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.DtedWriter;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node proposes only moves that can be flown. The terrain is a plateau at 2,000 m, and
 * is only estimated beyond it.
 */
@GateTest
class FlyableMovesScenarioTest {
  private static final String PLATEAU = "46.5 N 7.5 E";

  private TwoNodes line;
  private PlannerFixture planner;
  private int flightCount;

  @BeforeEach
  void startLine(@TempDir Path folder) throws IOException {
    DtedWriter.write(folder.resolve("dted"), 46, 7, (_, _) -> 2_000);
    line = new TwoNodes(folder);
    line.terrainConfig = new TerrainConfig(folder.resolve("dted"), 100);
    line.start().agreeOnTerms();
    planner = new PlannerFixture(line);
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  private NoticeRequest.Declare area(String centre, String floor, String ceiling, int hour) {
    var volume =
        new NoticeRequest.Volume(
            List.of(centre), "3 NM", floor, ceiling, "+" + 60 * hour, "for 30 min", null);
    return NoticeRequest.Declare.builder("transit")
        .label("F" + flightCount++)
        .volumes(List.of(volume))
        .build();
  }

  /** Declares North's flight and then South's, and returns the change of level offered to South. */
  private Optional<Long> offeredFeet(NoticeRequest.Declare north, NoticeRequest.Declare south) {
    planner.declareFlight(line.north(), north);
    var check = line.south().flightChecks().checkFlight(south);
    assertThat(check.free()).isFalse();
    Optional<Long> offered =
        line.south()
            .planner()
            .findShift(planner.declareFlight(line.south(), south))
            .map(NoticeRequest.Shift::verticalFeet);
    assertThat(Optional.ofNullable(check.alternative()).map(each -> each.verticalFeet()))
        .isEqualTo(offered);
    return offered;
  }

  @Test
  void floorOnTheGroundStaysThereUnlessAnOfficerShiftsIt() {
    assertThat(
            offeredFeet(
                area(PLATEAU, "GND", "400 ft AGL", 1), area(PLATEAU, "GND", "500 ft AGL", 1)))
        .isEmpty();
    planner.awaitConflicts(1);
    Plan plan = planner.createPlan(line.south(), true);
    assertThat(plan.moves()).isEmpty();
    assertThat(plan.remaining().getFirst().why()).contains("off the ground");
    assertSucceeded(
        line.south()
            .submit(
                new NoticeRequest.Shift(
                    plan.remaining().getFirst().ownEntity(), 2_000L, null, null, null, true)));

    // The ground as an exact height, which is how the page for amendments enters it.
    assertThat(
            offeredFeet(
                area(PLATEAU, "GND", "400 ft AGL", 2),
                area(PLATEAU, "2010 m W84", "2200 m W84", 2)))
        .isEmpty();
    assertThat(
            offeredFeet(
                area(PLATEAU, "GND", "400 ft AGL", 3),
                area(PLATEAU, "900 ft AGL", "1200 ft AGL", 3)))
        .contains(1_000L);
  }

  @Test
  void flightDescendsOnlyInFlightLevelsAndWellAboveTheTerrain() {
    assertThat(offeredFeet(area(PLATEAU, "FL085", "FL200", 1), area(PLATEAU, "FL080", "FL090", 1)))
        .isEmpty();
    assertThat(offeredFeet(area(PLATEAU, "FL150", "FL200", 2), area(PLATEAU, "FL140", "FL150", 2)))
        .contains(-1_000L);
    assertThat(
            offeredFeet(
                area(WEST_POSITION, "FL150", "FL200", 3), area(WEST_POSITION, "FL140", "FL150", 3)))
        .as("over the Jura")
        .contains(-1_000L);
    assertThat(
            offeredFeet(
                area(EAST_POSITION, "FL150", "FL200", 3), area(EAST_POSITION, "FL140", "FL150", 3)))
        .as("over the Alps")
        .isEmpty();
    assertThat(
            offeredFeet(
                area(PLATEAU, "FL300", "FL400", 4), area(PLATEAU, "28000 ft AMSL", "FL300", 4)))
        .isEmpty();
  }

  private NoticeRequest.Declare reviewNotam() {
    var format = DateTimeFormatter.ofPattern("yyMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);
    String notam =
        """
        A0101/30 NOTAMN
        Q) XXXX/QWMLW/IV/BO/W/100/200/4700N00600E005
        A) XXXX B) %s C) %s
        E) GUN FIRING WI 5NM RADIUS OF 470000N 0060000E
        F) FL100 G) FL200
        """
            .formatted(
                format.format(line.clock.instant().plus(Duration.ofHours(1))),
                format.format(line.clock.instant().plus(Duration.ofHours(2))));
    ImportApi imports = line.south().imports();
    String file = imports.importFile(notam.getBytes(StandardCharsets.UTF_8)).file();
    return requireNonNull(
        imports
            .reviewImport(new ImportApi.ImportQuery(file, null, null, null))
            .items()
            .getFirst()
            .declare());
  }

  private void restartSouth(String... sqlWhileStopped) throws Exception {
    int notices = line.south().notices().notices(false).size();
    line.awaitAllEntriesConfirmedAtSouth();
    line.stop(SOUTH);
    if (sqlWhileStopped.length > 0) {
      SqliteDamage.deleteRecoveryCopy(line.dataFolder(SOUTH).resolve("private.db"));
    }
    try (var connection =
            DriverManager.getConnection(
                "jdbc:sqlite:" + line.dataFolder(SOUTH).resolve("private.db"));
        var statement = connection.createStatement()) {
      for (String sql : sqlWhileStopped) {
        statement.execute(sql);
      }
    }
    line.start(SOUTH);
    line.waitUntil(
        () -> line.south().notices().notices(false).size() == notices, "south has restarted");
  }

  @Test
  void reservationIsNotMovedUntilAnOfficerUnlocksIt() throws Exception {
    planner.declareFlight(line.north(), planner.blockNotice("N", WEST_POSITION, 90, 100, 30, 150));
    String guns = planner.declareFlight(line.south(), reviewNotam());
    restartSouth();
    planner.awaitConflicts(1);
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> line.south().planner().findShift(guns))
        .withMessageContaining("NOTAM");
    Plan plan = planner.createPlan(line.south(), false);
    assertThat(plan.moves()).isEmpty();
    assertThat(plan.remaining().getFirst().reason()).isEqualTo(RemainingReason.LOCKED);
    assertThat(line.south().planner().locks())
        .extracting(FlightLock::entity, FlightLock::level, FlightLock::time)
        .containsExactly(tuple(guns, true, true));

    assertSucceeded(line.south().submit(new NoticeRequest.Shift(guns, null, 60L, null)));
    line.waitUntil(
        () -> line.findNotice(line.south(), guns).version() == 2, "the shift is recorded");
    assertThat(line.south().planner().locks()).hasSize(1);
    assertSucceeded(line.south().submit(new PlanRequest.Lock(guns, false, null)));
    assertThat(line.south().planner().findShift(guns).orElseThrow().verticalFeet())
        .isEqualTo(1_000L);
  }

  @Test
  void areaThatWasReviewedBeforeARestartIsDeclaredWithItsLocks() throws Exception {
    NoticeRequest.Declare reviewed = reviewNotam();
    restartSouth();
    String guns = planner.declareFlight(line.south(), reviewed);
    assertThat(line.south().planner().locks())
        .extracting(FlightLock::entity, FlightLock::level, FlightLock::time)
        .containsExactly(tuple(guns, true, true));
  }

  private NoticeRequest.Declare route(String label, String level, String start) {
    var route =
        new NoticeRequest.Route(
            List.of(WEST_POSITION, EAST_POSITION), level, null, null, start, null, "300 kt");
    return NoticeRequest.Declare.builder("transit").label(label).route(route).build();
  }

  @Test
  void blockFromBeforeTheUpgradeMayBeAReservationButARouteIsNot() throws Exception {
    String block = planner.declareFlight(line.south(), area(PLATEAU, "FL200", "FL210", 1));
    planner.declareFlight(line.south(), route("ROUTE", "FL300", "+60"));
    assertThat(line.south().planner().locks()).isEmpty();
    restartSouth("DROP TABLE flight_source");
    assertThat(line.south().planner().locks())
        .extracting(FlightLock::entity)
        .containsExactly(block);
    assertSucceeded(line.south().submit(new PlanRequest.Lock(block, false, false)));
    assertThat(line.south().planner().locks()).isEmpty();
  }

  @Test
  void airborneFlightAvoidsOtherLevelsAndKeepsItsOwnProtectedUntilItCanHaveArrived() {
    String start = line.clock.instant().minusSeconds(60).toString();
    planner.declareFlight(line.north(), route("ABOVE", "FL320", start));
    planner.declareFlight(
        line.north(), planner.blockNotice("AHEAD", EAST_POSITION, 309, 311, 15, 40));
    String flight = planner.declareFlight(line.south(), route("AIRBORNE", "FL310", start));
    assertSucceeded(
        line.south().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED)));
    line.waitUntil(
        () -> line.findNotice(line.south(), flight).state() == NoticeStatus.ACTIVATED,
        "the flight is activated");
    planner.awaitConflicts(1);
    assertThat(
            line.south()
                .submit(new NoticeRequest.Shift(flight, 2_000L, null, null, null, true))
                .code())
        .isEqualTo("move-conflicts");

    Plan plan = planner.applyPlan(line.south(), planner.createPlan(line.south(), false));
    assertThat(plan.moves()).extracting(PlannedMove::verticalFeet).containsExactly(-2_000L);
    planner.awaitConflicts(0);
    for (int level : List.of(310, 300)) {
      assertThat(
              northConflictsWith(
                  planner.blockNotice("SOON", WEST_POSITION, level, level + 1, 0, 4)))
          .contains(flight);
    }
    assertThat(northConflictsWith(planner.blockNotice("LATER", "47.0 N 7.5 E", 300, 310, 9, 30)))
        .isEmpty();
  }

  private List<String> northConflictsWith(NoticeRequest.Declare draft) {
    return line.north().flightChecks().checkFlight(draft).preview().conflicts().stream()
        .map(FlightViews.Conflict::otherEntity)
        .toList();
  }
}
