package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.input.DeclaredPath;
import hotline.api.input.FieldReader;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.console.Console;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the pages of two real nodes show, amend and repeat flights as they were entered. Each
 * test uses its own place or levels, so that the tests do not conflict.
 */
@GateTest
class FlightPagesTest {
  private static final String ROUTE = "Zürich, CH to Geneva, CH";
  private static final Pattern FIELD_PATTERN =
      Pattern.compile(
          "<input (?:type=\"hidden\" )?name=\"([\\w-]+)\" value=\"([^\"]*)\""
              + "|<textarea name=\"(where)\"[^>]*>([^<]*)<");

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi north;
  private static LineApi south;
  private static Console northConsole;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(folder);
    north = line.startNode(line.northData).api();
    south = line.startNode(line.southData).api();
    line.agreeOnFirstTerms();
    northConsole = new Console(north);
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static Map<String, List<String>> fields(String typed) {
    Map<String, List<String>> fields = new HashMap<>();
    Stream.of(typed.split("&"))
        .map(each -> each.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> fields.put(pair[0], List.of(pair[1])));
    return fields;
  }

  private static String html(Pages.Response response) {
    return new String(response.body(), UTF_8).replaceAll("</?(bdi|time)[^>]*>", "");
  }

  private static String get(Console console, String address) {
    String[] parts = (address + "?").split("\\?", -1);
    return html(
        console.renderPage(
            new Pages.Request("GET", parts[0], fields(parts[1]), Map.of(), "t", Map.of())));
  }

  private static String get(String address) {
    return get(northConsole, address);
  }

  /** Returns the main part of a page without its folded details. */
  private static String visible(String page) {
    return page.substring(page.indexOf("<main"))
        .replaceAll("(?s)<details class=\"codes\">.*?</details>", "");
  }

  private static Pages.Response post(String path, Map<String, List<String>> form) {
    return northConsole.renderPage(new Pages.Request("POST", path, Map.of(), form, "t", Map.of()));
  }

  /** Returns the fields that a browser would send for the flight form in a page. */
  private static Map<String, List<String>> formOf(String page) {
    String form = page.substring(page.indexOf("id=\"flight\""));
    Map<String, List<String>> fields = fields("category=transit");
    FIELD_PATTERN
        .matcher(form.substring(0, form.indexOf("</form>")))
        .results()
        .forEach(field -> {
          int name = field.group(1) != null ? 1 : 3;
          fields.put(field.group(name), List.of(field.group(name + 1).replace("&#39;", "'")));
        });
    return fields;
  }

  private static Pages.Response send(String formPage, String changes) {
    Map<String, List<String>> form = formOf(formPage);
    form.putAll(fields(changes));
    return post("/act/notices", form);
  }

  private static String nextAddress(Pages.Response response) {
    assertThat(response.status()).as(() -> html(response)).isEqualTo(303);
    return Objects.requireNonNull(response.location());
  }

  /** Follows the link that repeats a flight, and declares its copy on the following day. */
  private static FlightViews.Notice repeat(FlightViews.Notice flight) {
    String link = find("href=\"(/report/repeat[^\"]+)", get(pathOf(flight))).replace("&amp;", "&");
    assertThat(get(link)).contains("value=\"" + flight.entity() + "\" checked");
    var form = fields(link.replaceFirst(".*\\?", "do=repeat&"));
    form.put("on", List.of(LocalDate.parse(find("day=([\\d-]+)", link)).plusDays(1).toString()));
    String review = html(post("/act/import", form));

    String file = find("name=\"file\" value=\"(\\w+)", review);
    String key = find("name=\"keys\"[^>]* value=\"([\\w.]+)", review);
    nextAddress(post("/act/import/declare", fields("file=" + file + "&keys=" + key)));
    return north.notices().notices(false).stream()
        .filter(each -> Objects.equals(each.label(), flight.label()))
        .filter(each -> !each.entity().equals(flight.entity()))
        .findFirst()
        .orElseThrow();
  }

  private static String find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  private static FlightViews.Notice flightNamed(String label) {
    return north.notices().notices(true).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst()
        .orElseThrow();
  }

  private static FlightViews.Notice declare(String label, String typed) {
    nextAddress(send(get("/notices/new"), "label=" + label + "&" + typed));
    return flightNamed(label);
  }

  private static FlightViews.Notice amend(FlightViews.Notice flight, String changes) {
    nextAddress(send(get(pathOf(flight) + "/amend"), changes));
    return north.notices().notice(flight.entity()).orElseThrow();
  }

  private static String pathOf(FlightViews.Notice flight) {
    return "/notices/" + flight.entity();
  }

  private static void submit(LineApi node, Request request) {
    var reply = node.submit(request);
    assertThat(reply.done()).as(reply.toString()).isTrue();
  }

  private static List<DeclaredPath.Point> pointsOf(FlightViews.Notice flight) {
    return flight.volumes().stream().flatMap(each -> DeclaredPath.of(each).stream()).toList();
  }

  private static List<DeclaredPath.Point> moved(
      FlightViews.Notice flight, long feet, Duration later) {
    return pointsOf(flight).stream()
        .map(at ->
            new DeclaredPath.Point(
                at.at().plus(later), at.latNanodegrees(), at.lngNanodegrees(), at.feet() + feet))
        .toList();
  }

  @Test
  void broadFlightStaysBroadUntilAnOfficerConfirmsThatItIsMadeExact() {
    FlightViews.Notice flight =
        declare("NOR9", "disclosure=broad&where=" + ROUTE + "&levels=FL390&when=+400&speed=250 kt");
    assertThat(visible(get(pathOf(flight))))
        .contains("What we fly", ROUTE, "What South learns", "Somewhere in ");
    assertThat(get(pathOf(flight) + "/amend")).contains("value=\"broad\" checked", ROUTE);
    assertThat(amend(flight, "speed=300 kt").broad()).isNotNull();

    assertThat(get(pathOf(flight) + "/exact")).contains("Give away the route of");
    assertThat(flightNamed("NOR9").broad()).isNotNull();
    nextAddress(post("/act" + pathOf(flight) + "/exact", fields("version=2")));
    assertThat(flightNamed("NOR9").broad()).isNull();
    assertThat(get(pathOf(flight) + "/amend")).contains("value=\"exact\" checked", ROUTE);
  }

  @Test
  void formAndCheckSayThatAnyPartyCanAskForAnExactRouteThoughNobodyFliesNearby() {
    String sentence = "Any other party can ask for the whole route";
    String form = get("/notices/new");
    assertThat(form).contains(sentence);
    String typed = "do=check&where=" + ROUTE + "&levels=FL240&when=+900&speed=300 kt&disclosure=";
    String exact = html(send(form, typed + "exact"));
    assertThat(exact.substring(exact.indexOf("id=\"check\""))).contains("No conflict", sentence);
    String broad = html(send(form, typed + "broad"));
    assertThat(broad.substring(broad.indexOf("id=\"check\""))).doesNotContain(sentence);
  }

  @Test
  void routeIsShownAsEnteredAndOnlyToItsOwnParty() {
    String next =
        nextAddress(
            send(
                get("/notices/new"),
                "label=NOR1&where=" + ROUTE + "&levels=FL200&when=+20&speed=250 kt"));
    FlightViews.Notice flight = flightNamed("NOR1");

    assertThat(next).startsWith("/?select=flight:" + flight.entity() + "&said=");
    assertThat(get(next)).contains("NOR1 (declared): " + ROUTE + ", FL200, ");
    assertThat(get(pathOf(flight))).contains("<h1>NOR1</h1>", "250 kt", "FL190–FL210");
    assertThat(visible(get("/flights?q=NOR1")).replaceAll("<[^>]*>", ""))
        .contains("Zürich–Geneva", "FL200")
        .doesNotContain("FL190–FL210", "centre");
    for (String address : List.of(pathOf(flight), "/search?q=geneva FL200")) {
      assertThat(visible(get(address)))
          .as(address)
          .contains(ROUTE, "FL200")
          .doesNotContain("FL190–FL210")
          .doesNotContainPattern("centre(?! line)");
    }

    TwoPartyLine.awaitJson(
        line.southData,
        "notice list",
        all -> TwoPartyLine.hasElementWithField(all, "entity", flight.entity()));
    assertThat(south.notices().enteredFlight(flight.entity(), 1)).isEmpty();
    for (String address : List.of(pathOf(flight), "/flights", "/search?q=" + flight.reference())) {
      assertThat(get(new Console(south), address))
          .contains("North " + flight.reference().substring(2), "within FL190–FL210")
          .doesNotContain("NOR1", ROUTE, "250 kt");
    }
  }

  @Test
  void amendingOneFieldOfARouteKeepsTheOthersExactly() {
    var first = declare("ONE", "where=" + ROUTE + "&levels=FL300&when=+30&speed=250 kt");
    assertThat(formOf(get(pathOf(first) + "/amend")))
        .containsAllEntriesOf(fields("label=ONE&where=" + ROUTE + "&levels=FL300&speed=250 kt"));

    var higher = amend(first, "levels=FL320");
    assertThat(pointsOf(higher)).isEqualTo(moved(first, 2_000, Duration.ZERO));
    assertThat(amend(higher, "label=UNO").volumes()).isEqualTo(higher.volumes());

    var faster = pointsOf(amend(higher, "speed=500 kt"));
    assertThat(faster.getFirst()).isEqualTo(pointsOf(higher).getFirst());
    assertThat(Duration.between(faster.getFirst().at(), faster.getLast().at()).toMinutes())
        .isEqualTo(14);
    assertThat(amend(higher, "label=").label()).isNull();
  }

  @Test
  void movesAreAppliedToWhatWasEntered() {
    Instant start = line.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MINUTES);
    var area =
        declare(
            "LOW",
            "where=5 NM around Zurich&levels=1000 ft AGL to 5000 ft AMSL&when="
                + start
                + " for 1 h");
    assertThat(visible(get(pathOf(area))))
        .contains("5 NM around Zurich", "1000 ft AGL–5000 ft AMSL")
        .doesNotContain("W84");

    submit(north, new NoticeRequest.Shift(area.entity(), 500L, 120L, null));

    assertThat(visible(get(pathOf(area)))).contains("1500 ft AGL–5500 ft AMSL");
    var later = amend(area, "when=" + start.plusSeconds(600)).volumes().getFirst();
    assertThat(later.start()).isEqualTo(start.plusSeconds(600));
    assertThat(later.end()).isEqualTo(start.plusSeconds(4_200));
    assertThat(visible(get(pathOf(area)))).contains("1500 ft AGL–5500 ft AMSL");
  }

  @Test
  void routeOfBlocksKeepsItsTimesWithoutTheBuffer() {
    Instant start = line.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MINUTES);
    var route =
        new NoticeRequest.Route(
            List.of("10N 10E", "10N 11E"), null, "fl100", "FL120", start.toString(), "+15", null);
    submit(north, NoticeRequest.Declare.builder("transit").label("BLOCKS").route(route).build());
    var flight = flightNamed("BLOCKS");

    var entered = north.notices().enteredFlight(flight.entity(), 1).orElseThrow();
    assertThat(entered.levels()).containsExactly("FL100", "FL120");
    assertThat(List.of(entered.start(), entered.end()))
        .containsExactly(start, start.plusSeconds(900));
    assertThat(amend(flight, "category=patrol").volumes()).isEqualTo(flight.volumes());
  }

  @Test
  void amendmentThatRestatesTheVolumesKeepsWhatWasEntered() {
    var flight = declare("KEPT", "where=" + ROUTE + "&levels=FL360&when=+5&speed=250 kt");
    submit(north, new NoticeRequest.ChangeState(flight.entity(), NoticeStatus.ACTIVATED));

    assertThat(amend(flight, "label=STILL").volumes()).isEqualTo(flight.volumes());
    assertThat(visible(get(pathOf(flight)))).contains(ROUTE, "FL360", "250 kt");
  }

  @Test
  void recordedPathIsDescribedAndMovedAsAWhole() {
    var model = declare("MODEL", "where=" + ROUTE + "&levels=FL400&when=+40&speed=400 kt");
    var volumes = model.volumes().stream().map(FieldReader::toExactRequestVolume).toList();
    submit(north, NoticeRequest.Declare.builder("transit").label("PATH").volumes(volumes).build());
    var flight = flightNamed("PATH");

    assertThat(visible(get(pathOf(flight))))
        .contains("179° true 5 NM from Zurich to Geneva", "FL400");
    assertThat(html(send(get(pathOf(flight) + "/amend"), "levels=FL400-420")))
        .contains("data-note=\"levels\" class=\"bad\"", "as a whole");
    assertThat(pointsOf(amend(flight, "levels=FL420")))
        .isEqualTo(moved(flight, 2_000, Duration.ZERO));

    assertThat(pointsOf(repeat(flight))).isEqualTo(moved(flight, 0, Duration.ofDays(1)));
  }

  @Test
  void endedFlightOffersOnlyItsRepetition() {
    Instant start = line.now().truncatedTo(ChronoUnit.MINUTES);
    var flight =
        declare("DAILY", "where=5 NM around 20N 20E&levels=FL100-110&when=" + start + " for 1 h");
    String state = "/act" + pathOf(flight) + "/state";

    String next = nextAddress(post(state, fields("page=/flights&show=OURS&version=1&state=ENDED")));

    assertThat(next).startsWith("/flights?show=OURS&select=flight:" + flight.entity());
    assertThat(get(next))
        .contains("id=\"flight-" + flight.entity() + "\" class=\"past\" aria-current=\"true\"");
    assertThat(get("/flights")).doesNotContain("DAILY");
    assertThat(visible(get(pathOf(flight)))).contains(">Repeat<").doesNotContain("<form", "/amend");

    var copy = repeat(flight).volumes().getFirst();
    assertThat(copy.start()).isEqualTo(start.plus(Duration.ofDays(1)));
    assertThat(copy)
        .usingRecursiveComparison()
        .ignoringFields("start", "end")
        .isEqualTo(flight.volumes().getFirst());
  }

  @Test
  void secondOfficersAmendmentIsRefusedAndThenKeepsTheFirstOnes() {
    var flight = declare("BOTH", "where=" + ROUTE + "&levels=FL240&when=+50&speed=250 kt");
    String staleForm = get(pathOf(flight) + "/amend");
    amend(flight, "levels=FL260");

    String returned = html(send(staleForm, "speed=300 kt"));

    assertThat(returned).contains("it is now version 2", "Someone else has changed this flight");
    nextAddress(send(returned, ""));
    assertThat(visible(get(pathOf(flight)))).contains("FL260", "300 kt");
  }

  @Test
  void conflictAppearsInItsRowAndItsReportDoesNotLeadTheMessages() {
    var area =
        new NoticeRequest.Volume(
            List.of("5 NM around 30N 30E"), null, "FL100", "FL110", "+30", "for 1 h", null);
    submit(
        south,
        NoticeRequest.Declare.builder("patrol").label("SECRET").volumes(List.of(area)).build());
    submit(south, MessageRequest.Send.toAll(MessageKind.TEXT, "Good morning.", null));
    var flight = declare("CLASH", "where=5 NM around 30N 30E&levels=FL100-110&when=+30 for 1 h");
    TwoPartyLine.awaitJson(
        line.northData,
        "conflict list",
        all -> TwoPartyLine.hasElementWithField(all, "toBeAnsweredHere", "true"));
    String name = north.conflicts().conflicts(false).getFirst().name();

    assertThat(visible(get("/flights?show=CONFLICTS")))
        .contains("CLASH", name, "flights (1)")
        .doesNotContain("SECRET");
    assertThat(get("/flights").replaceAll("<[^>]*>", "")).contains("1 with South");
    assertThat(visible(get("/search?q=" + name))).contains("Conflict " + name + ": CLASH");
    assertThat(visible(get("/messages"))).contains("Good morning.").doesNotContain(name);
    assertThat(visible(get("/messages?show=all"))).contains("Good morning.", name, "CLASH");
    assertThat(visible(get(pathOf(flight)))).contains("Find a free level");

    amend(flight, "levels=FL150-160");
    TwoPartyLine.awaitJson(line.northData, "conflict list", all -> all.isEmpty());
    assertThat(visible(get(pathOf(flight)))).doesNotContain("Find a free level", "Move it");
  }

  @Test
  void searchShowsALiftingInWords() {
    var stop = north.submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null));
    String id = Objects.requireNonNull(stop.id());
    submit(north, new MessageRequest.Lift(id));

    assertThat(visible(get("/search?q=stop")).replaceAll("<[^>]*>", ""))
        .contains("is no longer in effect")
        .doesNotContain(id);
  }
}
