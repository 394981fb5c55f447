package hotline.simulator.sky;

import static hotline.simulator.sky.DoubtfulTrafficTest.MEETING;
import static hotline.simulator.sky.DoubtfulTrafficTest.aircraft;
import static hotline.simulator.sky.DoubtfulTrafficTest.displacedFrom;
import static hotline.simulator.sky.DoubtfulTrafficTest.flight;
import static hotline.simulator.sky.DoubtfulTrafficTest.sky;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.simulator.sky.Plot.Sensor;
import hotline.simulator.sky.SimulatedSky.Disturbance;
import hotline.testkit.GateTest;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the cases of the safety nets that the sorties of {@link SortieOracle} do not produce. */
@GateTest
class SafetyNetCasesTest {
  private final SkyAircraft ours = aircraft(1, SkyFeed.WEB, MEETING, 90);
  private final SkyAircraft foe = aircraft(2, SkyFeed.WEB, MEETING, 270);

  static AlertViews.Coordinated adviceAt(int second, SimulatedSky sky) {
    sky.playUntil(second);
    TrafficViews.Alert alert =
        sky.north().alerts().alerts(false).stream()
            .filter(each -> each.second().id().equals("a10002"))
            .findFirst()
            .orElseThrow();
    return sky.north().alerts().alert(alert.number()).orElseThrow().coordinated().getFirst();
  }

  static String wordsOf(AlertViews.Coordinated advice) {
    return advice.advice() == null ? "" : advice.advice().words().toString();
  }

  @Test
  void adviceAvoidsWhereNeighboursWereBeforeTheyJumped() {
    SkyAircraft above = displacedFrom(8, aircraft(3, SkyFeed.WEB, MEETING.atHeight(31_000), 90));
    SkyAircraft below = displacedFrom(8, aircraft(4, SkyFeed.WEB, MEETING.atHeight(29_000), 90));
    try (var sky = sky(List.of(ours, foe, above, below), Map.of(), flight("north", ours))) {
      assertThat(wordsOf(adviceAt(16, sky))).startsWith("TURN");
    }
  }

  @Test
  void newKeepOutRevisesADescentIntoItAndSounds() {
    try (var sky = sky(List.of(ours, foe), Map.of(), flight("north", ours))) {
      String first = wordsOf(adviceAt(10, sky));
      assertThat(first).startsWith("DESCEND");
      assertThat(sky.soundsUntil(11, TodoItem::isDanger)).isNotEmpty();
      sky.sendKeepOut(MEETING, 15, "FL295");
      assertThat(sky.soundsUntil(16, TodoItem::isDanger)).hasSize(1);
      AlertViews.Coordinated next = adviceAt(17, sky);
      assertThat(wordsOf(next)).startsWith("TURN");
      assertThat(next.withdrawn() + ": " + next.reason())
          .isEqualTo(first + ": it leads into a keep-out");
    }
  }

  @ParameterizedTest
  @EnumSource(names = "RESTART", mode = EnumSource.Mode.EXCLUDE)
  void adviceOutlastsAShortDoubtAndADisturbance(Disturbance disturbance) {
    ours.integrityLostS = 14;
    ours.integrityRestoredS = 18;
    try (var sky = sky(List.of(ours, foe), Map.of(), flight("north", ours))) {
      AlertViews.Coordinated first = adviceAt(12, sky);
      assertThat(adviceAt(20, sky))
          .matches(each -> each.advice() == null && each.withdrawn() == null);
      sky.disturb(disturbance);
      AlertViews.Coordinated later = adviceAt(38, sky);
      assertThat(wordsOf(later)).isEqualTo(wordsOf(first));
      assertThat(later.since()).isEqualTo(first.since());
      assertThat(later.withdrawn()).isNull();
    }
  }

  @Test
  void adviceFromAReportIsCancelledWhenTheFeedGivesAnother() {
    foe.addSource(SkyFeed.SOUTH, Sensor.ADS_B);
    foe.dropoutS = 0;
    foe.dropoutEndS = 25;
    try (var sky = sky(List.of(ours, foe), Map.of(), flight("north", ours), flight("south", foe))) {
      sky.playUntil(24);
      String reported =
          sky.north().positions().sharedTraffic().alerts().getFirst().advice().toString();
      AlertViews.Coordinated next = adviceAt(32, sky);
      assertThat(reported).doesNotContain(wordsOf(next)).contains(next.withdrawn());
      assertThat(next.reason().toString()).contains("another source");
    }
  }

  @Test
  void reportedAlertGivesNoClosestDistanceWhileTheAircraftConverge() {
    foe.addSource(SkyFeed.SOUTH, Sensor.ADS_B);
    foe.dropoutS = 0;
    foe.dropoutEndS = 600;
    try (var sky = sky(List.of(ours, foe), Map.of(), flight("north", ours), flight("south", foe))) {
      sky.playUntil(85);
      var alert = sky.north().positions().sharedTraffic().alerts().getFirst();
      assertThat(alert.state()).isEqualTo(AlertState.CURRENT);
      assertThat(alert.details()).isNull();
    }
  }

  @Test
  void turnThatIsOverflownIsReplaced() {
    SkyAircraft first = aircraft(0, SkyFeed.WEB, MEETING, 90);
    try (var sky = sky(List.of(first, foe), Map.of(), flight("north", foe))) {
      Set<String> reasons = new HashSet<>();
      for (int second = 70; second < 130; second++) {
        foe.steer(second, foe.truthAt(second).track() + 3, MEETING.feet(), 0);
        sky.playUntil(second);
        for (var each : sky.north().alerts().alert(1).orElseThrow().coordinated()) {
          reasons.add(String.valueOf(each.reason()));
          if (each.aircraft().equals("a10002") && wordsOf(each).startsWith("MAINTAIN TRACK")) {
            assertThat(
                    Math.IEEEremainder(
                        Integer.parseInt(wordsOf(each).substring(15, 18))
                            - foe.truthAt(second).track(),
                        360))
                .isBetween(-25.0, 25.0);
          }
        }
      }
      assertThat(reasons).contains("the aircraft is flying another way");
    }
  }

  @Test
  void lateFeedWarnsOfAKeepOutBeforeTheTrueEntryAndSendsNothing() {
    var late = new SkyFeed("north", "late", FeedFormat.SBS, 60, 0);
    List<SkyAircraft> pair =
        List.of(aircraft(1, late, MEETING, 90), aircraft(2, late, MEETING, 270));
    try (var sky =
        new SimulatedSky(1, List.of(late), pair, Map.of("alerts", Map.of("warn", "automatic")))) {
      sky.begin(List.of(flight("north", pair.getFirst())));
      sky.sendKeepOut(MEETING.moved(90, 5), 5, null);
      sky.playUntil(50);
      assertThat(sky.north().proximity().proximityWarnings(false)).anyMatch(each -> each.keepOut());
      assertThat(sky.north().keepOuts().keepOutsInEffect().getFirst().affected().aircraft())
          .hasSize(1);
      assertThat(sky.north().alerts().alerts(false))
          .singleElement()
          .matches(each -> each.life().warned() == null);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"spoofed", "jammed", "flagged", "gone"})
  void badFeedAtTheSenderSoundsOnceIfItHidesAnAircraftThatHasNotLeft(String fate) {
    SkyAircraft theirs = aircraft(2, SkyFeed.SOUTH, MEETING.moved(0, 100), 0);
    SkyAircraft bystander = aircraft(3, SkyFeed.SOUTH, MEETING.moved(180, 100), 0);
    switch (fate) {
      case "spoofed" -> displacedFrom(20, theirs);
      case "jammed" -> theirs.jammedS = 20;
      case "flagged" -> {
        theirs.groundFlagS = 20;
        theirs.flagHidesHeight = true;
      }
      default -> theirs.dropoutS = 20;
    }
    try (var sky =
        sky(
            List.of(ours, theirs, bystander),
            Map.of(),
            flight("north", ours),
            flight("south", theirs))) {
      Predicate<TodoItem> isMissing = item -> item.kind() == ItemKind.POSITIONS_MISSING;
      // The flagged aircraft is still reported, and is 100 NM from ours, so the lack is only
      // listed.
      assertThat(sky.soundsUntil(70, isMissing))
          .hasSize((fate.equals("gone") || fate.equals("flagged")) ? 0 : 1);
      assertThat(sky.northsList()).filteredOn(isMissing).hasSize(fate.equals("gone") ? 0 : 1);
      sky.disturb(Disturbance.RELOAD);
      assertThat(sky.soundsUntil(150, isMissing)).isEmpty();
    }
  }

  @Test
  void ourAircraftThatVanishesInAnotherPartysAirspaceIsALostContact() {
    ours.dropoutS = 20;
    SkyAircraft bystander = aircraft(3, SkyFeed.WEB, MEETING.moved(180, 100), 0);
    try (var sky =
        sky(List.of(ours, bystander), Map.of(), flight("north", ours), flight("south", foe))) {
      sky.playUntil(90);
      // The warning and the aircraft's own loss have one cause, and so one sound.
      assertThat(sky.northsList())
          .filteredOn(each ->
              each.kind() == ItemKind.PROXIMITY_CONTACT_LOST
                  || each.kind() == ItemKind.OWN_AIRCRAFT_LOST)
          .hasSize(2)
          .allMatch(TodoItem::canBeAcknowledged)
          .filteredOn(TodoItem::sounds)
          .hasSize(1);
    }
  }

  @Test
  void restartListsEveryOpenDangerAsOneOutageWithItsHistory() {
    SkyAircraft reported = aircraft(3, SkyFeed.SOUTH, MEETING, 0);
    List<SkyAircraft> all = List.of(ours, foe, reported);
    all.forEach(each -> {
      each.dropoutS = 30;
      each.dropoutEndS = 200;
    });
    try (var sky = sky(all, Map.of(), flight("north", ours), flight("south", reported))) {
      assertThat(sky.soundsUntil(46, TodoItem::isDanger)).isNotEmpty();
      long open = sky.northsList().stream().filter(TodoItem::isDanger).count();
      sky.disturb(Disturbance.RESTART);
      sky.playUntil(48);
      List<TodoItem> lost = sky.northsList().stream().filter(TodoItem::isDanger).toList();
      assertThat(lost)
          .hasSize((int) open)
          .extracting(TodoItem::kind)
          .containsOnly(
              ItemKind.CONTACT_LOST,
              ItemKind.PROXIMITY_CONTACT_LOST,
              ItemKind.REPORTED_CONTACT_LOST);
      assertThat(lost)
          .filteredOn(TodoItem::sounds)
          .singleElement()
          .matches(each -> each.title().toString().contains("TEST1"));
      assertThat(sky.north().alerts().alert(1).orElseThrow().life())
          .extracting(each -> each.words().toString())
          .containsSubsequence("acknowledged by Duty officer", "contact lost");
      sky.playUntil(220);
      assertThat(sky.northsList())
          .extracting(TodoItem::kind)
          .doesNotContain(
              ItemKind.CONTACT_LOST,
              ItemKind.PROXIMITY_CONTACT_LOST,
              ItemKind.REPORTED_CONTACT_LOST);
    }
  }
}
