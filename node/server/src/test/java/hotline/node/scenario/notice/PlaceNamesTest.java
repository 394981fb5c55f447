package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.input.PlaceNames;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.PointApi.ListedPoint;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PointRequest;
import hotline.api.view.EnteredFlight;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Zone;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LiveFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the places of flights are named and asked about, on a line without an area. */
@GateTest
class PlaceNamesTest {
  /** Airstrips in South Sudan, at approximate positions. */
  private static final String STRIPS =
      """
      name,latitude,longitude
      Juba,4.872,31.601
      Bor,6.188,31.601
      Pibor,6.79,33.13
      Rubkona,9.30,29.79
      Yida,10.10,30.09
      KILO,5.5,31.0
      """;

  private static final String DAY =
      LocalDate.ofInstant(TwoNodes.START, ZoneOffset.UTC).plusDays(1).toString();

  private final TwoNodes line;

  PlaceNamesTest(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start();
    line.agreeOnTerms(
        line.defaultTerms()
            .toDraft()
            .set(Zone.CLAUSE, List.of())
            .set(AgreedLine.CLAUSE, List.of())
            .set(ReferencePoint.CLAUSE, List.of())
            .build());
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  private void load(String points) {
    assertSucceeded(line.north().submit(new PointRequest.Load(points.getBytes(UTF_8), null, null)));
  }

  private ImportReview review(String label, String places, String... answers) {
    String sheet =
        "label,category,date,start,route\n%s,transit,%s,10:00Z,\"%s [land]\"\n"
            .formatted(label, DAY, places.replaceFirst(" to ", " [take off, FL090, 150 kt] to "));
    String id = line.north().imports().importFile(sheet.getBytes(UTF_8)).file();
    return line.north().imports().reviewImport(new ImportQuery(id, List.of(answers), null, null));
  }

  private static boolean isReadable(ImportReview review) {
    return review.items().getFirst().faults().isEmpty();
  }

  private void declare(String label, String places) {
    ImportReview review = review(label, places);
    assertThat(review.items().getFirst().faults()).isEmpty();
    List<String> keys = List.of(review.items().getFirst().key());
    assertSucceeded(line.north().submit(new NoticeRequest.DeclareImported(review.file(), keys)));
    line.awaitAllEntriesConfirmedAtSouth();
  }

  private String reportedRoute(String label) {
    return line.north().reports().dayReport(DAY).flights().stream()
        .filter(each -> each.name().equals(label))
        .findFirst()
        .orElseThrow()
        .declared()
        .route()
        .toString();
  }

  @Test
  void placeHasItsTypedNameOrThatOfAnOwnPointAndOtherwiseABearing() throws IOException {
    load(STRIPS);
    declare("TYPED", "Juba to Bor to Pibor to KILO to Rubkona to Yida");
    declare("POSITIONS", "4.872N 31.601E to 6.79N 33.13E to 7.29N 33.13E to 6.2N 30.0E to HJJJ");

    assertThat(reportedRoute("TYPED")).isEqualTo("Juba – Bor – Pibor – KILO – Rubkona – Yida");
    assertThat(reportedRoute("POSITIONS"))
        .matches(
            "Juba – Pibor – 360° true 30 NM from Pibor – \\d{3}° true \\d+ NM from \\w+ – HJJJ");
    assertThat(
            line.north()
                .fieldReader()
                .placeReader()
                .describePosition(6_790_000_000L, 33_130_000_000L)
                .toString())
        .as("the words that both rooms share")
        .matches("\\d{3}° true \\d+ NM from Bor");
    assertThat(
            line.south()
                .fieldReader()
                .placeNames()
                .name(Position.ofDegrees(10.1, 30.09))
                .toString())
        .as("Yida, to a party that does not know it")
        .matches("\\d{3}° true \\d+ NM from .*");
    assertThat(
            PlaceNames.shorten(line.north().fieldReader().placeNames().name("7.29N 33.13E"))
                .toString())
        .isEqualTo("360°/30 Pibor");
    LiveFolder.contents(line.dataFolder(SOUTH))
        .forEach((file, bytes) ->
            assertThat(
                    Stream.of("Pibor", "Rubkona").filter(new String(bytes, ISO_8859_1)::contains))
                .as("%s", file)
                .isEmpty());
  }

  @Test
  void changingOnePointLeavesTheOtherNamesOfASortie() {
    load(STRIPS);
    declare("UNO201", "Juba to Pibor to Bor");
    var flight = line.north().notices().notices(false).getFirst();

    assertSucceeded(line.north().submit(new PointRequest.Save("Pibor", "6.84N 33.13E")));
    assertThat(reportedRoute("UNO201")).isEqualTo("Juba – 180° true 3 NM from Pibor – Bor");

    assertSucceeded(line.north().submit(new PointRequest.Remove("Pibor")));
    EnteredFlight entered =
        line.north().notices().enteredFlight(flight.entity(), flight.version()).orElseThrow();
    assertThat(entered.where().replaceAll(" \\[.*?]", ""))
        .isEqualTo("Juba to 06°47.4'N 033°07.8'E to Bor");
    assertThat(requireNonNull(entered.sortie()).origin()).isEqualTo("Juba");
    assertThat(reportedRoute("UNO201")).matches("Juba – \\d{3}° true \\d+ NM from Bor – Bor");
  }

  private String remember(ImportReview review) {
    return assertSucceeded(line.north().submit(new PointRequest.Remember(review.file(), null)))
        .sentence()
        .toString();
  }

  @Test
  void rememberedAnswerSettlesANameForLaterFiles() {
    assertThat(isReadable(review("FIRST", "4.9N 31.6E to Bor"))).isFalse();

    assertThat(remember(review("FIRST", "4.9N 31.6E to Bor", "point-BOR=Bor, SS")))
        .doesNotContain("several meanings");

    declare("LATER", "5.9N 31.6E to Bor");
    assertThat(reportedRoute("LATER")).endsWith(" – Bor");
  }

  @Test
  void listThatCoversAContinentDoesNotOutrankADistantTown() {
    load(
        STRIPS
            + IntStream.range(0, 200)
                .mapToObj(i -> "P%d,%d.5,%d.5\n".formatted(i, i / 20, i % 20))
                .collect(Collectors.joining()));
    ImportReview asked = review("FIRST", "Pibor to KILO");
    assertThat(asked.items().getFirst().faults().toString())
        .contains("Kilo, FI")
        .doesNotContain("Kiel");

    var _ = remember(review("FIRST", "Pibor to KILO", "point-KILO=5.5N 31.0E"));

    declare("LATER", "Pibor to KILO");
    assertThat(reportedRoute("LATER")).isEqualTo("Pibor – KILO");
  }

  @Test
  void rememberingATownReplacesNoOwnPointAndKeepsTheAnswerForItsFile() {
    load("name,lat,lon\nWIL,47.18,7.91\n");

    assertThat(remember(review("TOWN", "47N 9E to Wil", "point-WIL=Wil, CH")))
        .contains("apply only to this file: WIL");

    assertThat(isReadable(review("TOWN", "47N 9E to Wil"))).isTrue();
    assertThat(isReadable(review("OTHER", "47N 9E to Wil"))).isFalse();
    assertThat(line.north().points().listedPoints("WIL", 0, 10).points())
        .map(ListedPoint::text)
        .containsExactly("47.18 N 007.91 E");
  }
}
