package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.api.query.ImportApi;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.line.terms.SeparationTerms;
import hotline.node.config.TerrainConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.DtedWriter;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the worked example of the manual's page on heights. The western half of the terrain is a
 * plain at 500 m. The eastern half rises by 10 m from post to post, to 1,100 m.
 */
@GateTest
class HeightsAboveGroundTest {
  private static final String PLAIN = "46.5 N 7.25 E";
  private static final String HILLS = "46.5 N 7.75 E";

  private static TwoNodes line;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws IOException {
    Path tiles = folder.resolve("dted");
    DtedWriter.write(tiles, 46, 7, (column, _) -> 500 + 10 * Math.max(0, column - 60));
    line = new TwoNodes(folder);
    line.terrainConfig = new TerrainConfig(tiles, 100);
    var minima = new SeparationTerms(9_260_000, 500, 926_000, 500, 30_000_000, 3_000);
    line.start()
        .agreeOnTerms(line.defaultTerms().toDraft().set(SeparationTerms.CLAUSE, minima).build());
  }

  @AfterAll
  static void closeLine() throws IOException {
    line.close();
  }

  private static NoticeRequest.Declare area(String centre, String floor, String ceiling, int hour) {
    var volume =
        new NoticeRequest.Volume(
            List.of(centre), "3 NM", floor, ceiling, "+" + 60 * hour, "for 20 min", null);
    return NoticeRequest.Declare.builder("transit").volumes(List.of(volume)).build();
  }

  private static FlightViews.Notice declare(LineApi api, NoticeRequest.Declare request) {
    List<String> before =
        api.notices().notices(false).stream().map(FlightViews.Notice::entity).toList();
    assertSucceeded(api.submit(request));
    line.waitUntil(
        () -> api.notices().notices(false).size() > before.size(), "the notice is listed");
    String entity =
        api.notices().notices(false).stream()
            .map(FlightViews.Notice::entity)
            .filter(each -> !before.contains(each))
            .findFirst()
            .orElseThrow();
    for (LineApi each : List.of(line.north(), line.south())) {
      line.waitUntil(() -> each.notices().notice(entity).isPresent(), "the notice is recorded");
    }
    return line.findNotice(api, entity);
  }

  private static int conflictsOfSouth(NoticeRequest.Declare request) {
    return line.south().flightChecks().checkFlight(request).preview().conflicts().size();
  }

  @Test
  void helicoptersAndTankersShareAFlatArea() {
    FlightViews.Band band =
        declare(line.north(), area(PLAIN, "GND", "500 ft AGL", 1)).volumes().getFirst().band();
    // The ground is at 500 m and the geoid at about 49.7 m. The margins add 9 m and 100 ft.
    assertThat(band.datum()).isEqualTo(Datum.W84);
    assertThat(band.floor()).isBetween(509_000L, 510_000L);
    assertThat(band.ceiling()).isBetween(742_000L, 743_000L);
    assertThat(conflictsOfSouth(area(PLAIN, "1500 ft AGL", "2500 ft AGL", 1))).isZero();
    assertThat(conflictsOfSouth(area(PLAIN, "1200 ft AGL", "2500 ft AGL", 1))).isOne();
    assertThat(conflictsOfSouth(area(PLAIN, "FL050", "FL060", 1))).isOne();
    assertThat(conflictsOfSouth(area(PLAIN, "FL060", "FL070", 1))).isZero();
  }

  @Test
  void overHillsTheyConflictUnlessTheTankersUseAltitudes() {
    declare(line.north(), area(HILLS, "GND", "500 ft AGL", 2));
    assertThat(conflictsOfSouth(area(HILLS, "1500 ft AGL", "2500 ft AGL", 2))).isOne();
    assertThat(conflictsOfSouth(area(HILLS, "4300 ft AMSL", "5300 ft AMSL", 2))).isZero();
  }

  @Test
  void importedCeilingUsesTheTerrainAndTheSideViewGetsTheGround() {
    String openAir = "AC R\nAN Fire\nAL GND\nAH 500ft AGL\nV X=46:30:00 N 007:15:00 E\nDC 3\n";
    var imports = line.north().imports();
    String file = imports.importFile(openAir.getBytes(StandardCharsets.UTF_8)).file();
    var mapping = List.of("category-default=transit", "start-default=+540", "end-default=for 1 h");
    var item =
        imports
            .reviewImport(new ImportApi.ImportQuery(file, mapping, null, null))
            .items()
            .getFirst();
    assertThat(item.notes().toString()).contains("2140 ft AMSL");
    var volume = declare(line.north(), Objects.requireNonNull(item.declare())).volumes().getFirst();
    assertThat(line.north().fieldReader().highestGroundFeet(volume).orElseThrow())
        .isBetween(1_800L, 1_810L);
  }

  @Test
  void conversionIsReadBack() {
    var request = area(PLAIN, "GND", "500 ft AGL", 3);
    int countBefore = line.north().notices().notices(false).size();
    assertThat(assertSucceeded(line.north().submit(request)).sentence().toString())
        .contains("500 ft AGL is 2140 ft AMSL", "100 ft for the altimeter");
    // Otherwise the next test could mistake this notice for its own.
    for (LineApi each : List.of(line.north(), line.south())) {
      line.waitUntil(() -> each.notices().notices(false).size() > countBefore, "it is recorded");
    }
    assertThat(line.north().fieldReader().describeBandNear("GND", "500 ft AGL", PLAIN).toString())
        .contains("2140 ft AMSL", "W84");
  }

  @Test
  void ceilingOverMissingTerrainIsRefusedButAFloorUsesTheLowestLand() {
    assertThat(
            line.north()
                .submit(area("46.5 N 6.99 E", "GND", "500 ft AGL", 4))
                .sentence()
                .toString())
        .contains("e006/n46");
    FlightViews.Notice notice =
        declare(line.north(), area("46.5 N 6.5 E", "GND", "3000 ft AMSL", 4));
    assertThat(notice.volumes().getFirst().band().floor()).isBetween(-445_000L, -430_000L);
  }

  @Test
  void ceilingAboveGroundOverAFlightLevelIsWidened() {
    var band =
        declare(line.north(), area(PLAIN, "FL020", "3000 ft AGL", 5)).volumes().getFirst().band();
    // 1,640 ft of ground, 30 ft of margin, 3,000 ft between the datums and 400 ft for the geoid.
    assertThat(List.of(band.floor(), band.ceiling())).containsExactly(2_000L, 8_070L);
  }

  @Test
  void ceilingBelowTheFloorIsRefused() {
    for (String floor : List.of("600 ft AGL", "500 ft AGL", "2200 ft AMSL")) {
      assertThat(line.north().submit(area(PLAIN, floor, "500 ft AGL", 6)).code())
          .isEqualTo("impossible-volume");
    }
  }

  @Test
  void pathAboveGroundIsRefusedWithTheAlternatives() {
    List<String> path = List.of("+600 " + PLAIN + " 300 ft AGL", "+610 " + HILLS + " 300 ft AGL");
    var volume =
        new NoticeRequest.Volume(List.of(PLAIN), "30 NM", "GND", "FL100", "+600", "+20", path);
    var request = NoticeRequest.Declare.builder("transit").volumes(List.of(volume)).build();
    assertThat(line.north().submit(request).sentence().toString()).contains("W84", "enter a route");
  }

  @Test
  void routeFollowsTheTerrainAndItsAlternativeNeverDescends() {
    var route =
        new NoticeRequest.Route(
            List.of("46.2 N 7.1 E", "46.2 N 7.9 E"),
            "1500 ft AGL",
            null,
            null,
            "+420",
            null,
            "100 kt");
    var request = NoticeRequest.Declare.builder("transit").route(route).build();
    List<FlightViews.Volume> blocks = declare(line.north(), request).volumes();
    assertThat(blocks.getLast().band().floor()).isGreaterThan(blocks.getFirst().band().ceiling());

    var alternative = line.south().flightChecks().checkFlight(request).alternative();
    assertThat(Objects.requireNonNull(alternative).verticalFeet()).isNotNegative();
    assertThat(Objects.requireNonNull(alternative.notice().route()).level())
        .isEqualTo((1_500 + alternative.verticalFeet()) + " ft AGL");
    assertThat(conflictsOfSouth(alternative.notice())).isZero();
  }
}
