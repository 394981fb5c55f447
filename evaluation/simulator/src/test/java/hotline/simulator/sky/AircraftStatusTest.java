package hotline.simulator.sky;

import static hotline.simulator.sky.DoubtfulTrafficTest.MEETING;
import static hotline.simulator.sky.DoubtfulTrafficTest.aircraft;
import static hotline.simulator.sky.DoubtfulTrafficTest.flight;
import static hotline.simulator.sky.DoubtfulTrafficTest.itemsOf;
import static hotline.simulator.sky.DoubtfulTrafficTest.sky;
import static hotline.simulator.sky.SafetyNetCasesTest.adviceAt;
import static hotline.simulator.sky.SafetyNetCasesTest.wordsOf;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what an officer is told of emergencies, resolution advisories, jamming and missing heights.
 */
@GateTest
class AircraftStatusTest {
  private final SkyAircraft ours = aircraft(1, SkyFeed.WEB, MEETING, 90);
  private final SkyAircraft foe = aircraft(2, SkyFeed.WEB, MEETING, 270);

  private static boolean isEmergency(TodoItem item) {
    return item.kind() == ItemKind.OWN_AIRCRAFT_EMERGENCY;
  }

  @ParameterizedTest
  @CsvSource({"7400, true", "7500, false", "7600, true", "7700, false"})
  void emergencyOfOursSoundsOnceAndKeepsTheAdvice(String code, boolean isUnreachable) {
    try (var sky = sky(List.of(ours, foe), Map.of(), flight("north", ours))) {
      String advice = wordsOf(adviceAt(10, sky));
      foe.squawk = Integer.parseInt(code, 8);
      ours.squawk = foe.squawk;
      sky.playUntil(11);
      ours.squawk = Integer.parseInt("1234", 8);
      assertThat(sky.soundsUntil(15, AircraftStatusTest::isEmergency))
          .as("one garbled report, and a stranger")
          .isEmpty();
      ours.squawk = foe.squawk;
      assertThat(sky.soundsUntil(25, AircraftStatusTest::isEmergency)).hasSize(1);
      assertThat(sky.north().traffic().tracks(10))
          .hasSize(2)
          .allMatch(each -> each.emergency().describe().toString().contains(code));
      AlertViews.Coordinated later = adviceAt(26, sky);
      assertThat(wordsOf(later)).isNotEmpty().isEqualTo(advice);
      assertThat(String.valueOf(later.caution()).contains("may not be reachable"))
          .isEqualTo(isUnreachable);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ourAdvisorySuspendsTheAdviceForTwentySeconds(boolean isBeast) {
    SkyAircraft own = aircraft(1, isBeast ? SkyFeed.BEAST : SkyFeed.WEB, MEETING, 90);
    try (var sky =
        new SimulatedSky(1, List.of(SkyFeed.WEB, SkyFeed.BEAST), List.of(own, foe), Map.of())) {
      sky.begin(List.of(flight("north", own)));
      assertThat(wordsOf(adviceAt(10, sky))).isNotEmpty();
      own.hasAdvisory = true;
      for (int second : new int[] {14, 30}) {
        AlertViews.Coordinated during = adviceAt(second, sky);
        own.hasAdvisory = false;
        assertThat(during).matches(each -> each.advice() == null && each.withdrawn() == null);
        assertThat(during.caution().toString()).contains("Pass nothing");
      }
      assertThat(wordsOf(adviceAt(38, sky))).isNotEmpty();
    }
  }

  @Test
  void advisoryOfTheOtherAircraftLeavesOursOnlyATurn() {
    try (var sky = sky(List.of(ours, foe), Map.of(), flight("north", ours))) {
      String first = wordsOf(adviceAt(10, sky));
      assertThat(first).startsWith("DESCEND");
      foe.hasAdvisory = true;
      AlertViews.Coordinated next = adviceAt(14, sky);
      assertThat(wordsOf(next)).startsWith("TURN");
      assertThat(next.withdrawn()).hasToString(first);
    }
  }

  @ParameterizedTest
  @CsvSource({"0.5, true, true", "2, true, false", "0.5, false, false"})
  void aircraftWithoutHeightAlertsOnlyCloseToOurs(double missNm, boolean isOurs, boolean alerts) {
    SkyAircraft unknown = aircraft(2, SkyFeed.WEB, MEETING.moved(0, missNm), 270);
    unknown.reportsHeight = false;
    try (var sky =
        sky(List.of(ours, unknown), Map.of(), flight(isOurs ? "north" : "south", ours))) {
      sky.playUntil(40);
      assertThat(sky.north().alerts().alerts(false))
          .hasSize(alerts ? 1 : 0)
          .allMatch(each -> each.heights() == AlertHeights.UNKNOWN);
      if (alerts) {
        assertThat(wordsOf(adviceAt(41, sky))).startsWith("TURN");
        sky.playUntil(150);
        assertThat(sky.north().alerts().alerts(true))
            .singleElement()
            .matches(each -> each.state() == AlertState.PAST && each.contactLost() == null);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void jammedAircraftOfOursIsNamedWithinTwentySeconds(boolean isBeast) {
    SkyFeed feed = isBeast ? SkyFeed.BEAST : SkyFeed.WEB;
    SkyAircraft own = aircraft(1, feed, MEETING, 90);
    own.jammedS = 20;
    try (var sky =
        new SimulatedSky(
            1,
            List.of(feed),
            List.of(own, aircraft(3, feed, MEETING.moved(0, 100), 0)),
            Map.of())) {
      sky.begin(List.of(flight("north", own)));
      sky.playUntil(39);
      assertThat(itemsOf(sky, ItemKind.UNRELIABLE_TRAFFIC))
          .singleElement()
          .matches(each -> each.sounds() && each.title().toString().contains("TEST1"));
    }
  }
}
