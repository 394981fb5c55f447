package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.OutlookApi.FlightOutlook;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.console.Console;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the day board sends to another party, on two real nodes. */
@GateTest
class DayBoardTest {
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
    var area =
        new NoticeRequest.Volume(
            List.of("3 NM around " + place),
            null,
            "FL100",
            "FL110",
            "2030-03-04T" + time + "Z",
            "for 10 min",
            null);
    var reply =
        node.submit(
            NoticeRequest.Declare.builder("patrol")
                .label(label)
                .broad(broad)
                .volumes(List.of(area))
                .build());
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
        .contains("As declared")
        .doesNotContain("/reschedule", "value=\"ACTIVATED\"");
    assertThat(select(own, 2_000, 0)).contains("trace proposed", "/reschedule");
    assertThat(select(own, 0, 2_700)).contains("trace proposed", "does not know exactly");
    assertThat(select(own, Long.MIN_VALUE, 7)).contains("As declared");
    assertThat(outlook(own, 0).times()).hasSize(broad ? 9 : 121);
    assertThat(outlook(own, 2_700).chosen().finding()).isEqualTo(Finding.NOT_KNOWN);
    assertThat(traces()).isEqualTo(before);

    var refused = north.submit(new NoticeRequest.Reschedule(own.entity(), null, 2_700L, null, 1));
    assertThat(refused.code()).isEqualTo(RefusalCodes.MOVE_CONFLICTS);
    assertThat(south.disclosures().disclosures(1_000)).isNotEqualTo(before.get(1));
    assertThat(outlook(own, 2_700).chosen().finding()).isEqualTo(Finding.CONFLICT);
    assertThat(select(own, 0, 2_700)).contains("In the way").doesNotContain("/reschedule");

    Cli.runSuccessfully(
        "notice", "reschedule", "--data", line.northData, own.entity(), "--seconds", "-1800");
    assertThat(outlook(own, 0).takeOff()).isEqualTo("2030-03-04T09:32:00Z");
    assertThat(select(own, 2_000, 0))
        .as("a choice for the earlier version")
        .contains("As declared");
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
  void twoMovesAtOnceDoNotTakeTheSameAirspace() throws Exception {
    var first = declare(north, "EARLY", "15N 10E", "10:00", false);
    var second = declare(north, "LATE", "15N 10E", "11:00", false);
    List<Callable<Reply>> moves =
        List.of(
            () -> north.submit(new NoticeRequest.Reschedule(first.entity(), null, 1_800L, null, 1)),
            () ->
                north.submit(
                    new NoticeRequest.Reschedule(second.entity(), null, -1_800L, null, 1)));

    try (ExecutorService officers = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(officers.invokeAll(moves))
          .extracting(Future::resultNow)
          .filteredOn(reply -> !reply.done())
          .extracting(Reply::code)
          .containsExactly(RefusalCodes.MOVE_CONFLICTS);
    }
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
    Await.atMost(Duration.ofMinutes(1)).until(() -> board(onlyConflicts).contains(row), "the row");
    assertThat(board(onlyConflicts)).contains("mark keep-out");
  }
}
