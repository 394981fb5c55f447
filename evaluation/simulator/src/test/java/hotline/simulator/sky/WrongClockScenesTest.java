package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.simulator.Simulator;
import hotline.testkit.LongTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** North's clock is ahead for a while, by a day or by more than {@code keep-private}. */
@LongTest
class WrongClockScenesTest extends LateRouteScenes {
  private static final Duration SETTLING_TIME = Duration.ofMinutes(62);

  @ParameterizedTest
  @CsvSource({
    "1, false, true",
    "400, false, true",
    "1, true, true",
    "400, true, true",
    "400, false, false",
    "400, true, false"
  })
  void privateDataOfFlightsSurvives(int days, boolean isAtStart, boolean hasRunForAnHour) {
    int t = hasRunForAnHour ? (int) SETTLING_TIME.toSeconds() : 0;
    scene.zero();
    pause(Duration.ofSeconds(t));
    southDeclares(SceneArea.circle(5).around(100, 0).between(0, 40_000).from(t).until(t + 440));
    String tanker = declare("TANK1", 0, t + 3_600, false);
    String receiver = declare("RECV1", 0, t + 3_600, false);
    scene.north.submits(new NoticeRequest.MarkMeeting(tanker, receiver, true));
    String waiting = declare("WAIT1", 100, t + 1_200, false);
    String left = declare("LEFT1", 200, t + 60, true);
    String later = declare("LATER1", 300, t + 7_200, true);
    accept(waiting, TakeOffChoice.WAIT);
    accept(left, TakeOffChoice.NOW);

    jumpAheadAndBack(days, isAtStart);

    assertThat(north().departures().takeOff(waiting).orElseThrow().stage().name())
        .isEqualTo("WAITING");
    assertThat(Objects.requireNonNull(own(left).broad()).tookOff()).isNotNull();
    assertThat(north().flightAttention().ownMeetings()).anyMatch(each -> each.intended());
    assertThat(hasRoute(later)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "400, false", "1, true", "400, true"})
  void messagesKeepOutsAndTheWatchSurvive(int days, boolean isAtStart) {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000));
    scene.aircraft("OTHER", 2, 20).flies(180, 300, 15_300);
    scene.south.closes(SceneArea.circle(2).around(50, 50).until(3_000));
    for (MessageKind kind : List.of(MessageKind.TEXT, MessageKind.WARNING, MessageKind.STOP)) {
      scene.south.submits(MessageRequest.Send.toAll(kind, "Call us.", "en"));
    }
    scene.playUntil(170);
    int open = north().messages().openMessages().size();
    var logged = scene.log(EncounterKind.ALERT);
    assertThat(open).isGreaterThanOrEqualTo(3);
    assertThat(logged).hasSize(1);

    jumpAheadAndBack(days, isAtStart);
    scene.playUntil(180);

    assertThat(north().messages().openMessages()).hasSizeGreaterThanOrEqualTo(open);
    assertThat(north().keepOuts().keepOutsInEffect()).hasSize(1);
    assertThat(scene.log(EncounterKind.ALERT)).isEqualTo(logged);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void routeOutlivesKeepPrivateWhileAnIncidentIsOpen(boolean isNamed) {
    String concerned = declare("HAWK1", 0, 600, true);
    String other = declare("HAWK2", 100, 30_000, true);
    Instant from = isNamed ? scene.zero().minus(Duration.ofDays(1)) : scene.zero();
    pause(Duration.ofSeconds(isNamed ? 0 : 700));
    List<String> refers = isNamed ? List.of(own(concerned).reference()) : List.of();
    scene.north.submits(
        new IncidentRequest.Open(
            "Close pass",
            from.toString(),
            from.plusSeconds(650).toString(),
            null,
            null,
            null,
            "Seen by the pilot.",
            refers));
    String incident = north().incidents().allIncidents().getFirst().reference();

    for (String party : List.of("north", "south")) {
      scene.sky().machine(party).clock().jumpByNs(Duration.ofDays(400).toNanos());
    }
    pause(Duration.ofMinutes(55));
    scene.restartNorth();
    pause(Duration.ofSeconds(5));
    assertThat(hasRoute(other)).isTrue();
    pause(Duration.ofMinutes(8));
    scene.restartNorth();
    pause(Duration.ofSeconds(5));
    assertThat(hasRoute(other)).isFalse();
    assertThat(hasRoute(concerned)).isTrue();

    var close = new FileRequest.Close(incident, "Nothing remains to be done.", null);
    scene.north.submits(close);
    scene.south.submits(close);
    pause(SETTLING_TIME);
    assertThat(hasRoute(concerned)).isFalse();
  }

  /** Sets the clock ahead for longer than any clean-up waits, except for the hourly ones. */
  private void jumpAheadAndBack(int days, boolean isAtStart) {
    for (int sign : List.of(1, -1)) {
      scene.sky().machine("north").clock().jumpByNs(Duration.ofDays((long) sign * days).toNanos());
      if (isAtStart) {
        scene.restartNorth();
      }
      pause(Duration.ofSeconds(sign > 0 ? 75 : 15));
    }
  }

  private void pause(Duration time) {
    boolean _ =
        Simulator.withLoggingDisabled(() -> {
          scene.sky().pause(time);
          return true;
        });
  }

  private String declare(String label, int eastNm, int startS, boolean isBroad) {
    var route =
        new NoticeRequest.Route(
            List.of(
                SceneArea.place(eastNm, 0).typedPlace(), SceneArea.place(eastNm, 60).typedPlace()),
            "FL150",
            null,
            null,
            scene.zero().plusSeconds(startS).toString(),
            null,
            "300 kt");
    scene.north.submits(
        NoticeRequest.Declare.builder("transit").label(label).route(route).broad(isBroad).build());
    return north().notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .map(FlightViews.Notice::entity)
        .findFirst()
        .orElseThrow();
  }

  private void accept(String flight, TakeOffChoice choice) {
    scene.north.submits(new NoticeRequest.Ready(flight));
    pause(Duration.ofSeconds(2));
    scene.north.submits(new NoticeRequest.AcceptTakeOff(flight, choice, null));
  }

  private boolean hasRoute(String flight) {
    return !Objects.requireNonNull(own(flight).broad()).privateVolumes().isEmpty();
  }

  private LineApi north() {
    return scene.north.api();
  }
}
