package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.notice.FlownLine.place;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.api.query.FlightCheck;
import hotline.api.query.ImportApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.line.terms.Zone;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that no check calls a flight or its alternative clear while something known is in its way.
 * The zone of the terms reaches about 110 NM from the base.
 */
@GateTest
class ClearFlightsTest {
  private static final String SUSPENDED = "South has suspended the line";
  private static final String REFUSED = "The record will refuse";

  private FlownLine line;

  @BeforeEach
  void startLine(@TempDir Path folder) throws IOException {
    var base = new Position(20_000_000_000L, 38_200_000_000L);
    var zone =
        new Zone(
            "base",
            "Base",
            Cells.covering(new Circle(base, 200_000_000), 8, 64),
            List.of(
                new Position(19_000_000_000L, 37_000_000_000L),
                new Position(19_000_000_000L, 39_000_000_000L),
                new Position(21_000_000_000L, 38_000_000_000L)));
    line = new FlownLine(folder, terms -> terms.toDraft().set(Zone.CLAUSE, List.of(zone)).build());
    line.beginSituation();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  @Test
  void alternativeLeavesAKeepOutOrIsNotOffered() {
    line.declare(SOUTH, line.crossing("CROW1", 0, "FL150", 7_200));
    NoticeRequest.Declare flight = line.crossing("HAWK1", 0, "FL150", 7_200);

    keepOut("FL145", "FL165");
    FlightCheck.FreeAlternative below = requireNonNull(check(flight).alternative());
    assertThat(check(below.notice()).free()).isTrue();

    keepOut("FL010", "FL400");
    assertThat(check(flight).alternative()).isNull();
  }

  @Test
  void noAlternativeIsOfferedInASuspendedZone() {
    line.declare(SOUTH, line.crossing("CROW1", 0, "FL150", 7_200));
    NoticeRequest.Declare flight = line.crossing("HAWK1", 0, "FL150", 7_200);
    assertThat(check(flight).alternative()).isNotNull();

    suspendZone();
    assertThat(check(flight).alternative()).isNull();
    assertThat(check(flight).summary().toString()).contains("is known to be free", SUSPENDED);
  }

  @Test
  void checkFormAndReviewAgreeWithTheRulesAboutASuspendedZone() {
    suspendZone();
    NoticeRequest.Declare inside = line.crossing("INSIDE", 0, "FL150", 7_200);
    NoticeRequest.Declare partly = line.sortie("PARTLY", 7_200);

    for (NoticeRequest.Declare each : List.of(inside, partly)) {
      FlightCheck check = check(each);
      assertThat(check.free()).isFalse();
      assertThat(check.summary().toString()).containsOnlyOnce(SUSPENDED);
      String gaps = line.api(NORTH).noticePreviews().preview(each).gaps().toString();
      assertThat(gaps).contains(SUSPENDED, "zone base");
      assertThat(line.api(NORTH).submit(each).done()).isEqualTo(each.equals(partly));
      assertThat(gaps.contains(REFUSED)).isEqualTo(each.equals(inside));
    }
    assertThat(check(line.crossing("OUTSIDE", 400, "FL150", 7_200)).free()).isTrue();

    String row = "%s\ttransit\t%s\t%s [FL310, 300 kt] to %s\n";
    String sheet =
        "call sign\tcategory\tstart\troute\n"
            + row.formatted("ROW1", line.at(7_200), place(0, 0), place(0, 200))
            + row.formatted("ROW2", line.at(7_200), place(0, 400), place(0, 500));
    ImportApi imports = line.api(NORTH).imports();
    String file = imports.importFile(sheet.getBytes(StandardCharsets.UTF_8)).file();
    assertThat(imports.displayImport(new ImportApi.ImportQuery(file, null, null, null)).details())
        .extracting(each -> each.gaps().toString().contains(SUSPENDED))
        .containsExactly(true, false);
  }

  @Test
  void flightPartlyInASuspendedZoneIsListedAndNotClearButMayMoveAndLeave() {
    String hawk = line.declare(NORTH, line.sortie("HAWK1", 600));
    String far = line.declare(NORTH, line.crossing("FAR", 400, "FL150", 600));
    assertThat(isClearOnBoard(hawk)).isTrue();
    suspendZone();

    for (String party : List.of(NORTH, SOUTH)) {
      assertThat(line.api(party).noticeExclusions().excludedNotices().outside())
          .extracting(TermsViews.OutsideNotice::entity)
          .containsExactly(hawk);
    }
    assertThat(isClearOnBoard(hawk)).isFalse();
    assertThat(isClearOnBoard(far)).isTrue();
    var _ = line.press(NORTH, new NoticeRequest.Reschedule(hawk, null, 60L, null, null, null));

    line.advanceTo(660);
    TakeOffAnswer answer = line.ready(NORTH, hawk);
    assertThat(answer.result()).isEqualTo(TakeOffResult.NOT_KNOWN);
    assertThat(answer.cautions().toString()).contains(SUSPENDED);
    assertThat(line.ready(NORTH, far).result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    var _ = line.press(NORTH, new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, null));
    assertThat(line.pair.findNotice(line.api(NORTH), hawk).state())
        .isEqualTo(NoticeStatus.ACTIVATED);
  }

  @Test
  void searchSaysThatASuspensionWillRefuseItsMoves() {
    String hawk = line.declare(NORTH, line.crossing("HAWK1", 0, "FL150", 7_200));
    assertThat(String.valueOf(line.api(NORTH).planner().findMoves(hawk).caution()))
        .doesNotContain(REFUSED);
    suspendZone();
    assertThat(String.valueOf(line.api(NORTH).planner().findMoves(hawk).caution()))
        .contains(REFUSED, SUSPENDED);
  }

  @Test
  void distressIsACautionForALaterFlightOnlyIfItIsNearTheRoute() {
    var _ =
        line.press(
            SOUTH,
            new MessageRequest.Send(
                MessageKind.DISTRESS,
                List.of(),
                "Fire.",
                null,
                place(5, 0),
                null,
                null,
                List.of(),
                null));

    assertThat(check(line.crossing("NEAR", 0, "FL150", 7_200)).summary().toString())
        .contains("DISTRESS from South");
    assertThat(check(line.crossing("FAR", 100, "FL150", 7_200)).summary().toString())
        .doesNotContain("DISTRESS");
  }

  private FlightCheck check(NoticeRequest.Declare flight) {
    return line.api(NORTH).flightChecks().checkFlight(flight);
  }

  private boolean isClearOnBoard(String flight) {
    return line.api(NORTH)
        .outlooks()
        .outlook(flight, new SuggestedMove(0, 0))
        .orElseThrow()
        .present()
        .isComplete();
  }

  private void suspendZone() {
    var _ =
        line.press(
            SOUTH,
            new StatusRequest.State(
                PartyState.SUSPENDED, null, null, "Closed.", new Views.Scope("base", null), null));
  }

  private void keepOut(String floor, String ceiling) {
    int before = line.api(NORTH).keepOuts().keepOutsInEffect().size();
    var volume =
        new KeepOutRequest.KeepOutVolume(
            List.of(place(15, 0)),
            "5 NM",
            floor,
            ceiling,
            line.at(0).toString(),
            line.at(20_000).toString(),
            null);
    var _ = line.press(SOUTH, new KeepOutRequest.SendKeepOut(volume, null));
    line.pair.waitUntil(
        () -> line.api(NORTH).keepOuts().keepOutsInEffect().size() > before,
        "North has the keep-out");
  }
}
