package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.notice.FlownLine.place;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.PartyState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The base of the tests that change North's sortie HAWK1 in flight on two nodes. The sortie is
 * planned to leave at 900 s, and flies 5 NM a minute.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SortieInFlight {
  static final int PLANNED_S = 900;
  static final String TAKE_OFF = place(0, 0) + " [take off 500 ft, 300 kt, rate 3000 ft/min] to ";
  static final String HOME = place(0, 0) + " [land 500 ft]";
  static final String TRANSIT = TAKE_OFF + place(0, 200) + " [FL200, land 500 ft]";

  /** Holds 50 NM north from 600 s to 2,400 s after its take-off. */
  static final String PATROL = TAKE_OFF + place(0, 50) + " [FL200, stay 30 min, 8 NM] to " + HOME;

  /** Is on the ground 50 NM north from 600 s to 1,800 s after its take-off. */
  static final String TURN_AROUND =
      TAKE_OFF
          + place(0, 50)
          + " [FL100, land 500 ft, stay 20 min] to "
          + place(0, 0)
          + " [FL100, land 500 ft]";

  FlownLine line;
  String hawk = "";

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

  NoticeRequest.Declare sortie(String legs) {
    return sortie(legs, PLANNED_S);
  }

  NoticeRequest.Declare sortie(String legs, int startS) {
    return NoticeRequest.Declare.builder("transit")
        .label("HAWK1")
        .route(
            new NoticeRequest.Route(
                List.of(legs), null, null, null, line.at(startS).toString(), null, null))
        .build();
  }

  void leaves(String legs, int atS) {
    hawk = line.declare(NORTH, sortie(legs));
    line.flyingAt(atS, NORTH, hawk);
  }

  void leavesBroad(String legs, int atS) {
    hawk = line.declare(NORTH, sortie(legs).toBuilder().broad(true).build());
    line.flyingAt(atS, NORTH, hawk);
    var _ = line.press(NORTH, new NoticeRequest.CorrectTakeOff(hawk, line.at(atS).toString()));
  }

  ChangeInFlight level(String level) {
    return new ChangeInFlight(hawk, FlightChange.LEVEL, level, true, null, null);
  }

  ChangeInFlight stay(long minutes) {
    return new ChangeInFlight(hawk, FlightChange.STAY, null, null, minutes, null);
  }

  ChangeInFlight divert(double eastNm, double northNm) {
    return new ChangeInFlight(hawk, FlightChange.DIVERT, null, null, null, place(eastNm, northNm));
  }

  TakeOffAnswer check(ChangeInFlight change) {
    var _ = line.press(NORTH, change);
    return Objects.requireNonNull(
        line.api(NORTH).departures().takeOff(hawk).orElseThrow().answer());
  }

  void accept() {
    var _ = line.press(NORTH, new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, null));
  }

  void make(ChangeInFlight change) {
    var _ = check(change);
    accept();
  }

  void state(PartyState state) {
    var _ = line.press(SOUTH, new StatusRequest.State(state, null, null, "Test."));
  }

  /** Returns a flight of 2 NM that passes a place at a time. */
  NoticeRequest.Declare flight(String label, double eastNm, double northNm, String level, int atS) {
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(
            new NoticeRequest.Route(
                List.of(place(eastNm - 1, northNm), place(eastNm + 1, northNm)),
                level,
                null,
                null,
                line.at(atS - 12).toString(),
                null,
                "300 kt"))
        .build();
  }

  void assertOccupied(double eastNm, double northNm, String level, int atS) {
    var answer =
        line.api(SOUTH).flightChecks().checkFlight(flight("CROW9", eastNm, northNm, level, atS));
    assertThat(answer.free()).as("%s, %s at %d s is free", eastNm, northNm, atS).isFalse();
  }

  void assertFree(double eastNm, double northNm, String level, int atS) {
    var answer =
        line.api(SOUTH).flightChecks().checkFlight(flight("CROW9", eastNm, northNm, level, atS));
    assertThat(answer.free())
        .as("%s, %s at %d s: %s", eastNm, northNm, atS, answer.summary())
        .isTrue();
  }
}
