package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PilotCall;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.ContactLoss;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that an alert from another party's report reads like one from this node's feeds. */
class ReportedEncounterTest extends EncounterFixture {
  private static final Aircraft LEADER = new Aircraft(OURS.id(), "HAWK1", 38_000, true, null, "f");
  private static final Aircraft WINGMAN = new Aircraft("4b1801", "HAWK2", 38_000, true, null, "f");
  private static final Instant CLOSEST = Samples.todayAt("08:00:40");

  /** Returns an alert with a manoeuvre. Without a threat, its aircraft do not converge. */
  private static ReportedAlert report(Aircraft seen, @Nullable MissThreat threat, boolean silent) {
    Sentence turn = Sentence.verbatim(seen.callsign() + ", turn right");
    return new ReportedAlert(
        seen.callsign() + ".1",
        AlertState.CURRENT,
        "south",
        Samples.entityId(287),
        "S-0287",
        seen,
        null,
        Samples.todayAt("07:59:30"),
        Samples.todayAt("07:59:50"),
        null,
        turn,
        threat == null ? null : CLOSEST,
        null,
        null,
        new DangerOccurrence(
            "reported-south:" + seen.callsign() + ".1",
            null,
            null,
            null,
            silent,
            threat == null ? null : new PredictedMiss(threat, CLOSEST, 185_200, 100)),
        new PilotCall(List.of(), turn, turn, null));
  }

  /** South reports one aircraft, which has passed the leader. */
  private void receive(ReportedAlert... alerts) {
    var track =
        new PositionViews.ReportedTrack("south", Samples.entityId(287), "S-0287", true, OTHER);
    line.sharedTraffic =
        new PositionViews.SharedTraffic(
            Samples.todayAt("08:00:00"), List.of(), List.of(track), List.of(alerts), null, 0);
  }

  @Test
  void collisionCourseIsNamedWithItsMissItsPhraseAndItsSource() {
    receive(report(LEADER, MissThreat.COLLISION_COURSE, false));
    assertThat(text(worstCard()))
        .contains("Collision course: HAWK1", "0.1 NM / 100 ft", "HAWK1, turn right", "South");
    assertThat(strips()).containsSubsequence("HAWK5", "Collision course", "HAWK1");
  }

  /** Returns a warning that the aircraft of a flight is inside the leader's airspace. */
  private static ReportedAlert intrusion(int flight) {
    String id = "area-" + flight + ".1";
    return new ReportedAlert(
        id,
        AlertState.CURRENT,
        "south",
        Samples.entityId(flight),
        "S-0" + flight,
        null,
        "HAWK1",
        Samples.todayAt("07:59:30"),
        Samples.todayAt("07:59:50"),
        null,
        null,
        null,
        null,
        null,
        new DangerOccurrence("reported-south:" + id, null, null, null, false, null),
        null);
  }

  @Test
  void areaWarningSharesTheCardOnlyIfItConcernsTheSameAircraft() {
    receive(
        report(LEADER, MissThreat.COLLISION_COURSE, false),
        intrusion(287),
        with(intrusion(288), Map.of("airspace", "EAGLE")));
    assertThat(worstCard())
        .contains("name=\"joined\" value=\"reported-south:area-287.1\"")
        .doesNotContain("area-288");

    var _ =
        screen.postForm(
            "/act/todo/accept", "item=reported-south:HAWK1.1&joined=reported-south:area-287.1");
    assertThat(worstCard()).contains("\"accepted\"", "data-key=\"reported-south:area-287.1\"");
    assertThat(list()).containsPattern("\"unaccepted\"\\s+data-key=\"reported-south:area-288");
  }

  @Test
  void areaWarningOfSeveralAircraftIsALineThatCountsThem() {
    receive(
        report(LEADER, MissThreat.COLLISION_COURSE, false),
        with(intrusion(287), Map.of("details", Sentence.of("positions.alert.several", 2))));
    assertThat(worstCard()).contains("area-287.1", "Reported aircraft involved: 2");
  }

  @Test
  void leaderThatHasPassedDoesNotHideThePhraseOfItsWingman() {
    receive(report(LEADER, null, false), report(WINGMAN, MissThreat.COLLISION_COURSE, false));
    assertThat(text(worstCard())).contains("HAWK2, turn right").doesNotContain("moving apart");
  }

  @Test
  void formationCardAdvisesTheMemberOnTheCollisionCourse() {
    receive(
        report(LEADER, MissThreat.CLOSE_PASS, false),
        report(WINGMAN, MissThreat.COLLISION_COURSE, false));
    assertThat(text(worstCard())).contains("HAWK2, turn right");
  }

  @Test
  void noPageOffersTheManoeuvreAfterThePass() {
    receive(report(LEADER, null, false));
    assertThat(text(screen.fetchHtml("/traffic")))
        .contains("moving apart")
        .doesNotContain("turn right");
  }

  @Test
  void silentAlertsWithAirlinersAreOneRow() {
    receive(
        report(new Aircraft("aa1", "DLH1", 9_000, false), null, true),
        report(new Aircraft("aa2", "DLH2", 9_000, false), null, true));
    assertThat(list()).contains("between other aircraft: 2").doesNotContain("data-encounter");
  }

  @Test
  void stripShowsASilentAlertAsTrafficNearby() {
    receive(report(LEADER, null, true));
    assertThat(strips()).contains("Traffic nearby").doesNotContain("Too close");
  }

  @Test
  void stripShowsThatTheReportedAircraftHasVanished() {
    var loss = new ContactLoss(List.of("S-0287"), "south", Samples.NOW);
    receive(
        with(report(LEADER, null, false), Map.of("state", AlertState.PAST, "contactLost", loss)));
    assertThat(strips()).contains("Nearby traffic not seen");
  }

  @Test
  void pilotIsNotClearWhileAReportedAlertIsOpen() {
    line.alerts.add(SampleTraffic.alert(7, "PAST", "ACCEPTED"));
    receive(report(LEADER, MissThreat.CLOSE_PASS, false));
    assertThat(list()).doesNotContain(CLEAR);
  }
}
