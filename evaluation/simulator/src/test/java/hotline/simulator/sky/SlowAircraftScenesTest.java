package hotline.simulator.sky;

import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.request.PositionRequest;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.SharedPositionAccess;
import hotline.testkit.GateTest;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Scenes in which a slow or unseen aircraft could pass a filter of the main watch unnoticed. */
@GateTest
class SlowAircraftScenesTest extends TwoPartyScenes {
  /** A helicopter hovers at 5,000 ft. A radar shows that, but its ADS-B says "on the ground". */
  @Test
  void falseGroundFlagDoesNotHideAHoverThatARadarShows() {
    standingList("HAWK1");
    meeting("HAWK1", 160, a -> a.flies(0, 250, 5_000));
    meeting("HIP1", 160, a -> a.flies(90, 15, 5_000).seenBy(ADSB, RADAR).onGround(true));
    mustSound(1, 130, ALERT);
  }

  /** South reports its hovering helicopter, whose altitude encoder has failed. */
  @Test
  void reportedHoverWithoutAHeightIsNoClutter() {
    standingList("DUSTOFF1");
    meeting("DUSTOFF1", 180, a -> a.flies(0, 130, 1_200));
    var theirs = meeting("HIP1", 180, a -> a.flies(90, 10, 1_200).seenBy(SOUTH).sendsHeight(false));
    scene.south.launches(elsewhere(), theirs);
    mustSound(1, 150, ALERT);
  }

  /**
   * Our helicopter hovers unseen from 145 s. South's jet dives from 160 s, and hits it at 200 s.
   */
  @Test
  void reportedJetDivesOntoOurHelicopterInAShortGap() {
    scene.includeBackstop();
    standingList("DUSTOFF1");
    scene.aircraft("DUSTOFF1", 0, 0).flies(0, 0, 1_200).at(145).vanishes().at(203).seenBy(ADSB);
    var theirs =
        meeting(
            "FROG1",
            200,
            a -> a.flies(90, 400, 5_000).seenBy(SOUTH).at(160).heightTo(1_200, 6_000));
    scene.south.launches(elsewhere(), theirs);
    mustSound(1, 180, "BACKSTOP DUSTOFF1");
  }

  /**
   * Our drone's ground flag is stuck. It cruises at 40 kt, and meets South's helicopter at 300 s.
   */
  @Test
  void ourSlowDroneWithAStuckGroundFlagMeetsAReportedHelicopter() {
    scene.includeBackstop();
    standingList("PUMA1");
    meeting("PUMA1", 300, a -> a.isParked().at(10).speedTo(40).heightTo(1_500, 600));
    var theirs = meeting("HIND1", 300, a -> a.flies(250, 130, 1_500).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    mustSound(1, 270, "BACKSTOP PUMA1");
  }

  /** Our helicopter slows to a winching hover, and its transponder switches to ground mode. */
  @Test
  void jetHeadsForOurWinchingHelicopterInGroundMode() {
    scene.includeBackstop();
    standingList("RESCUE1");
    scene
        .aircraft("RESCUE1", 0, -1.28)
        .flies(0, 70, 1_500)
        .heightTo(700, 800)
        .at(60)
        .speedTo(0, 6)
        .at(75)
        .onGround(true);
    var theirs = meeting("FROG1", 260, a -> a.flies(90, 400, 700).seenBy(SOUTH));
    scene.south.launches(elsewhere(), theirs);
    mustSound(1, 230, "BACKSTOP RESCUE1");
  }

  /** Our radar cannot see our small drone. It picks up a jet 0.5 NM behind, closing at 25 kt. */
  @Test
  void primaryTrackThatAppearsInTrailAndCreepsUpOnOurDrone() {
    scene.includeBackstop();
    standingList("REAPER1");
    meeting("REAPER1", 172, a -> a.flies(0, 200, 18_000));
    meeting(
        "BEAR1",
        172,
        a ->
            a.flies(0, 225, 18_000)
                .squawks("")
                .sendsHeight(false)
                .vanishes()
                .at(100)
                .seenBy(RADAR));
    mustSound(100, 145, "BACKSTOP REAPER1");
  }

  /** A helicopter that only ADS-B shows hovers without a height. */
  @Test
  void broadcastHoverWithoutAHeightIsNoClutter() {
    standingList("DUSTOFF1");
    meeting("DUSTOFF1", 90, a -> a.flies(0, 130, 1_200));
    meeting("HIP1", 90, a -> a.flies(90, 10, 1_200).sendsHeight(false));
    mustSound(1, 30, ALERT);
  }

  /** Two of our helicopters have false ground flags, and meet at 70 s. */
  @Test
  void twoOfOursWithFalseFlagsSoundOnce() {
    scene.includeBackstop();
    standingList("HELI1", "HELI2");
    meeting("HELI1", 70, a -> a.flies(0, 25, 900).onGround(true));
    meeting("HELI2", 70, a -> a.flies(100, 20, 900).onGround(true));
    scene.playUntil(90);
    scene.mustHaveSoundedOnly("BACKSTOP HELI1.*HELI2");
    scene.mustHaveSounded(0, 45, "BACKSTOP");
  }

  /** Two sources show our jet, whose alert has sounded as a threat. */
  @Test
  void backstopIsSilentBehindAThreatThatHasSounded() {
    scene.includeBackstop();
    standingList("HAWK1");
    meeting("HAWK1", 80, a -> a.flies(0, 250, 9_000).seenBy(ADSB, RADAR));
    var theirs = meeting("BEAR1", 80, a -> a.flies(140, 300, 9_000).seenBy(SOUTH, RADAR));
    scene.south.launches(elsewhere(), theirs);
    mustSound(1, 40, ALERT);
    scene.playUntil(90);
    scene.mustNotHaveSounded(1, 90, "BACKSTOP");
  }

  /** A helicopter with a false flag hovers beside the path of a jet, whose alert has sounded. */
  @Test
  void alertWithAThirdAircraftDoesNotSilenceTheBackstop() {
    scene.includeBackstop();
    standingList("HAWK1");
    meeting("HAWK1", 80, a -> a.flies(0, 120, 900));
    meeting("FROG1", 80, a -> a.flies(200, 300, 900));
    meeting("HIP1", 80, a -> a.flies(90, 5, 900).onGround(true));
    mustSound(1, 40, ALERT + ".*FROG1");
    mustSound(40, 55, "^BACKSTOP HAWK1 .* HIP1");
  }

  @Test
  void findingGivesThePositionIsLoggedAndSendsNothing() {
    scene.includeBackstop();
    scene.set("alerts", Map.of("warn", "automatic"));
    standingList("HAWK1");
    meeting("HAWK1", 60, a -> a.flies(90, 240, 900));
    meeting("HIP1", 60, a -> a.flies(0, 0, 900).onGround(true));
    scene.playUntil(32);
    assertThat(scene.north.api().traffic().backstopFindings())
        .extracting(each -> each.phrase().toString().replaceAll("\\p{Cf}", ""))
        .containsExactly("HAWK1, traffic at 12 o'clock, 2 miles, level unknown");
    scene.playUntil(80);
    scene.mustHaveSoundedOnly("BACKSTOP HAWK1.*HIP1");
    scene.assertListed("BACKSTOP").isEmpty();
    assertThat(scene.north.api().messages().openItems().messages()).isEmpty();
    assertThat(scene.log(EncounterKind.BACKSTOP))
        .singleElement()
        .matches(each -> each.acknowledgedS() != null && each.reportedBy() == null);
    assertThat(missed()).isEqualTo(1);
  }

  @Test
  void findingBetweenTwoOfOursGivesEachPilotThePositionOfTheOther() {
    scene.includeBackstop();
    standingList("HAWK1", "HIP1");
    meeting("HAWK1", 60, a -> a.flies(90, 240, 900));
    meeting("HIP1", 60, a -> a.flies(0, 0, 900).onGround(true));
    scene.playUntil(32);
    assertThat(scene.north.api().traffic().backstopFindings())
        .flatExtracting(each -> each.phrase(), each -> each.trafficPhrase())
        .map(each -> String.valueOf(each).replaceAll("\\p{Cf}", ""))
        .containsExactlyInAnyOrder(
            "HAWK1, traffic at 12 o'clock, 2 miles, level unknown",
            "HIP1, traffic bearing 270 degrees true, 2 miles, level unknown");
  }

  @Test
  void findingFromASharedPositionIsWithheldAndEndsWhenThatIsIgnored() {
    scene.includeBackstop();
    standingList("PUMA1");
    meeting("PUMA1", 60, a -> a.flies(0, 30, 900).onGround(true));
    scene.south.launches(
        elsewhere(), meeting("HIND1", 60, a -> a.flies(250, 130, 900).seenBy(SOUTH)));
    scene.playUntil(35);
    scene.mustList("^BACKSTOP.*reported by South");
    assertThat(missed()).isEqualTo(1);
    assertThat(SharedPositionAccess.runWithheld(this::missed)).isZero();
    assertThat(SharedPositionAccess.runWithheld(scene.north.api().todo()::todoItems))
        .filteredOn(each -> each.kind() == ItemKind.BACKSTOP)
        .singleElement()
        .matches(each -> each.time() == null);

    scene.north.submits(new PositionRequest.Receiving("south", false));
    scene.playUntil(45);
    scene.assertListed("BACKSTOP").isEmpty();
  }

  /** Our helicopter drifts south at 4 kt, and may point anywhere. A jet comes from the north. */
  @Test
  void hoveringPilotIsGivenABearing() {
    standingList("HOVER1");
    var ours = meeting("HOVER1", 70, a -> a.flies(180, 4, 3_000));
    meeting("JET1", 70, a -> a.flies(180, 180, 3_000));
    scene.playUntil(12);
    var alerts = scene.north.api().alerts();
    assertThat(alerts.alerts(false))
        .flatExtracting(each -> alerts.alert(each.number()).orElseThrow().coordinated())
        .filteredOn(each -> each.aircraft().equals(ours.address()))
        .map(each -> Objects.requireNonNull(each.call()).phrase().toString())
        .singleElement()
        .asString()
        .doesNotContain("turn")
        .endsWith(
            "traffic bearing 360 degrees true, 3 miles, tracking 180 degrees true, same level");
  }

  private long missed() {
    var log = scene.north.api().encounters().encounterLog("", "", "", false, "", 0, 10);
    return log.totals().missed();
  }

  /** Two members work a fire. One lifts its load at 40 kt through the other's hover at 150 s. */
  @Test
  void memberWithABucketDriftsIntoAHoveringMember() {
    scene.includeBackstop();
    var one = scene.aircraft("HELI1", 0, 0).flies(0, 0, 900);
    var two = meeting("HELI2", 150, a -> a.flies(90, 45, 900));
    scene.north.launches(SceneArea.circle(5).between(0, 3_000), one, two);
    mustSound(1, 135, "BACKSTOP (HELI1.*HELI2|HELI2.*HELI1)");
  }
}
