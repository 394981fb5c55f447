package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.FlightCheck;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.FlightViews;
import hotline.console.Console;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Enters and checks flights on the page, on the command line and through the API of two real nodes.
 * Each test uses its own place or levels, so that the tests do not conflict.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GateTest
class FlightEntryTest {
  private static final String ZURICH_ROUTE = "Zurich to 46.24 N 6.11 E [airborne]";

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi northApi;
  private static LineApi southApi;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(folder);
    northApi = line.startNode(line.northData).api();
    southApi = line.startNode(line.southData).api();
    line.agreeOnFirstTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  /**
   * Posts a form. Returns the page that is shown in response, or an empty string if the form was
   * accepted.
   */
  private static String postForm(LineApi node, String path, String fields) {
    Map<String, List<String>> form =
        Stream.of(fields.split("&"))
            .map(each -> each.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> List.of(pair[1])));
    var request = new Pages.Request("POST", path, Map.of(), form, "t", Map.of());
    String page = new String(new Console(node).renderPage(request).body(), UTF_8);
    return page.replaceAll("</?(bdi|time)[^>]*>", "");
  }

  private static String submitFlightForm(LineApi node, String fields) {
    return postForm(node, "/act/notices", "page=/notices/new&category=patrol&" + fields);
  }

  private static FlightViews.Notice findNoticeByLabel(LineApi node, String label) {
    return node.notices().notices(true).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst()
        .orElseThrow();
  }

  private static Outline toOutline(FlightViews.Volume volume) {
    List<Long> flat = volume.outlineLatLngNanodegrees();
    return new Outline(
        IntStream.range(0, flat.size() / 2)
            .mapToObj(i -> new Position(flat.get(2 * i), flat.get(2 * i + 1)))
            .toList());
  }

  @Test
  void routeWithLevelBandBecomesBlocksAlongTrack() {
    // The flight covers two degrees of the equator in 20 minutes, or 0.1 degrees per minute.
    Instant departure = line.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MINUTES);
    String fields = "label=BAND&where=0N 0E to 0N 2E&levels=FL100-200&when=" + departure;
    assertThat(submitFlightForm(northApi, fields + " for 20 min")).isEmpty();

    List<FlightViews.Volume> volumes = findNoticeByLabel(northApi, "BAND").volumes();
    assertThat(volumes)
        .allSatisfy(volume -> {
          assertThat(volume.path()).isNull();
          assertThat(volume.band().text()).isEqualTo("FL100–FL200");
        });
    for (int second = 0; second <= 1_200; second += 20) {
      Instant at = departure.plusSeconds(second);
      List<Outline> active =
          volumes.stream()
              .filter(volume -> !at.isBefore(volume.start()) && at.isBefore(volume.end()))
              .map(FlightEntryTest::toOutline)
              .toList();
      double lng = second / 600.0;
      // 0.04 degrees of latitude are 2.4 NM, and 0.05 degrees are 3.0 NM.
      assertThat(active).anyMatch(each -> each.contains(Position.ofDegrees(0.04, lng)));
      assertThat(active).noneMatch(each -> each.contains(Position.ofDegrees(0.05, lng)));
      assertThat(active).noneMatch(each -> each.contains(Position.ofDegrees(0, lng + 0.4)));
    }
  }

  @Test
  void commandDeclaresARouteAtOneLevelAsAPathAndReadsItBack() {
    var run =
        Cli.runSuccessfully(
            "notice declare --category transit --label LEVEL --level FL400 --start +90 --data",
            line.northData,
            new Cli.ArgumentGroup(
                "--route",
                Cli.singleArgument(ZURICH_ROUTE),
                "--speed",
                Cli.singleArgument("250 kt")));
    assertThat(run.toString()).contains("Route Zurich to ", "(124.1 NM)", "250 kt, FL400");
    assertThat(findNoticeByLabel(northApi, "LEVEL").volumes())
        .hasSize(15)
        .allSatisfy(
            volume -> assertThat(volume.path()).allMatch(point -> point.endsWith("40000 ft STD")));
  }

  @Test
  void formEchoesRouteAndShowsEachErrorAtItsField() {
    String typing = "checked=/act/notices&category=patrol&levels=FL300-320&";
    assertThat(
            postForm(
                northApi, "/act/check", typing + "where=" + ZURICH_ROUTE + "&when=+30 for 30 min"))
        .contains(
            "Route Zurich to ", "Ground speed 248 kt.", "The pilot must stay on the centre line");
    Map.of(
            "where=Zurich to Zurich&when=+30&speed=250 kt",
            "where",
            "where=" + ZURICH_ROUTE + "&when=+30&speed=9000 kt",
            "speed",
            "where=5 NM around Zurich&when=+30 for 1 h&speed=250 kt",
            "speed",
            "where=" + ZURICH_ROUTE + "&when=+30",
            "when",
            "where=" + ZURICH_ROUTE + "&when=+30 for 1 h&speed=250 kt",
            "when")
        .forEach((fields, invalidField) ->
            assertThat(submitFlightForm(northApi, "levels=FL300&" + fields))
                .as(fields)
                .containsOnlyOnce("\" class=\"bad\"")
                .contains("data-note=\"" + invalidField + "\" class=\"bad\""));
  }

  @Test
  void routeThatNeedsTooManyVolumesIsRefusedWithTheLimit() {
    var slow =
        new NoticeRequest.Route(List.of(ZURICH_ROUTE), "FL050", null, null, "+30", null, "10 kt");
    Reply reply = northApi.submit(NoticeRequest.Declare.builder("patrol").route(slow).build());
    assertThat(reply.code()).isEqualTo("too-many-volumes");
    assertThat(reply.sentence()).contains("256 volumes", "in parts");
  }

  private static String formatTimeOfDay(Instant at) {
    return LocalTime.ofInstant(at, ZoneOffset.UTC).toString();
  }

  @Test
  void timesOfDayAroundPresentResolveToFlightInProgress() {
    Instant now = line.now().truncatedTo(ChronoUnit.MINUTES);
    List<NoticeRequest.Volume> legs =
        Stream.of(-70, -40, -10, 20)
            .map(minutes -> now.plus(Duration.ofMinutes(minutes)))
            .map(from ->
                new NoticeRequest.Volume(
                    List.of("5 NM around 10N 10E"),
                    null,
                    "FL100",
                    "FL110",
                    formatTimeOfDay(from),
                    formatTimeOfDay(from.plusSeconds(1_800)),
                    null))
            .toList();
    assertThat(
            northApi
                .submit(NoticeRequest.Declare.builder("patrol").label("LEGS").volumes(legs).build())
                .done())
        .isTrue();
    assertThat(findNoticeByLabel(northApi, "LEGS").volumes())
        .extracting(volume -> Duration.between(now, volume.start()).toMinutes())
        .containsExactly(-70L, -40L, -10L, 20L);

    Instant morning = now.minus(Duration.ofHours(14));
    Cli.runSuccessfully(
        "breach claim north Outside. --clause 7 --data",
        line.southData,
        new Cli.ArgumentGroup(
            "--start", formatTimeOfDay(morning), "--end", formatTimeOfDay(now.plusSeconds(600))));
    assertThat(southApi.breachClaims().breaches().getFirst().from()).isEqualTo(morning);
  }

  /**
   * Declares a flight for North, and waits until South's node has received it and is connected to
   * the host.
   */
  private static void declareNorthFlight(String label, String fields) {
    assertThat(submitFlightForm(northApi, "label=" + label + "&" + fields)).isEmpty();
    String entity = findNoticeByLabel(northApi, label).entity();
    TwoPartyLine.awaitJson(
        line.southData,
        "notice list",
        all -> TwoPartyLine.hasElementWithField(all, "entity", entity));
    TwoPartyLine.awaitJson(
        line.southData,
        "status show",
        shown -> shown.at("/line/record/sequencer").asString().equals("REACHED"));
  }

  /** Returns the hidden fields of the form that declares the alternative. */
  private static String alternativeFormFields(String page) {
    String form = page.substring(page.indexOf("id=\"alternative\""));
    return Pattern.compile("name=\"([\\w-]+)\" value=\"([^\"]*)\"")
        .matcher(form.substring(0, form.indexOf("</form>")))
        .results()
        .map(field -> field.group(1) + "=" + field.group(2))
        .collect(Collectors.joining("&"));
  }

  @Test
  void pageShowsTheExactConflictAndDeclaresTheAlternative() {
    declareNorthFlight("BLOCK", "where=10 NM around 20N 20E&levels=FL100-200&when=+10 for 3 h");
    String flight = "label=AREA&where=5 NM around 20N 20E&levels=FL190-220&when=+60 for 1 h";
    String page = submitFlightForm(southApi, "do=check&" + flight);
    assertThat(page).contains("1 conflict", "Free alternative: 2000 ft up (FL210–FL240");
    assertThat(southApi.notices().notices(true)).noneMatch(each -> "AREA".equals(each.label()));

    assertThat(postForm(southApi, "/act/notices", alternativeFormFields(page))).isEmpty();
    assertThat(findNoticeByLabel(southApi, "AREA").volumes())
        .singleElement()
        .satisfies(volume -> assertThat(volume.band().text()).isEqualTo("FL210–FL240"));

    String route = "label=OVER&where=20N 19E to 20N 21E&levels=FL240&when=+80&speed=300 kt";
    declareNorthFlight("SLAB", "where=5 NM around 20N 20.7E&levels=FL230-240&when=+10 for 3 h");
    assertThat(
            postForm(
                southApi,
                "/act/notices",
                alternativeFormFields(submitFlightForm(southApi, "do=check&" + route))))
        .isEmpty();
    assertThat(findNoticeByLabel(southApi, "OVER").volumes())
        .allSatisfy(
            volume -> assertThat(volume.path()).allMatch(at -> at.endsWith("25000 ft STD")));
  }

  @Test
  void alternativeOfARouteMovesInTimeAndIsItselfFree() {
    Instant noon = line.now().plusSeconds(7_200).truncatedTo(ChronoUnit.MINUTES);
    String until = noon.minusSeconds(3_600) + " to " + noon.plusSeconds(180);
    declareNorthFlight("TOWER", "where=3 NM around 30N 30E&levels=GND to UNL&when=" + until);
    var route =
        new NoticeRequest.Route(
            List.of("30N 30E", "30N 31E"), null, "FL100", "FL120", noon.toString(), null, "300 kt");
    FlightCheck check =
        southApi
            .flightChecks()
            .checkFlight(NoticeRequest.Declare.builder("transit").route(route).build());
    assertThat(check.free()).isFalse();

    // The corridor begins 30 s before the departure, and the move leaves a gap of a minute.
    var alternative = Objects.requireNonNull(check.alternative());
    assertThat(alternative.verticalFeet()).isZero();
    assertThat(alternative.start()).isEqualTo(noon.plusSeconds(300));
    FlightCheck again = southApi.flightChecks().checkFlight(alternative.notice());
    assertThat(again.free()).isTrue();
    assertThat(again.preview().conflicts()).isEmpty();
  }

  private static Cli.CommandResult runNoticeCheck(String place, String options) {
    return Cli.run(
        "notice check --category patrol --start +60 --end +30 " + options + " --data",
        line.southData,
        new Cli.ArgumentGroup("--at", Cli.singleArgument("5 NM around " + place)));
  }

  @Test
  void checkCommandDeclaresOnlyConflictFreeFlights() {
    declareNorthFlight("WIDE", "where=10 NM around 40N 40E&levels=FL100-200&when=+10 for 3 h");
    Cli.CommandResult noAlternative =
        runNoticeCheck("40N 40E", "--label DEEP --floor FL140 --ceiling FL160 --declare");
    assertThat(noAlternative.code()).isEqualTo(1);
    assertThat(noAlternative.err()).contains("No free level or time");
    assertThat(southApi.notices().notices(true)).noneMatch(each -> "DEEP".equals(each.label()));

    Cli.CommandResult conflict = runNoticeCheck("40N 40E", "--floor FL200 --ceiling FL220");
    assertThat(conflict.code()).isEqualTo(1);
    assertThat(conflict.out()).contains("enquiry", "conflict with", "1000 ft up");
    assertThat(runNoticeCheck("40N 40E", "--floor FL210 --ceiling FL230").code()).isZero();
    assertThat(
            runNoticeCheck("40N 40E", "--label TOP --floor FL200 --ceiling FL220 --declare").code())
        .isZero();
    assertThat(findNoticeByLabel(southApi, "TOP").band().text()).isEqualTo("FL210–FL230");
  }

  @Test
  void checkCommandNeitherMovesNorDeclaresAFlightThatMeetsAnOwnOne() {
    String levels = " --floor FL200 --ceiling FL220 --declare";
    assertThat(runNoticeCheck("44N 44E", "--label TANKER" + levels).code()).isZero();
    String meets = "--meets " + findNoticeByLabel(southApi, "TANKER").reference();

    Cli.CommandResult refused = runNoticeCheck("44N 44E", "--label VIPER" + levels);
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).contains("TANKER", meets);

    assertThat(runNoticeCheck("44N 44E", "--label VIPER " + meets + levels).code()).isZero();
    assertThat(findNoticeByLabel(southApi, "VIPER").band().text()).isEqualTo("FL200–FL220");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void checkIsIncompleteWhenPeerDoesNotAnswer() throws IOException {
    declareNorthFlight("NEAR", "where=10 NM around 50N 50E&levels=FL100-200&when=+10 for 3 h");
    northApi.submit(new RecordRequest.Sequencer(false));
    assertThat(
            submitFlightForm(
                northApi, "do=check&where=5 NM around 60S 0E&levels=FL100-110&when=+60 for 1 h"))
        .contains("The check is incomplete", "not accepting entries");
    line.stopNode(line.northData);
    String flight = "do=check&where=5 NM around 50N 50E&levels=FL210-220&when=+60 for 1 h";
    assertThat(submitFlightForm(southApi, flight))
        .contains("The check is incomplete")
        .doesNotContain("No conflict", "No free level");

    // Far from every known notice no enquiry is sent, but the copy of the record may be outdated.
    TwoPartyLine.awaitJson(
        line.southData,
        "status show",
        shown -> shown.at("/line/record/sequencer").asString().equals("UNREACHED"));
    Cli.CommandResult far = runNoticeCheck("60S 60W", "--floor FL200 --ceiling FL220");
    assertThat(far.code()).isEqualTo(1);
    assertThat(far.err()).contains("not-known", "no answer from north");
  }
}
