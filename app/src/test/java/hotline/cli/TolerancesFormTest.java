package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.input.DeclaredPath;
import hotline.api.page.Pages;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.LineApi;
import hotline.api.query.ReportApi.RepeatQuery;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews.Notice;
import hotline.console.Console;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Enters and reads routes on the pages of a party that has the default tolerances. */
@GateTest
class TolerancesFormTest {
  private static final String FIELDS = "&levels=FL200&when=+60&speed=250 kt";
  private static final String USUAL =
      "within 5 NM of the centre line, and within 2 min of the planned times at first";

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi north;
  private static LineApi south;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(folder);
    north = startNorth("");
    south = line.startNode(line.southData).api();
    line.agreeOnFirstTerms();
  }

  private static LineApi startNorth(String tolerances) throws IOException {
    Path file = line.northData.resolve("hotline.toml");
    Files.writeString(
        file,
        "tolerances = {"
            + tolerances
            + "}\n"
            + Files.readString(file).replaceFirst("(?m)^tolerances = .*\n", ""));
    return line.startNode(line.northData).api();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static String render(String method, String path, String fields) {
    Map<String, List<String>> form =
        Stream.of(fields.split("&"))
            .map(each -> each.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> List.of(pair[1])));
    var request = new Pages.Request(method, path, Map.of(), form, "t", Map.of());
    return new String(new Console(north).renderPage(request).body(), UTF_8)
        .replaceAll("</?(bdi|time)[^>]*>", "")
        .replace('\u00a0', ' ');
  }

  private static String page(String path) {
    return render("GET", path, "page=/");
  }

  /** Returns the note beside a field while the officer types. */
  private static String note(String name, String fields) {
    String page = render("POST", "/act/check", "checked=/act/notices&category=patrol&" + fields);
    assertThat(page).contains("data-note=\"" + name + "\"");
    return page.replaceFirst("(?s).*?data-note=\"" + name + "\"(.*?)</output>.*", "$1");
  }

  private static String tolerances(String fields) {
    String page = render("POST", "/act/check", "checked=/act/notices&category=patrol&" + fields);
    assertThat(page).contains("id=\"tolerances\"");
    return page.replaceFirst("(?s).*?id=\"tolerances\"(.*?)</p>.*", "$1");
  }

  private static Notice declare(String label, String fields) {
    assertThat(
            render(
                "POST",
                "/act/notices",
                "page=/notices/new&category=patrol&label=" + label + "&" + fields))
        .isEmpty();
    return north.notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst()
        .orElseThrow();
  }

  private static EnteredFlight entered(Notice flight) {
    return north.notices().enteredFlight(flight.entity(), flight.version()).orElseThrow();
  }

  private static String amending(Notice flight) {
    return "entity=" + flight.entity() + "&version=" + flight.version() + "&";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Zurich to Bern                                      | within 5 NM of the centre line, and within 2 min
          Zurich [width 0 NM, margin 30 s] to Bern            | on the centre line, and within 30 s of the planned times.
          Zurich to Bern via Luzern [width 4 NM]              | within 2 NM of the centre line, and within 2 min
          LSZH to LSZB                                        | takes off at LSZH and lands at LSZB. For an end in the air, write [airborne]
          LSZH [airborne] to LSZB                             | The flight lands at LSZB.
          """)
  void formSaysWhatThePilotMustKeepTo(String route, String sentence) {
    assertThat(tolerances("where=" + route + FIELDS)).contains(sentence);
  }

  @Test
  void routeWithItsOwnFiguresHasEachErrorAtItsField() {
    String route = "where=Zurich [width 4 NM] to Bern&when=+60";

    assertThat(note("speed", route + "&levels=FL200&speed=9000 kt")).contains("bad");
    assertThat(note("levels", route + "&levels=high&speed=250 kt")).contains("bad");
    assertThat(note("where", "where=Zurich [width 400 NM] to Bern" + FIELDS))
        .contains("up to 100 NM");
  }

  @Test
  void alternativeKeepsTheFiguresAndTheEndsOfARoute() {
    String route = "LSZH [airborne, width 4 NM] to LSGG, CH";
    var taken =
        new NoticeRequest.Route(List.of(route), "FL100", null, null, "+600", null, "250 kt");
    var request = NoticeRequest.Declare.builder("patrol").route(taken).build();
    var crossing =
        new NoticeRequest.Route(
            List.of("Zurich to Basel"), "FL100", null, null, "+600", null, "250 kt");
    assertThat(south.submit(request.toBuilder().route(crossing).build()).done()).isTrue();
    TwoPartyLine.awaitJson(
        line.northData,
        "notice list",
        all -> TwoPartyLine.hasElementWithField(all, "party", "south"));

    var check = north.flightChecks().checkFlight(request);
    var alternative = requireNonNull(check.alternative(), check.summary().toString());

    assertThat(requireNonNull(alternative.notice().route()).points().getFirst())
        .contains("airborne, width 4 NM, margin 2 min + 15 %", "land]");
  }

  @Test
  void pageShowsTheLevelAndTheTolerancesOfAPlainRoute() {
    Notice flight = declare("PLAIN", "where=Zurich to Bern" + FIELDS);

    assertThat(page("/notices/" + flight.entity()))
        .contains(USUAL, "FL200")
        .doesNotContain("20001");
    assertThat(flight.volumes()).allMatch(each -> each.band().text().equals("FL200"));
  }

  @Test
  void sortieFormShowsTheDefaultsAndKeepsThemFolded() {
    Notice flight = declare("ROWS", "where=LSZH to LSZB" + FIELDS);

    assertThat(page("/notices/" + flight.entity() + "/amend"))
        .contains(USUAL, "placeholder=\"10 NM unless given\"", "value=\"take off\"")
        .doesNotContain("<details open");
    assertThat(flight.volumes()).allMatch(each -> each.band().text().endsWith("FL200"));
  }

  @ParameterizedTest
  @CsvSource({
    "47N 7E to 47.5N 8E to 46.5N 8.2E",
    "47N 9E to 47.3N 8E to 47N 9E",
    "60S 179.5E to 60.2S 179W"
  })
  void centreLineOfBlocksFollowsThePlan(String route) {
    Notice flight = declare("L" + route.hashCode(), "where=" + route + FIELDS);
    EnteredFlight plan = entered(flight);

    List<List<DeclaredPath.Point>> pieces = DeclaredPath.centreLinesOf(flight.volumes());

    assertThat(flight.volumes()).allMatch(each -> each.path() == null);
    assertThat(pieces)
        .filteredOn(List::isEmpty)
        .hasSize((int) flight.volumes().stream().filter(each -> each.radiusMm() != null).count());
    List<DeclaredPath.Point> points = pieces.stream().flatMap(List::stream).toList();
    assertThat(points).extracting(DeclaredPath.Point::at).isSorted();
    assertThat(Duration.between(plan.start(), points.getFirst().at()).abs())
        .isLessThan(Duration.ofSeconds(20));
    assertThat(Duration.between(plan.end(), points.getLast().at()).abs())
        .isLessThan(Duration.ofSeconds(20));
    List<Long> latLng = plan.routeLatLng();
    assertThat(isAt(points.getFirst(), latLng, 0)).isTrue();
    assertThat(points).anyMatch(each -> isAt(each, latLng, 2));
    assertThat(isAt(points.getLast(), latLng, latLng.size() - 2)).isTrue();
  }

  private static boolean isAt(DeclaredPath.Point point, List<Long> latLng, int index) {
    return Math.abs(point.latNanodegrees() - latLng.get(index)) < 1_000_000
        && Math.abs(point.lngNanodegrees() - latLng.get(index + 1)) < 1_000_000;
  }

  @Test
  void amendmentAndCopyKeepTheTolerancesAfterTheDefaultsHaveChanged() throws IOException {
    Notice flight = declare("KEPT", "where=Basel to Bern" + FIELDS);
    line.stopNode(line.northData);
    north = startNorth("width = '2 NM', margin = '1 min'");
    try {
      assertThat(tolerances("where=Basel to Thun" + FIELDS)).contains("within 1 NM");
      assertThat(tolerances(amending(flight) + "where=Basel to Thun" + FIELDS)).contains(USUAL);
      assertThat(note("where", amending(flight) + "when=+60&where=Basel [250 kt] to Thun [FL200]"))
          .contains(USUAL);

      LocalDate day = LocalDate.ofInstant(entered(flight).start(), ZoneOffset.UTC);
      String file =
          north
              .reports()
              .repeatFlights(
                  new RepeatQuery(day.toString(), day.plusDays(2).toString(), List.of("KEPT")))
              .file();
      var copy =
          north
              .imports()
              .reviewImport(new ImportQuery(file, List.of(), null, null))
              .items()
              .getFirst()
              .declare();
      assertThat(requireNonNull(requireNonNull(copy).route()).points().getFirst())
          .contains("width 10 NM, margin 2 min + 15 %");
    } finally {
      line.stopNode(line.northData);
      north = startNorth("");
    }
  }
}
