package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.OutlookApi.FlightOutlook;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.DeclarationBuilder;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.Certainty;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.console.Console;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the day board sends, and which choices it applies, on two real nodes. */
@GateTest
class DayBoardTest {
  private static final AtomicInteger AREAS = new AtomicInteger();

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi north;
  private static LineApi south;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(folder);
    north = line.startNode(line.northData).api();
    south = line.startNode(line.southData).api();
    line.agreeOnFirstTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static FlightViews.Notice declare(
      LineApi node, String label, String place, String time, boolean broad) {
    return declareArea(node, label, place, "FL100 FL110 " + time + " 10", broad);
  }

  /** Declares an area whose extent is given as its floor, ceiling, start and minutes. */
  private static FlightViews.Notice declare(LineApi node, String place, String extent) {
    return declareArea(node, "AREA" + AREAS.incrementAndGet(), place, extent, false);
  }

  private static FlightViews.Notice declareArea(
      LineApi node, String label, String place, String extent, boolean broad) {
    List<String> parts = List.of(extent.split(" ", -1));
    var area =
        new NoticeRequest.Volume(
            List.of("3 NM around " + place),
            null,
            parts.get(0),
            parts.get(1),
            "2030-03-04T" + parts.get(2) + "Z",
            "for " + parts.get(3) + " min",
            null);
    return submit(
        node, label, NoticeRequest.Declare.builder("patrol").broad(broad).volumes(List.of(area)));
  }

  private static FlightViews.Notice declareRoute(LineApi node, String legs, String start) {
    var route =
        new NoticeRequest.Route(
            List.of(legs), null, null, null, "2030-03-04T" + start + "Z", null, null);
    return submit(
        node,
        "ROUTE" + AREAS.incrementAndGet(),
        NoticeRequest.Declare.builder("patrol").route(route));
  }

  private static FlightViews.Notice submit(LineApi node, String label, DeclarationBuilder flight) {
    var reply = node.submit(flight.label(label).build());
    assertThat(reply.done()).as(reply.toString()).isTrue();
    TwoPartyLine.awaitConfirmed(line.southData);
    return node.notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst()
        .orElseThrow();
  }

  private static String select(FlightViews.Notice flight, long feet, long seconds) {
    var query =
        Map.of(
            "select", List.of("flight:" + flight.entity()),
            "version", List.of("1"),
            "feet", List.of("" + feet),
            "seconds", List.of("" + seconds));
    return board(query);
  }

  private static String board(Map<String, List<String>> query) {
    var request = new Pages.Request("GET", "/flights", query, Map.of(), "t", Map.of());
    return new String(new Console(north).renderPage(request).body(), UTF_8);
  }

  private static FlightOutlook outlook(FlightViews.Notice flight, long seconds) {
    return north.outlooks().outlook(flight.entity(), new SuggestedMove(0, seconds)).orElseThrow();
  }

  private static List<Object> traces() {
    return List.of(
        north.disclosures().disclosures(1_000),
        south.disclosures().disclosures(1_000),
        north.notices().notices(true).stream().map(FlightViews.Notice::version).toList());
  }

  @Test
  void climbIntoAnOrbitIsMetAtItsOwnLevels() {
    var _ = declare(south, "12.1N 12E", "FL030 FL050 10:08 10");
    String legs =
        "12N 12E [take off 500 ft, 130 kt, rate 500 ft/min] to 12.1N 12E [FL140-150, stay 60 min, 8"
            + " NM] to 12.6N 12E";
    var own = declareRoute(north, legs, "10:00");
    awaitConflicts(own, 1);

    assertThat(select(own, 0, 0).replaceAll("<[^>]*>", ""))
        .contains("at FL030–050")
        .doesNotContain("The orbit meets");
  }

  @Test
  void boardNamesTheRatesAndElevationsIfNoLevelHelps() {
    var _ = declare(south, "24.2N 24E", "FL050 FL070 10:00 60");
    var own = declareRoute(north, "24N 24E [take off, 200 kt] to 26N 24E [FL200]", "10:00");
    awaitConflicts(own, 1);

    assertThat(select(own, 0, 0))
        .contains("No level helps", "750 ft/min", "give the elevations of its bases");
  }

  @Test
  void climbBetweenTwoPartsOfAStayBelongsToTheOrbit() {
    var _ = declare(south, "13.5N 14E", "FL200 FL210 10:32 8");
    String legs =
        "13N 14E [take off 500 ft, 300 kt, rate 1000 ft/min] to 13.5N 14E [FL150, stay 20 min, 8"
            + " NM] to 13.5N 14E [FL260, stay 40 min, 8 NM] to 14N 14E";
    var own = declareRoute(north, legs, "10:00");
    awaitConflicts(own, 1);

    assertThat(select(own, 0, 0).replaceAll("<[^>]*>", "")).contains("The orbit meets");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void selectingSendsNothingAndOnlyApplyAsks(boolean broad) {
    String place = broad ? "20.2N 20.2E" : "30.2N 30.2E";
    var other = declare(south, "SOU" + broad, place, "10:47", false);
    var own = declare(north, "NOR" + broad, place, "10:02", broad);
    TwoPartyLine.awaitJson(
        line.northData,
        "notice list",
        all -> TwoPartyLine.hasElementWithField(all, "entity", other.entity()));
    List<Object> before = traces();

    assertThat(select(own, 0, 0))
        .contains("No known conflict")
        .doesNotContain("id=\"finding", "/reschedule", "value=\"ACTIVATED\"");
    assertThat(select(own, 2_000, 0)).contains("FL120–130", "/reschedule");
    assertThat(select(own, 0, 2_700)).contains("data-count=\"?\"", "does not know exactly");
    assertThat(select(own, Long.MIN_VALUE, 7))
        .contains("id=\"outlook")
        .doesNotContain("id=\"finding");
    assertThat(outlook(own, 0).times()).hasSize(broad ? 9 : 121);
    assertThat(outlook(own, 2_700).chosen().finding()).isEqualTo(Finding.NOT_KNOWN);
    assertThat(traces()).isEqualTo(before);

    var refused = north.submit(new NoticeRequest.Reschedule(own.entity(), null, 2_700L, null, 1));
    assertThat(refused.code()).isEqualTo(RefusalCodes.MOVE_CONFLICTS);
    assertThat(south.disclosures().disclosures(1_000)).isNotEqualTo(before.get(1));
    assertThat(outlook(own, 2_700).chosen().finding()).isEqualTo(Finding.CONFLICT);
    assertThat(select(own, 0, 2_700))
        .contains("It would create a conflict")
        .doesNotContain("/reschedule");

    Cli.runSuccessfully(
        "notice", "reschedule", "--data", line.northData, own.entity(), "--seconds", "-1800");
    assertThat(outlook(own, 0).takeOff()).isEqualTo("2030-03-04T09:32:00Z");
    assertThat(select(own, 2_000, 0))
        .as("a choice for the earlier version")
        .contains("id=\"outlook")
        .doesNotContain("id=\"finding");
  }

  /** Waits until a flight has so many conflicts, and South has sent its message about each. */
  private static List<FlightViews.Conflict> awaitConflicts(FlightViews.Notice own, int count) {
    Supplier<List<FlightViews.Conflict>> found =
        () ->
            north.conflicts().conflicts(false).stream()
                .filter(each -> each.ownEntity().equals(own.entity()))
                .toList();
    line.waitUntil(
        () ->
            found.get().size() == count
                && found.get().stream()
                    .allMatch(it -> it.certainty() == Certainty.EXACT && it.messageId() != null),
        "the conflicts");
    return found.get();
  }

  private static FlightViews.Conflict conflictWith(
      FlightViews.Notice other, List<FlightViews.Conflict> all) {
    return all.stream()
        .filter(it -> it.otherEntity().equals(other.entity()))
        .findAny()
        .orElseThrow();
  }

  /** Asserts that the node refuses a move that leaves one of two conflicts, and the board too. */
  private static void assertPartialMoveIsRefused(
      FlightViews.Notice own, long feet, long seconds, String why) {
    var reply =
        north.submit(new NoticeRequest.Reschedule(own.entity(), feet, seconds, null, 1, true));

    assertThat(reply.code()).as(reply.toString()).isEqualTo(RefusalCodes.MOVE_CONFLICTS);
    assertThat(reply.sentence().toString()).contains(why);
    assertThat(select(own, feet, seconds))
        .contains("</b> 1 conflict.", why)
        .doesNotContain("/reschedule");
  }

  @Test
  void partialMoveIsAppliedOnRequestAndAnswersOnlyTheConflictThatItEnds() {
    var below = declare(south, "40N 10E", "FL090 FL100 09:00 180");
    var deep = declare(south, "40N 10E", "FL050 FL200 09:00 180");
    var own = declare(north, "40N 10E", "FL100 FL110 10:00 10");
    List<FlightViews.Conflict> conflicts = awaitConflicts(own, 2);
    String ended = conflictWith(below, conflicts).messageId();
    String remaining = conflictWith(deep, conflicts).messageId();

    assertThat(outlook(own, 0).proposals())
        .containsExactly(
            new Prospect(new SuggestedMove(1_000, 0), 1, true),
            new Prospect(new SuggestedMove(-3_000, 0), 1, true));
    assertThat(select(own, 2_000, 0))
        .contains("</b> 1 conflict.", "name=\"partial\"", "name=\"answers\" value=\"" + ended);
    assertThat(north.submit(new NoticeRequest.Reschedule(own.entity(), 2_000L, 0L, null, 1)).code())
        .as("a request that does not ask for it")
        .isEqualTo(RefusalCodes.MOVE_CONFLICTS);
    var untrue =
        north.submit(new NoticeRequest.Reschedule(own.entity(), 2_000L, 0L, remaining, 1, true));
    assertThat(untrue.sentence().toString()).contains("WILCO to a conflict that would remain");
    var reply =
        north.submit(new NoticeRequest.Reschedule(own.entity(), 2_000L, 0L, ended, 1, true));

    assertThat(reply.done()).as(reply.toString()).isTrue();
    assertThat(awaitConflicts(own, 1).getFirst().otherEntity()).isEqualTo(deep.entity());
  }

  @Test
  void partialMoveMustNotLengthenAConflict() {
    declare(south, "42N 10E", "FL100 FL110 09:52 10");
    declare(south, "42N 10E", "FL100 FL110 10:08 30");
    var own = declare(north, "42N 10E", "FL100 FL110 10:00 10");
    awaitConflicts(own, 2);

    assertPartialMoveIsRefused(own, 0, 480, "longer or closer");
  }

  @Test
  void partialMoveMustNotComeCloserInHeight() {
    declare(south, "44N 10E", "FL090 FL100 09:00 180");
    declare(south, "44N 10E", "FL110 FL140 09:00 180");
    var own = declare(north, "44N 10E", "FL100 FL110 10:00 10");
    awaitConflicts(own, 2);

    assertPartialMoveIsRefused(own, 2_000, 0, "longer or closer");
  }

  @Test
  void partialMoveMustNotCloseUpOnAFlightAlongTheSameTrack() {
    // At 300 kt, South passes 14N 12E at 10:00:50, which is 4 NM behind North.
    declareRoute(south, "13N 12E [FL100, 300 kt] to 16N 12E", "09:48:50");
    declare(south, "14N 12E", "FL100 FL110 09:50 10");
    var own = declareRoute(north, "14N 12E [FL100, 300 kt] to 14.8N 12E", "10:00");
    awaitConflicts(own, 2);

    assertPartialMoveIsRefused(own, 0, 60, "longer or closer");
  }

  @Test
  void partialMoveMustNotTakeThePrivateRouteIntoAFlightThatOnlyTheBlocksMet() {
    declare(south, "46.2N 20.2E", "FL100 FL110 10:00 3");
    declare(south, "46.2N 20.2E", "FL100 FL110 10:09 10");
    var own = declareArea(north, "HIDDEN", "46.2N 20.2E", "FL100 FL110 10:02 3", true);
    awaitConflicts(own, 2);

    assertPartialMoveIsRefused(own, 0, 900, "longer or closer");
  }

  @Test
  void partialMoveMustNotEndTheArrangementOfAConflictThatRemains() {
    declare(south, "48N 10E", "FL090 FL100 09:00 180");
    var deep = declare(south, "48N 10E", "FL050 FL200 09:00 180");
    var own = declare(north, "48N 10E", "FL100 FL110 10:00 10");
    String conflict = conflictWith(deep, awaitConflicts(own, 2)).reference();
    var proposed =
        north.submit(
            new ArrangementRequest.Propose(
                conflict, ArrangementForm.LEVELS, "FL100", "FL080", null, null, null));
    assertThat(proposed.done()).as(proposed.toString()).isTrue();
    var agreement =
        new ArrangementRequest.Decide(
            Objects.requireNonNull(proposed.id()), ArrangementRequest.Step.AGREE);
    line.waitUntil(() -> south.submit(agreement).done(), "South agrees");
    line.waitUntil(() -> select(own, 0, 0).contains("conflict-number hollow"), "the hollow number");

    assertThat(outlook(own, 0).chosen().conflicts()).isEqualTo(2);
    assertPartialMoveIsRefused(own, 2_000, 0, "end the arrangement");
  }

  @Test
  void flightIsNotRescheduledOntoAnotherOfOurs() {
    var first = declare(north, "FIRST", "10N 10E", "10:00", false);
    declare(north, "SECOND", "10N 10E", "10:30", false);

    var reply = north.submit(new NoticeRequest.Reschedule(first.entity(), null, 1_800L, null, 1));

    assertThat(reply.code()).isEqualTo(RefusalCodes.MOVE_CONFLICTS);
    assertThat(reply.sentence().toString()).contains("SECOND");
  }

  @Test
  void flightThatEntersAKeepOutIsMarkedAndCountsAsAConflict() {
    var flight = declare(north, "CLOSED", "5N 10E", "10:00", false);
    String row = "id=\"flight-" + flight.entity();
    var onlyConflicts = Map.of("show", List.of("conflicts"));
    assertThat(board(onlyConflicts)).doesNotContain(row, "mark keep-out");

    var area =
        new KeepOutRequest.KeepOutVolume(List.of("5N 10E"), "9 NM", null, null, null, null, null);
    var sent = north.submit(new KeepOutRequest.SendKeepOut(area, null));

    assertThat(sent.done()).as(sent.toString()).isTrue();
    line.waitUntil(() -> board(onlyConflicts).contains(row), "the row");
    assertThat(board(onlyConflicts)).contains("mark keep-out");
  }
}
