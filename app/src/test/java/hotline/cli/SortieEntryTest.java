package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.console.Console;
import hotline.console.present.FlightText;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Enters sorties in the form, on the command line and from a sheet. */
@GateTest
class SortieEntryTest {
  private static final String TEXT =
      "LSMP [take off, 300 kt] to Thun [FL220] to Chur [FL220]"
          + " to Chur [FL180-200, stay 40 min, radius 10 NM] to LSMP [FL220, land]";
  private static final String RAISED =
      TEXT.replace("FL220", "FL230").replace("180-200", "190-FL210");
  private static final String ROWS =
      "speed-1=300 kt&to-1=LSMP&level-1=take off&to-2=Thun&level-2=FL220&to-3=Chur"
          + "&level-4=FL180-200&stay-4=40 min, 10 NM&to-6=LSMP&level-6=FL220, land";
  private static final Pattern INPUT =
      Pattern.compile("<input (?:type=\"hidden\" )?name=\"([^\"]+)\" value=\"([^\"]*)\"");

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi north;
  private static LineApi south;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(folder);
    north = line.startNode(line.northData).api();
    south = line.startNode(line.southData).api();
    line.agreeOnFirstTerms()
        .changeTerms("--point", Cli.singleArgument("lsmp=Payerne=46.843 N 6.915 E"));
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static String render(String method, String path, Map<String, List<String>> form) {
    var request = new Pages.Request(method, path, Map.of(), form, "t", Map.of());
    return new String(new Console(north).renderPage(request).body(), UTF_8)
        .replaceAll("</?(bdi|time)[^>]*>", "");
  }

  /** Posts the text fields of a page after changes. The result is empty if they are accepted. */
  private static String submit(String page, String action, String changes) {
    String html = render("GET", page, Map.of());
    Map<String, List<String>> form = new HashMap<>(Map.of("category", List.of("patrol")));
    for (Matcher input = INPUT.matcher(html.substring(html.indexOf("<main"))); input.find(); ) {
      form.putIfAbsent(input.group(1), List.of(input.group(2)));
    }
    for (String change : changes.split("&", -1)) {
      String[] pair = change.split("=", 2);
      form.put(pair[0], List.of(pair[1]));
    }
    return render("POST", action, form);
  }

  private static void declare(String page, String changes) {
    assertThat(submit(page, "/act/notices", changes)).isEmpty();
  }

  private static void execute(Request request) {
    var reply = north.submit(request);
    assertThat(reply.done()).as(reply.toString()).isTrue();
  }

  private static FlightViews.Notice flight(String label) {
    return north.notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst()
        .orElseThrow();
  }

  private static String textOf(String label) {
    FlightViews.Notice flight = flight(label);
    return north.notices().enteredFlight(flight.entity(), flight.version()).orElseThrow().where();
  }

  @ParameterizedTest
  @ValueSource(strings = {"exact", "broad"})
  void rowsSurviveAMoveAndAnAmendment(String disclosure) {
    declare("/notices/new", "label=ROWS&when=+30&disclosure=" + disclosure + "&" + ROWS);
    assertThat(textOf("ROWS")).isEqualTo(TEXT);
    String page = "/notices/" + flight("ROWS").entity();
    assertThat(render("GET", page, Map.of()))
        .contains("LSMP → Thun → Chur (stay 40 min) → LSMP", "FL180–FL220", "Stay at Chur");

    execute(new NoticeRequest.Shift(flight("ROWS").entity(), 1_000L, 180L, null));
    assertThat(textOf("ROWS")).isEqualTo(RAISED);

    execute(new NoticeRequest.ChangeState(flight("ROWS").entity(), NoticeStatus.ACTIVATED, 2));
    declare(page + "/amend", "label=RENAMED");
    assertThat(textOf("RENAMED")).isEqualTo(RAISED);

    declare(page + "/amend", "level-3=FL210&landing-elevation=1465 ft&margin=3 min");
    assertThat(textOf("RENAMED"))
        .isEqualTo(
            RAISED
                .replace("Chur [FL230]", "Chur [FL210]")
                .replace("land", "land 1465 ft")
                .replace("300 kt", "300 kt, margin 3 min"));
    assertThat(north.guidance().pilotInstructions().toString())
        .contains("FL230, FL210, FL190-FL210, FL230");
    FlightViews.Notice flight = flight("RENAMED");
    execute(new NoticeRequest.ChangeState(flight.entity(), NoticeStatus.ENDED, flight.version()));
  }

  @Test
  void typingReadsBackTimesShortLegsAndTheRowOfAnError() {
    String typing = "checked=/act/notices&when=tomorrow 14:40&";
    assertThat(submit("/notices/new", "/act/check", typing + ROWS))
        .containsPattern("data-note=\"time-4\"[^>]*>15:01–15:41")
        .containsPattern("data-note=\"time-2\"[^>]*>14:45")
        .containsPattern("data-note=\"time-6\"[^>]*>16:03")
        .contains("Leg 2 (Thun) is too short", "sortie-profile");
    assertThat(submit("/notices/new", "/act/check", typing + "where=" + TEXT))
        .contains("Leg 2 (Thun) is too short", "sortie-profile")
        .doesNotContain("class=\"bad\"");
    assertThat(submit("/notices/new", "/act/check", typing + ROWS + "&to-3=Nowhereatall"))
        .contains("data-note=\"to-3\" class=\"bad\"");
    assertThat(submit("/notices/new", "/act/notices", "when=+30&" + ROWS + "&stay-4=40 min"))
        .contains("a duration and a radius", "name=\"stay-4\" value=\"40 min\"");
    assertThat(
            submit(
                "/notices/new", "/act/check", typing + "where=Thun [FL100, 90 kt] to Chur [FL120]"))
        .contains("begins at the level of its first leg");
  }

  @Test
  void exampleOfTheManualDrawsNoRemark() {
    String rows =
        ROWS.replace("level-2=FL220", "level-2=FL050&level-3=FL160")
            .replace("300 kt", "240 kt")
            .replace("FL180-200", "FL160-180")
            .replace("FL220, land", "FL160, land");

    assertThat(
            submit(
                "/notices/new",
                "/act/check",
                "checked=/act/notices&when=tomorrow 14:40&take-off-elevation=1465 ft"
                    + "&landing-elevation=1465 ft&"
                    + rows))
        .containsPattern("data-note=\"where\"[^>]*>[^<]*of the planned times\\.\\s*<");
  }

  @Test
  void flightIsCancelledBeforeItIsDueAndEndedAfterwards() {
    declare("/notices/new", "label=AHEAD&when=+600&" + ROWS);
    String page = "/notices/" + flight("AHEAD").entity();
    assertThat(render("GET", page, Map.of()))
        .contains("Cancel flight …", "Yes, cancel AHEAD")
        .doesNotContain("Ended …", "hPa", "ft STD");

    declare(page + "/amend", "when=-3");
    assertThat(render("GET", page, Map.of())).contains("End flight …", "Yes, end AHEAD");

    execute(new NoticeRequest.ChangeState(flight("AHEAD").entity(), NoticeStatus.ACTIVATED, 2));
    assertThat(render("GET", page, Map.of())).contains("Ended …");
    execute(new NoticeRequest.ChangeState(flight("AHEAD").entity(), NoticeStatus.ENDED, 3));
  }

  /** Declares an area of South for an hour, and returns its name on North's pages. */
  private static String southDeclares(String where, String floor, String ceiling, int minutes) {
    var area =
        new NoticeRequest.Volume(
            List.of(where), null, floor, ceiling, "+" + minutes, "+" + (minutes + 60), null);
    var reply =
        south.submit(
            NoticeRequest.Declare.builder("transit").label(where).volumes(List.of(area)).build());
    assertThat(reply.done()).as(reply.toString()).isTrue();
    String entity =
        south.notices().notices(false).stream()
            .filter(each -> where.equals(each.label()))
            .findFirst()
            .orElseThrow()
            .entity();
    TwoPartyLine.awaitJson(line.northData, "notice list", all -> all.toString().contains(entity));
    return FlightText.nameOf(north.notices().notice(entity).orElseThrow());
  }

  @Test
  void checkDrawsOnlyWhatTheSortieMeetsAndNamesItAsAFlight() {
    String met = southDeclares("10 NM around Chur", "FL180", "FL190", 900);
    String above = southDeclares("9 NM around Thun", "FL400", "FL410", 900);
    declare("/notices/new", "label=OWN&where=5 NM around Chur&levels=FL200-210&when=+900 for 1 h");

    String page = submit("/notices/new", "/act/notices", "do=check&when=+900&" + ROWS);

    assertThat(page)
        .contains("Meets 1 of your flights", "The flight crosses the airspace of " + met)
        .containsPattern("The others will see: [^.]*GND–FL2");
    assertThat(page.replaceFirst("(?s).*data-figure=\"([^\"]*)\".*", "$1"))
        .contains(met)
        .doesNotContain(above);
  }

  @Test
  void readyShowsGndAsTheFloorOfAConflictAtTheBase() {
    southDeclares("5 NM around 46.5N 6.3E", "GND", "FL100", 2);
    declare(
        "/notices/new",
        "label=BASE&when=+2&where=Geneva, CH [take off 1411 ft, 120 kt] to 46.5N 6.3E [FL050, land"
            + " 1400 ft]");
    FlightViews.Notice flight = flight("BASE");

    execute(new NoticeRequest.Ready(flight.entity()));

    assertThat(north.departures().takeOff(flight.entity()).orElseThrow().toString())
        .contains("is in the way at GND–FL0");
    execute(new NoticeRequest.ChangeState(flight.entity(), NoticeStatus.ENDED, flight.version()));
  }

  @Test
  void alternativeOfAnAreaKeepsTheReferenceInWhichItWasTyped() {
    southDeclares("5 NM around Basel, CH", "4000 ft AMSL", "5000 ft AMSL", 750);

    assertThat(
            submit(
                "/notices/new",
                "/act/notices",
                "do=check&where=5 NM around Basel, CH&levels=5000 ft AMSL to 6000 ft AMSL"
                    + "&when=+750 for 1 h"))
        .containsPattern("Free alternative: [^(]*\\(\\d+ ft AMSL–\\d+ ft AMSL,");
  }

  @Test
  void commandNeedsOnlyTheRouteAndTheStart() {
    String text = "LSMP [take off] to Thun [FL120, 200 kt] to LSZB [FL120, land]";
    Cli.runSuccessfully(
        "notice declare --category transit --label TYPED --start +300 --data",
        line.northData,
        new Cli.ArgumentGroup("--route", Cli.singleArgument(text)));
    assertThat(textOf("TYPED")).isEqualTo(text);
    declare("/notices/" + flight("TYPED").entity() + "/amend", "when=+310");
    assertThat(textOf("TYPED")).isEqualTo(text);
  }

  private static ImportReview review(byte[] file) {
    String id = north.imports().importFile(file).file();
    return north.imports().reviewImport(new ImportQuery(id, List.of(), null, null));
  }

  private static List<RowChange> changes(byte[] file) {
    ImportReview review = review(file);
    review.items().forEach(item -> assertThat(item.faults()).isEmpty());
    return review.items().stream().map(item -> requireNonNull(item.row()).change()).toList();
  }

  @Test
  void sheetDeclaresASortieOnceAndTheExportHasItsMovedLegs() {
    String day = LocalDate.ofInstant(line.now(), ZoneOffset.UTC).plusDays(3).toString();
    byte[] sheet =
        "ref,call sign,category,date,start (UTC),route\n1,SHEET,transit,%s,06:30,\"%s\"\n"
            .formatted(day, TEXT.replace("Chur [FL220]", "Chur"))
            .getBytes(UTF_8);
    assertThat(changes(sheet)).containsExactly(RowChange.NEW);
    ImportReview first = review(sheet);
    execute(
        new NoticeRequest.DeclareImported(
            first.file(), requireNonNull(first.spreadsheet()).preselected()));
    TwoPartyLine.awaitJson(line.northData, "notice list", all -> all.toString().contains("SHEET"));
    assertThat(textOf("SHEET")).isEqualTo(TEXT);
    assertThat(changes(sheet)).containsExactly(RowChange.UNCHANGED);

    execute(new NoticeRequest.Shift(flight("SHEET").entity(), 1_000L, 120L, null));
    assertThat(changes(sheet)).containsExactly(RowChange.UNCHANGED);
    byte[] exported = north.imports().exportDay(day);
    assertThat(changes(exported)).containsExactly(RowChange.UNCHANGED);
    assertThat(review(exported).items().toString()).contains(RAISED, "T06:32:00Z");
  }
}
