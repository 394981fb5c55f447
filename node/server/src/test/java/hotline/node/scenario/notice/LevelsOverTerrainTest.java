package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.FlightCheck;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.api.view.LevelFinding;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.node.config.TerrainConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.DtedWriter;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the advice of two real nodes over a ridge of 11,155 ft at 8 degrees east. North has
 * FL080-090 and FL180-190, and South has FL060-070 and FL110-130.
 */
@GateTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LevelsOverTerrainTest {
  private final Instant now = TwoNodes.START.truncatedTo(ChronoUnit.MINUTES);
  private TwoNodes line;

  @BeforeAll
  void startLine(@TempDir Path folder) throws IOException {
    Path tiles = folder.resolve("dted");
    for (int south = 46; south <= 47; south++) {
      DtedWriter.write(tiles, south, 7, (_, _) -> 500);
      DtedWriter.write(tiles, south, 8, (column, _) -> Math.max(500, 3_400 - 300 * column));
    }
    line = new TwoNodes(folder);
    line.terrainConfig = new TerrainConfig(tiles, 100);
    Terms plain = line.start().defaultTerms();
    Zone west = plain.zones().getFirst();
    List<LevelBand> north = List.of(new LevelBand(80, 90), new LevelBand(180, 190));
    List<LevelBand> south = List.of(new LevelBand(60, 70), new LevelBand(110, 130));
    List<Zone> zones =
        LevelAllocation.add(plain.zones(), "north", north, west.cells(), west.outline());
    zones = LevelAllocation.add(zones, "south", south, west.cells(), west.outline());
    line.agreeOnTerms(plain.toDraft().set(Zone.CLAUSE, zones).build());
  }

  @AfterAll
  void stopLine() throws IOException {
    line.close();
  }

  private NoticeRequest.Declare eastbound(String label, String level, int minute) {
    List<String> points = List.of("47.0 N 7.6 E", "47.0 N 8.4 E");
    String start = now.plus(minute, ChronoUnit.MINUTES).toString();
    String end = now.plus(minute + 10L, ChronoUnit.MINUTES).toString();
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(new NoticeRequest.Route(points, level, null, null, start, end, null))
        .build();
  }

  private FlightCheck check(NoticeRequest.Declare flight) {
    return line.north().flightChecks().checkFlight(flight);
  }

  private String awaitFlight(LineApi party, String label) {
    line.waitUntil(
        () -> party.notices().notices(false).stream().anyMatch(each -> label.equals(each.label())),
        "the flight is recorded");
    return party.notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .map(FlightViews.Notice::entity)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void checkNamesTheRidgeWithoutCallingTheFlightClearOrChangingFree() {
    FlightCheck low = check(eastbound("A1", "FL090", 120));
    assertThat(low.free()).isTrue();
    assertThat(low.summary().toString())
        .startsWith("Caution: FL090 does not clear the known terrain")
        .contains("11155 ft AMSL")
        .doesNotContain("is clear");
    assertThat(low.preview().describeLevelsForImport())
        .singleElement()
        .asString()
        .contains("11155");
    assertThat(check(eastbound("A1", "9000 ft AMSL", 120)).summary().toString()).contains("11155");
    assertThat(check(eastbound("A1", "500 ft AGL", 120)).preview().terrain()).isNull();
    assertThat(check(eastbound("A1", "FL190", 120)).summary().key()).isEqualTo("notice.check.free");
  }

  @Test
  void neitherADescentNorAClimbToAnOwnLevelEndsBelowTheRidge() {
    for (String level : List.of("FL070", "FL130")) {
      FlightCheck check = check(eastbound("B1", level, 120));
      LevelFinding finding = check.preview().levels();
      assertThat(finding.words().toString()).endsWith("Our nearest eastbound level is FL190.");
      assertThat(finding.choice().words().toString()).contains("FL190");
      assertThat(check.ownLevel()).isNull();
    }
  }

  @Test
  void declarationReadyAndTheBoardNameTheRidgeAndOfferNoLevelBelowIt() {
    Reply declared = assertSucceeded(line.north().submit(eastbound("C1", "FL070", 10)));
    assertThat(declared.sentence().toString()).contains("11155", "FL190").doesNotContain("FL090");
    String id = awaitFlight(line.north(), "C1");

    assertThat(line.north().submit(new NoticeRequest.Ready(id)).sentence().toString())
        .contains("11155", "FL190")
        .doesNotContain("FL090");
    assertThat(line.north().departures().takeOff(id).orElseThrow().answer().options())
        .extracting(each -> each.words().toString())
        .containsExactly("Take off now");
    assertThat(line.north().planner().findMoves(id).moves()).noneMatch(each -> each.feet() != 0);
    assertThat(line.north().outlooks().outlook(id, new SuggestedMove(0, 0)).orElseThrow().levels())
        .isNotEmpty()
        .allMatch(each -> each.move().feet() == 0);
  }
}
