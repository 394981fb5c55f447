package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.query.ItemKind;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.ImportViews.ItemDetails;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SpreadsheetViews;
import hotline.node.base.CheckLimits;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a danger is still found among many others, and that a cut is reported. */
@GateTest
class LimitsOfChecksTest {
  private static final CheckLimits LOW = new CheckLimits(2, 2, 2, 2, 2, 2);

  private CrowdedLine line;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    line = new CrowdedLine(folder);
  }

  @AfterEach
  void stop() throws IOException {
    line.close();
  }

  private String cautionsOfReady(String flight) {
    return line.answerTo(new NoticeRequest.Ready(flight), flight).cautions().toString();
  }

  private List<String> titlesOf(ItemKind kind) {
    return line.list().stream()
        .filter(each -> each.kind() == kind)
        .map(each -> each.title().toString())
        .toList();
  }

  @Test
  void everyOneOfManyKeepOutsIsChecked() {
    for (int place = 0; place < 30; place++) {
      line.keepOut(place);
    }
    line.settle();

    for (int place = 0; place <= 30; place++) {
      var flight = line.flight("KEEP1", place, 0, "FL150", 3 * 3_600);
      assertThat(line.north().flightChecks().checkFlight(flight).free()).isEqualTo(place == 30);
    }
  }

  @Test
  void floodOfKeepOutsIsNamedAndSwitchesNoEarlierOneOff() throws IOException {
    line.restartNorthWith(LOW);
    var elsewhere = line.flight("AWAY1", 9, 0, "FL150", 3_600);
    String flight = line.declare(line.north(), line.flight("AWAY2", 8, 0, "FL150", 3_600));
    line.keepOut(0);
    line.settle();
    String second = line.keepOut(1);
    line.keepOut(2);
    line.settle();

    var first = line.north().flightChecks().checkFlight(line.flight("KEEP1", 0, 0, "FL150", 3_600));
    assertThat(first.summary().toString()).contains("crosses", "South has more keep-outs");
    assertThatThrownBy(() -> line.north().flightChecks().checkFlight(elsewhere))
        .hasMessageContaining("South has more keep-outs");
    var climb = new NoticeRequest.Shift(flight, 2_000L, 0L, null, null, true);
    assertThat(line.north().submit(climb).code()).isEqualTo("not-known");

    assertSucceeded(line.north().submit(new KeepOutRequest.CheckKeepOut(second, false, "Ann")));
    assertThat(line.north().flightChecks().checkFlight(elsewhere).free()).isTrue();
    assertSucceeded(line.north().submit(climb));
  }

  /**
   * The ledger's summary is the only source in memory for a keep-out that the state has dropped.
   */
  @Test
  void keepOutsThatMayNotBeInMemoryAreReportedEvenIfNoneIsTooMany() throws IOException {
    line.restartNorthWith(LOW);
    for (int place = 0; place < 5; place++) {
      String id = line.keepOut(place);
      line.settle();
      assertSucceeded(line.north().submit(new KeepOutRequest.CheckKeepOut(id, false, "Ann")));
      assertThat(
              line.north()
                  .noticePreviews()
                  .preview(line.flight("AWAY1", 9, 0, "FL150", 600))
                  .gaps())
          .hasSize(place < 4 ? 0 : 1);
    }
    line.nodes.waitUntil(() -> titlesOf(ItemKind.KEEP_OUTS_UNCHECKED).size() == 1, "it is listed");
  }

  @Test
  void readyNamesAWarningAfterAThousandMessages() {
    String flight = line.declare(line.north(), line.flight("CROW1", 0, 0, "FL150", 605));
    line.alarm(MessageKind.WARNING, 0);
    for (int i = 0; i < 1_010; i++) {
      line.southSends(MessageRequest.Send.toAll(MessageKind.TEXT, "Routine.", null));
    }
    line.settle();

    assertThat(cautionsOfReady(flight)).contains("A WARNING from South");
  }

  @Test
  void floodOfAlarmsIsNamedAsItsSendersDoing() throws IOException {
    line.restartNorthWith(LOW);
    String flight = line.declare(line.north(), line.flight("CROW1", 0, 0, "FL150", 605));
    line.alarm(MessageKind.WARNING, 5);
    line.alarm(MessageKind.WARNING, 6);
    assertThat(cautionsOfReady(flight)).doesNotContain("South");

    line.alarm(MessageKind.WARNING, 7);
    assertThat(cautionsOfReady(flight)).contains("South has sent more alarms");
  }

  @Test
  void cautionCountsTheFlightsOffPlanThatItDoesNotName() throws IOException {
    line.restartNorthWith(LOW);
    String flight = line.declare(line.north(), line.flight("CROW1", 0, 0, "FL150", 60));
    for (int i = 0; i < 5; i++) {
      String other =
          line.declare(line.north(), line.flight("OFF" + i, 0, 0, "FL" + (200 + 20 * i), 0));
      for (NoticeStatus state : List.of(NoticeStatus.ACTIVATED, NoticeStatus.NONCONFORMING)) {
        assertSucceeded(line.north().submit(new NoticeRequest.ChangeState(other, state)));
      }
    }

    assertThat(cautionsOfReady(flight)).containsPattern("declared: OFF\\d, OFF\\d, \\+3");
  }

  @Test
  void everyOneOfManyLateFlightsSoundsForTheFlightThatItWillMeet() {
    SortedMap<String, Integer> placeByFlight = new TreeMap<>();
    for (int place = 0; place < 104; place++) {
      String flight =
          line.declare(line.north(), line.flight("LATE" + place, place, 0, "FL150", -600));
      // The node does not amend a flight that is first reported off its plan.
      for (NoticeStatus state : List.of(NoticeStatus.NONCONFORMING, NoticeStatus.ACTIVATED)) {
        assertSucceeded(line.north().submit(new NoticeRequest.ChangeState(flight, state)));
      }
      placeByFlight.put(flight, place);
    }
    var ends = List.of(placeByFlight.firstEntry(), placeByFlight.lastEntry());
    ends.forEach(each -> line.southSends(line.flight("CROW", each.getValue(), 0, "FL150", 0)));
    line.settle();

    assertThat(line.north().flightAttention().lateFlights()).hasSize(104);
    for (var each : ends) {
      assertThat(line.list())
          .anyMatch(item -> item.key().startsWith("late:" + each.getKey()) && item.sounds());
    }
  }

  @Test
  void listCountsTheOwnConflictsThatHaveNoItem() {
    for (int i = 0; i < 15; i++) {
      String flight = line.declare(line.north(), line.flight("SAME" + i, 0, 0, "FL150", 0));
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED)));
    }
    line.settle();

    assertThat(titlesOf(ItemKind.OWN_MEETING))
        .hasSize(100)
        .satisfiesOnlyOnce(each -> assertThat(each).endsWith("(further such conflicts: 5)"));
  }

  @Test
  void importSaysHowManyRowsItHasNotCompared() throws IOException {
    line.restartNorthWith(LOW);
    var rows = new StringBuilder(line.row("FIRST", 0, 60) + line.row("TWIN", 0, 60));
    for (int place = 1; place <= SpreadsheetViews.ROWS_PER_PAGE + 3; place++) {
      rows.append(line.row("ROW" + place, place, 61));
    }

    List<ItemDetails> page = line.review(rows.toString()).details();

    assertThat(page.getFirst().meetings()).containsExactly("TWIN");
    assertThat(page.getLast().meetings()).isNull();
    assertThat(page.getLast().gaps()).singleElement().asString().contains("3 further flights");
  }

  @Test
  void plannerAndPreviewSayThatASilentPartyMayHaveOtherFlights() throws IOException {
    var draft = line.flight("ALONE1", 0, 0, "FL150", 3_600);
    String flight = line.declare(line.north(), draft);
    line.nodes.stop(TwoNodes.SOUTH);
    line.nodes.waitUntil(
        () -> !line.north().noticePreviews().preview(draft).gaps().isEmpty(), "South is missed");

    assertThat(line.north().planner().findMoves(flight).caution())
        .asString()
        .contains("no answer from");
    assertThat(new PlannerFixture(line.nodes).createPlan(line.north(), false).summary().toString())
        .contains("no answer from");
  }
}
