package hotline.console;

import static hotline.console.SampleProximity.warning;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.TrafficViews;
import org.junit.jupiter.api.Test;

/** Tests area proximity warnings in the to-do list and on the traffic page. */
class ProximityPagesTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void proximityWarningRanksBelowAlertsAndNeedsCurrentRevisionToAcknowledge() {
    line.alerts.set(0, SampleTraffic.alert(8, "PREDICTED", "ACCEPTED"));
    line.proximityWarnings.add(warning(3, true, AlertState.CURRENT, AlertAlarm.UNACCEPTED));
    line.proximityWarnings.add(warning(4, false, AlertState.PREDICTED, AlertAlarm.UNACCEPTED));
    line.proximityWarnings.add(warning(5, true, AlertState.PAST, AlertAlarm.RETURNED));
    assertThat(screen.fetchHtml("/todo")).contains("proximity:4.2");
    var _ = screen.postForm("/act/todo/accept", "item=proximity:4.2");
    var _ = screen.postForm("/act/todo/accept", "item=proximity:3.1");
    assertThat(screen.fetchHtml("/todo"))
        .containsSubsequence(
            "traffic:8", "is inside the airspace of our flight", "in or near", "has ended")
        .containsPattern("\"unaccepted\"\\s+data-key=\"proximity:3.2\"")
        .containsPattern("\"accepted\"\\s+data-key=\"proximity:4.2\"")
        .containsPattern("\"unseen\"\\s+data-key=\"proximity:5.2\"");
    var _ = screen.postForm("/act/todo/accept", "item=proximity:3.2");
    assertThat(screen.fetchHtml("/todo"))
        .containsPattern("\"accepted\"\\s+data-key=\"proximity:3.2\"");
  }

  @Test
  void exclusionReminderIsShownAndWarningCanBeToggled() {
    assertThat(screen.fetchHtml("/flights")).doesNotContain("warning is off for");
    line.proximityExclusions.add(SampleProximity.transitCategoryExclusion());
    line.proximityWarnings.add(warning(3, true, AlertState.CURRENT, AlertAlarm.UNACCEPTED));
    assertThat(screen.fetchHtml("/flights")).contains("The area proximity warning is off for:");
    screen.assertSelfContained("/traffic");
    var _ = screen.postForm("/act/proximity/switch", "category=transit&notice=&on=yes&officer=Ann");
    var _ = screen.postForm("/act/proximity/switch", "category=&notice=9c9c&officer=Ann");
    assertThat(line.receivedRequests)
        .containsExactly(
            "Switch[category=transit, notice=null, on=true, post=, officer=Ann]",
            "Switch[category=null, notice=9c9c, on=false, post=, officer=Ann]");
    line.becomeObserver();
    assertThat(screen.fetchHtml("/traffic")).doesNotContain("/act/proximity");
  }

  @Test
  void alertMentionsMarginWhenHeightDatumsDiffer() {
    assertThat(screen.fetchHtml("/alerts/7")).doesNotContain("agreed margin");
    TrafficViews.Alert one = line.alerts.getFirst();
    line.alerts.set(
        0,
        new TrafficViews.Alert(
            one.number(),
            one.state(),
            one.first(),
            one.second(),
            one.cause(),
            one.raised(),
            one.last(),
            one.begins(),
            one.closestMm(),
            one.closestFt(),
            one.life(),
            AlertHeights.MIXED,
            null,
            null,
            null,
            null));
    assertThat(screen.fetchHtml("/flights")).contains("agreed margin");
    assertThat(ConsoleClient.countOccurrences(screen.fetchHtml("/alerts/7"), "agreed margin"))
        .isEqualTo(2);
  }
}
