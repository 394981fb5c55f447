package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.notice.FlownLine.place;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.AnswerWord;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flies sorties that leave late or early on two real nodes. A sortie is 75 NM north of its base
 * after 900 s, so it meets a crossing flight that starts there 600 s after its real take-off.
 */
@GateTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LateSortiesTest {
  private static final String CLEAR = "No known conflict";

  private FlownLine line;

  @BeforeAll
  void startLine(@TempDir Path folder) throws IOException {
    line = new FlownLine(folder);
  }

  @BeforeEach
  void beginSituation() {
    line.beginSituation();
  }

  @AfterAll
  void stopLine() throws IOException {
    line.close();
  }

  @Test
  void takeOffAfterReadyLeavesNoDelayAtEitherParty() {
    String hawk = line.declare(NORTH, line.sortie("HAWK1", 60));
    line.advanceTo(540);
    takeOff(NORTH, hawk);

    assertThat(flight(NORTH, hawk).state()).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(offers(NORTH)).isEmpty();
    assertThat(readyToCross(SOUTH, "OLD", 660).headline()).hasToString(CLEAR);
    assertInTheWay(readyToCross(SOUTH, "NEW", 1_140));
  }

  @Test
  void earlyTakeOffAfterReadyFreesTheDeclaredTime() {
    String crow = line.declare(SOUTH, line.sortie("CROW1", 720));
    takeOff(SOUTH, crow);

    assertThat(offers(SOUTH)).isEmpty();
    assertInTheWay(readyToCross(NORTH, "NEW", 600));
    assertThat(readyToCross(NORTH, "OLD", 1_320).headline()).hasToString(CLEAR);
  }

  @Test
  void lateActivationIsAmendedAndIsNoCautionAtTheOtherParty() {
    String crow = leaves(SOUTH, 480);
    line.advanceTo(600);
    String hawk = line.declare(NORTH, line.crossing("HAWK1", 75, "FL300", 600));

    assertThat(flight(NORTH, crow).version()).isEqualTo(2);
    assertThat(offers(SOUTH)).isEmpty();
    assertThat(line.ready(NORTH, hawk).headline()).hasToString(CLEAR);
  }

  @Test
  void twoLateFlightsThatMeetOnlyAtTheirRealTimesSoundAtBothParties() {
    String hawk = line.declare(NORTH, line.sortie("HAWK1", 60));
    String crow = line.declare(SOUTH, line.crossing("CROW1", 75, "FL200", 1_500));
    line.flyingAt(1_860, NORTH, hawk);
    assertThat(sounds(NORTH)).isEmpty();
    line.flyingAt(2_460, SOUTH, crow);

    awaitSound(NORTH, "Conflict");
    awaitSound(SOUTH, "Conflict");
  }

  @Test
  void lateFlightOfTheOtherPartyIsInTheWayAfterItsFirstEnd() {
    var _ = leaves(SOUTH, 2_100);

    assertInTheWay(readyToCross(NORTH, "HAWK1", 2_760));
  }

  @Test
  void flightThatLeavesAfterItsDeclaredEndIsClearAtNeitherParty() {
    var _ = leaves(NORTH, 3_000);

    assertInTheWay(readyToCross(SOUTH, "CROW2", 3_660));
    assertThat(readyToCross(NORTH, "HAWK2", 3_660).reasons().toString()).contains("LATE1");
  }

  @Test
  void delayOfTheOtherPartyOutlastsItsReportsAndARestartOfBothNodes() throws IOException {
    String crow = leaves(SOUTH, 480);
    line.advanceTo(900);
    line.report(SOUTH, crow, NoticeStatus.NONCONFORMING);
    line.report(SOUTH, crow, NoticeStatus.ACTIVATED);
    line.restart(SOUTH);
    line.restart(NORTH);

    assertInTheWay(readyToCross(NORTH, "HAWK1", 1_140));
  }

  @Test
  void delayOfTheOtherPartyOutlastsItsMove() {
    String crow = leaves(SOUTH, 480);
    line.advanceTo(700);
    var _ = line.press(SOUTH, new NoticeRequest.Shift(crow, 2_000L, 0L, null, null, true));
    line.advanceTo(1_140);

    assertInTheWay(ready(NORTH, line.crossing("HAWK1", 75, "FL220", 1_140)));
  }

  @Test
  void lateAircraftDoesNotClimbThroughAFlightAtItsRealPlace() {
    String hawk = leaves(NORTH, 480);
    var _ = line.declare(SOUTH, line.crossing("CROW1", 75, "FL210", 1_140));
    line.advanceTo(1_320);

    var climb = new NoticeRequest.Shift(hawk, 2_000L, 0L, null, null, true);
    assertThat(line.api(NORTH).submit(climb).done()).isFalse();
    line.advanceTo(1_740);
    var _ = line.press(NORTH, climb);
  }

  @Test
  void earlySortieIsInTheWayOfTheOtherPartyAtBothTimes() {
    String crow = line.declare(SOUTH, line.sortie("CROW1", 1_500));
    line.flyingAt(60, SOUTH, crow);

    assertInTheWay(readyToCross(NORTH, "REAL", 660));
    assertInTheWay(readyToCross(NORTH, "DECLARED", 2_100));
  }

  @Test
  void aircraftThatIgnoresItsWaitSounds() {
    var _ = line.declare(SOUTH, line.crossing("CROW1", 75, "FL200", 1_020));
    String hawk = line.declare(NORTH, line.sortie("HAWK1", 60));
    line.advanceTo(420);
    assertInTheWay(line.ready(NORTH, hawk));
    var _ = line.press(NORTH, new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.WAIT, null));
    assertThat(line.api(NORTH).departures().takenOff(hawk)).isEmpty();

    line.report(NORTH, hawk, NoticeStatus.ACTIVATED);

    assertThat(offer(NORTH).conflicts()).hasSize(1);
    awaitSound(NORTH, "early");
  }

  @Test
  void flightThatHasMissedItsStartIsNotTakenToBeLate() {
    var _ = line.declare(SOUTH, line.sortie("CROW1", 60));

    assertThat(readyToCross(NORTH, "HAWK1", 1_140).headline()).hasToString(CLEAR);
    assertThat(offers(SOUTH)).isEmpty();
  }

  @Test
  void endedLateFlightIsNeitherInTheWayNorACaution() {
    line.report(SOUTH, leaves(SOUTH, 480), NoticeStatus.ENDED);

    assertThat(readyToCross(NORTH, "HAWK1", 1_140).headline()).hasToString(CLEAR);
  }

  @Test
  void lateFlightFarFromTheRouteIsNoCaution() {
    var _ = leaves(SOUTH, 480);

    assertThat(ready(NORTH, line.sortie("HAWK1", 540, place(80, 0), place(80, 100))).headline())
        .hasToString(CLEAR);
  }

  @Test
  void correctedTakeOffMovesTheMarkBetweenOwnFlights() {
    String next = line.declare(NORTH, line.crossing("HAWK2", 75, "FL200", 1_140));
    String hawk = leaves(NORTH, 900);
    assertThat(line.api(NORTH).flightAttention().ownMeetings()).isEmpty();

    var _ = line.press(NORTH, new NoticeRequest.CorrectTakeOff(hawk, line.at(540).toString()));

    assertThat(line.api(NORTH).flightAttention().ownMeetings())
        .singleElement()
        .matches(each -> List.of(each.firstEntity(), each.secondEntity()).contains(next));
    assertThat(sounds(NORTH)).isEmpty();
  }

  @Test
  void sortieThatIsMoreThanAnHourLateIsInTheWayOfOwnFlights() {
    String hawk = line.declare(NORTH, line.sortie("HAWK1", 60, place(0, 0), place(0, 500)));
    line.flyingAt(4_260, NORTH, hawk);

    assertThat(readyToCross(NORTH, "HAWK2", 4_860).reasons().toString())
        .contains("HAWK1 is in the way");
  }

  @Test
  void lateBroadSortieIsInTheWayOfOwnFlightsAndSendsNothing() throws IOException {
    var _ = line.declare(SOUTH, line.crossing("CROW1", 150, "FL300", 1_500));
    String hawk = declareBroad(line.sortie("HAWK1", 120));
    line.advanceTo(180);
    List<Object> before = knownToSouth();

    takeOff(NORTH, hawk);
    var _ = line.press(NORTH, new NoticeRequest.CorrectTakeOff(hawk, line.at(175).toString()));
    assertThat(offers(NORTH)).isEmpty();

    assertThat(knownToSouth()).isEqualTo(before);
    line.restart(NORTH);
    assertThat(readyToCross(NORTH, "HAWK2", 780).reasons().toString()).contains("HAWK1");
  }

  @Test
  void broadSortieThatOutlastsItsBlocksIsOfferedAnAmendmentAndSendsNothing() {
    var _ = line.declare(SOUTH, line.crossing("CROW1", 190, "FL100", 3_000));
    String hawk = declareBroad(line.sortie("HAWK1", 120));
    line.flyingAt(10, NORTH, hawk);
    line.advanceTo(1_100);
    List<Object> before = knownToSouth();

    var _ = line.press(NORTH, new NoticeRequest.CorrectTakeOff(hawk, line.at(1_020).toString()));

    assertThat(offer(NORTH).seconds()).isEqualTo(900);
    assertThat(offer(NORTH).conflicts()).hasSize(1);
    assertThat(knownToSouth()).isEqualTo(before);
  }

  @Test
  void lateActivationOfBlocksIsNoDelayAtTheOtherParty() {
    line.flyingAt(600, NORTH, declareBroad(line.sortie("HAWK1", 120)));

    assertThat(ready(SOUTH, line.crossing("CROW1", 75, "FL350", 600)).headline())
        .hasToString(CLEAR);
  }

  @Test
  void broadFlightIsNotClearedAgainstALateFlightThatItDoesNotKnow() {
    String hawk = declareBroad(line.crossing("HAWK1", 75, "FL200", 2_820));
    var _ = leaves(SOUTH, 2_160);
    line.advanceTo(2_820);
    List<Object> before = knownToSouth();

    assertThat(line.ready(NORTH, hawk).result()).isNotEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    assertThat(knownToSouth()).isEqualTo(before);
  }

  @Test
  void keepOutThatOnlyTheLateSortieCrossesSoundsAndIsNoCautionOnceItIsOver() {
    leavesWithoutAmendment(480);
    assertThat(offer(NORTH).keepOuts()).isEmpty();
    var area =
        new KeepOutRequest.KeepOutVolume(
            List.of(place(0, 75)),
            "3 NM",
            "FL100",
            "FL300",
            line.at(1_380).toString(),
            line.at(1_500).toString(),
            null);
    String keepOut = send(SOUTH, new KeepOutRequest.SendKeepOut(area, null));

    line.advanceTo(560);
    assertThat(offer(NORTH).keepOuts()).hasSize(1);
    awaitSound(NORTH, "LATE1 is 8 min late");
    line.advanceTo(1_800);
    try {
      assertThat(ready(NORTH, line.sortie("FAR1", 1_800, place(80, 0), place(80, 99))).headline())
          .hasToString(CLEAR);
    } finally {
      lift(SOUTH, keepOut);
    }
  }

  @Test
  void answeredStopIsACautionAfterARestartUntilItIsLifted() throws IOException {
    String hawk = line.declare(NORTH, line.sortie("HAWK1", 60));
    String stop =
        send(
            SOUTH,
            new MessageRequest.Stop(null, "Stop.", null, place(5, 75), null, null, null, null));
    var _ = line.press(NORTH, new MessageRequest.Accept(stop, "duty", "duty officer"));
    var _ = line.press(NORTH, new MessageRequest.Answer(stop, AnswerWord.WILCO, null));
    line.restart(NORTH);
    line.advanceTo(1_800);
    TakeOffAnswer standing = line.ready(NORTH, hawk);
    lift(SOUTH, stop);

    assertThat(standing.cautions().toString()).contains("STOP from South");
    assertThat(line.ready(NORTH, hawk).headline()).hasToString(CLEAR);
  }

  @Test
  void offerNamesADistressAheadButNotOneThatIsBehind() {
    leavesWithoutAmendment(480);
    String distress =
        send(
            SOUTH,
            new MessageRequest.Send(
                MessageKind.DISTRESS,
                List.of(),
                "Engine fire.",
                null,
                place(5, 40),
                null,
                null,
                List.of(),
                null));
    var _ = line.press(NORTH, new MessageRequest.Accept(distress, "duty", "duty officer"));
    line.advanceTo(900);
    LateFlight ahead = offer(NORTH);
    line.advanceTo(1_900);
    LateFlight behind = offer(NORTH);
    lift(SOUTH, distress);

    assertThat(ahead.cautions()).asString().contains("DISTRESS from South");
    assertThat(behind.cautions()).isEmpty();
  }

  @Test
  void sortieThatIsReportedDuringAndAfterASuspensionIsProtectedForBothTimes() {
    String hawk = line.declare(NORTH, line.sortie("HAWK1", 60));
    var _ = line.press(SOUTH, new StatusRequest.State(PartyState.SUSPENDED, null, null, "Test."));
    line.advanceTo(540);
    TakeOffAnswer suspended = line.ready(NORTH, hawk);
    var _ = line.api(NORTH).submit(new NoticeRequest.ChangeState(hawk, NoticeStatus.ACTIVATED));
    line.advanceTo(840);
    var _ = line.press(SOUTH, new StatusRequest.State(PartyState.IN_FORCE, null, null, "Open."));
    var _ = line.api(NORTH).submit(new NoticeRequest.ChangeState(hawk, NoticeStatus.ACTIVATED));

    assertThat(suspended.cautions().toString()).contains("South has suspended the line");
    assertThat(readyToCross(NORTH, "HAWK2", 1_140).reasons().toString()).contains("HAWK1");
    assertInTheWay(readyToCross(SOUTH, "CROW2", 1_440));
  }

  /** Lets North's sortie leave late and off its plan, so that its shift is only offered. */
  private void leavesWithoutAmendment(int delayS) {
    String flight = line.declare(NORTH, line.sortie("LATE1", 60));
    line.advanceTo(60 + delayS);
    line.report(NORTH, flight, NoticeStatus.NONCONFORMING);
    line.report(NORTH, flight, NoticeStatus.ACTIVATED);
  }

  /** Declares a sortie, reports it as flying after a delay, and returns its id. */
  private String leaves(String party, int delayS) {
    String flight = line.declare(party, line.sortie("LATE1", 60));
    line.flyingAt(60 + delayS, party, flight);
    return flight;
  }

  /** Declares a broad flight of North after a check, which stores the answers about its blocks. */
  private String declareBroad(NoticeRequest.Declare flight) {
    NoticeRequest.Declare broad = flight.toBuilder().broad(true).build();
    var _ = line.api(NORTH).flightChecks().checkFlight(broad);
    return line.declare(NORTH, broad);
  }

  private void takeOff(String party, String flight) {
    TakeOffAnswer answer = line.ready(party, flight);
    assertThat(answer.result()).as("%s", answer).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    var _ = line.press(party, new NoticeRequest.AcceptTakeOff(flight, TakeOffChoice.NOW, null));
  }

  private TakeOffAnswer readyToCross(String party, String label, int startS) {
    line.advanceTo(startS);
    return ready(party, line.crossing(label, 75, "FL200", startS));
  }

  private TakeOffAnswer ready(String party, NoticeRequest.Declare flight) {
    String id = line.declare(party, flight);
    TakeOffAnswer answer = line.ready(party, id);
    line.report(party, id, NoticeStatus.ENDED);
    return answer;
  }

  private static void assertInTheWay(TakeOffAnswer answer) {
    assertThat(answer.reasons().toString()).as("%s", answer).contains("in the way");
  }

  private String send(String party, Request message) {
    return Objects.requireNonNull(line.press(party, message).id());
  }

  private void lift(String party, String message) {
    String lifting = send(party, new MessageRequest.Lift(message));
    var _ = line.api(NORTH).submit(new MessageRequest.Accept(message, "duty", "duty officer"));
    var _ = line.api(NORTH).submit(new MessageRequest.Accept(lifting, "duty", "duty officer"));
  }

  /** Returns the flights and the log of disclosures, as South's node has them. */
  private List<Object> knownToSouth() {
    return List.of(
        line.api(SOUTH).notices().notices(false).stream()
            .map(each -> List.of(each.entity(), each.version(), each.state()))
            .toList(),
        line.api(SOUTH).disclosures().disclosures(1_000));
  }

  private FlightViews.Notice flight(String party, String id) {
    return line.api(party).notices().notice(id).orElseThrow();
  }

  private List<LateFlight> offers(String party) {
    return line.api(party).flightAttention().lateFlights();
  }

  private LateFlight offer(String party) {
    List<LateFlight> offers = offers(party);
    assertThat(offers).hasSize(1);
    return offers.getFirst();
  }

  /** Returns the titles of the sounding items about flights that are off their time. */
  private List<String> sounds(String party) {
    return line.api(party).todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(each -> each.state() == TodoItem.State.UNACCEPTED)
        .map(each -> each.title().toString())
        .filter(title -> title.matches(".*(HAWK|CROW|LATE).*"))
        .toList();
  }

  private void awaitSound(String party, String title) {
    line.pair.waitUntil(() -> sounds(party).toString().contains(title), title);
  }
}
