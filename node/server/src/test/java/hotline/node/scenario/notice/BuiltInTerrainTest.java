package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.CeilingEstimate;
import hotline.api.query.ImportApi;
import hotline.api.query.ItemKind;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.KeepOutViews.KeepOutPreview;
import hotline.node.config.TerrainConfig;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.DtedWriter;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what real nodes do with the built-in estimate of the highest ground. */
@GateTest
class BuiltInTerrainTest {
  private static final String EVEREST = "27.988 N 86.925 E";
  private static final String ATLANTIC = "40 N 40 W";
  private static final String GREENLAND = "72 N 40 W";

  private final Path folder;
  private final TwoNodes line;
  private int hour;

  BuiltInTerrainTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    line = new TwoNodes(folder);
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  private void startWithTiles(int south, int west, int metres) throws IOException {
    DtedWriter.write(folder.resolve("dted"), south, west, (_, _) -> metres);
    line.terrainConfig = new TerrainConfig(folder.resolve("dted"), 100);
    line.start().agreeOnTerms();
  }

  private static String pointAt(String place, int bearingDegrees) {
    Position centre = TypedPosition.read(place).asOptional().orElseThrow();
    return TypedPosition.write(
        centre.toward(1_000L * bearingDegrees, 12 * TypedDistance.NAUTICAL_MILE_MM));
  }

  /** Returns the change of level for a westbound route, which a long block above it obstructs. */
  private Optional<Long> offeredFeet(String place, int level) {
    var planner = new PlannerFixture(line);
    int minute = 180 * ++hour;
    planner.declareFlight(
        line.south(),
        planner.blockNotice("S" + hour, place, level - 10, 450, minute - 60, minute + 60));
    var route =
        new NoticeRequest.Route(
            List.of(pointAt(place, 90), pointAt(place, 270)),
            "FL" + level,
            null,
            null,
            "+" + minute,
            null,
            "300 kt");
    var flight = NoticeRequest.Declare.builder("transit").label("N" + hour).route(route).build();
    var check = line.north().flightChecks().checkFlight(flight);
    assertThat(check.free()).isFalse();
    Optional<Long> offered =
        line.north()
            .planner()
            .findShift(planner.declareFlight(line.north(), flight))
            .map(NoticeRequest.Shift::verticalFeet);
    assertThat(Optional.ofNullable(check.alternative()).map(each -> each.verticalFeet()))
        .isEqualTo(offered);
    assertThat(check.summary().toString().contains("ft down")).isEqualTo(offered.isPresent());
    return offered;
  }

  @Test
  void descentIsOfferedOnlyAboveTheEstimate() throws IOException {
    line.start().agreeOnTerms();
    assertThat(offeredFeet(EVEREST, 300)).isEmpty();
    assertThat(offeredFeet(EVEREST, 360)).contains(-2_000L);
    assertThat(offeredFeet(ATLANTIC, 100)).contains(-2_000L);
    assertThat(offeredFeet(GREENLAND, 180)).isEmpty();
    assertThat(offeredFeet(GREENLAND, 220)).contains(-2_000L);
  }

  @Test
  void terrainFilesTakePrecedenceOnlyWhereTheyCoverTheRoute() throws IOException {
    startWithTiles(28, 86, 500);
    assertThat(offeredFeet("28.5 N 86.5 E", 100)).contains(-2_000L);
    assertThat(offeredFeet(EVEREST, 300)).isEmpty();
  }

  private static KeepOutRequest.SendKeepOut keepOut(String place, String floor, String ceiling) {
    return new KeepOutRequest.SendKeepOut(
        new KeepOutRequest.KeepOutVolume(List.of(place), "3 NM", floor, ceiling, null, null, null),
        null);
  }

  private KeepOutPreview preview(String place, String ceiling) {
    return line.north().keepOuts().previewKeepOut(keepOut(place, "GND", ceiling));
  }

  @Test
  void receiverLearnsWithoutAFurtherItemWhichCeilingsAreEstimates() throws IOException {
    line.start().agreeOnTerms();
    String luzern = "47.05 N 8.31 E";
    String typed =
        assertSucceeded(line.north().submit(keepOut(luzern, "GND", "9000 ft AMSL"))).id();
    String ofHost = assertSucceeded(line.north().submit(keepOut(luzern, "GND", "1500FT AGL"))).id();
    String ofOther = assertSucceeded(line.south().submit(keepOut(luzern, "GND", "120 m AGL"))).id();
    line.runFor(Duration.ofSeconds(5));

    for (var node : List.of(line.north(), line.south())) {
      Map<String, String> estimates = new HashMap<>();
      node.keepOuts()
          .keepOutsInEffect()
          .forEach(each ->
              estimates.put(
                  each.id(), CeilingEstimate.of(requireNonNull(each.message())).orElse("")));
      assertThat(estimates)
          .containsOnly(entry(typed, ""), entry(ofHost, "1500FT AGL"), entry(ofOther, "120 m AGL"));
      assertThat(node.todo().todoItems()).noneMatch(each -> each.kind() == ItemKind.TEXT);
    }
  }

  @Test
  void ceilingOfAKeepOutIsEstimatedForItsSenderAndSignedLikeAnAltitude() throws IOException {
    line.start().agreeOnTerms();
    KeepOutPreview estimated = preview(EVEREST, "500 ft AGL");
    assertThat(String.valueOf(estimated.note()))
        .startsWith("The ceiling 500 ft AGL is estimated as 29700 ft AMSL.")
        .doesNotContain("DTED");
    assertThat(estimated.text()).isEqualTo(preview(EVEREST, "29700 ft AMSL").text());
    assertThat(
            assertSucceeded(line.north().submit(keepOut(EVEREST, "GND", "500 ft AGL")))
                .sentence()
                .toString())
        .contains("is estimated as");

    assertThat(line.north().submit(keepOut(GREENLAND, "GND", "500 ft AGL")).sentence().toString())
        .contains("add the highest ground in the area yourself");
    assertThat(line.north().submit(keepOut(EVEREST, "600 ft AGL", "500 ft AGL")).done()).isFalse();
  }

  @Test
  void ceilingOfAKeepOutPrefersTerrainFilesAndNamesAMissingOne() throws IOException {
    startWithTiles(28, 86, 500);
    assertThat(preview("28.5 N 86.5 E", "500 ft AGL").note()).isNull();
    assertThat(String.valueOf(preview(EVEREST, "500 ft AGL").note()))
        .contains("29700 ft AMSL", "e086/n27");
  }

  private ImportApi.ImportItem reviewNotam(String minutes, String seconds, String... mapping) {
    var format = DateTimeFormatter.ofPattern("yyMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);
    String notam =
        """
        A0101/30 NOTAMN
        Q) XXXX/QWMLW/IV/BO/W/000/005/%s005
        A) XXXX B) %s C) %s
        E) GUN FIRING WI 3NM RADIUS OF %s
        F) SFC G) 500FT AGL
        """
            .formatted(
                minutes,
                format.format(line.clock.instant().plus(Duration.ofHours(1))),
                format.format(line.clock.instant().plus(Duration.ofHours(2))),
                seconds);
    ImportApi imports = line.north().imports();
    String file = imports.importFile(notam.getBytes(StandardCharsets.UTF_8)).file();
    return imports
        .reviewImport(new ImportApi.ImportQuery(file, List.of(mapping), null, null))
        .items()
        .getFirst();
  }

  @Test
  void ceilingOfANotamIsEstimatedButThatOfAFlightIsNot() throws IOException {
    line.start().agreeOnTerms();
    ImportApi.ImportItem item = reviewNotam("2759N08655E", "275900N 0865500E");
    NoticeRequest.Declare declare = requireNonNull(item.declare());
    assertThat(item.notes().toString()).contains("500FT AGL is estimated as 29700 ft AMSL");
    assertThat(declare.volumes().getFirst().ceiling()).isEqualTo("29700 ft AMSL");
    assertSucceeded(line.north().submit(declare));

    assertThat(reviewNotam("2759N08655E", "275900N 0865500E", "ground=5000 m").notes().toString())
        .contains("5000 m")
        .doesNotContain("estimated");
    assertThat(reviewNotam("7200N04000W", "720000N 0400000W").faults().toString())
        .contains("enter the highest ground elevation");

    var low =
        new NoticeRequest.Volume(
            List.of(ATLANTIC), "3 NM", "GND", "500 ft AGL", "+60", "for 1 h", null);
    var helicopter = NoticeRequest.Declare.builder("transit").volumes(List.of(low)).build();
    assertThat(line.north().submit(helicopter).sentence().toString())
        .contains("depends on the terrain");
  }
}
