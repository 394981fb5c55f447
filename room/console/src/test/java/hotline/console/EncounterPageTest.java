package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.EncounterViews.EncounterPeriod;
import hotline.api.view.traffic.EncounterViews.EncounterTimes;
import hotline.api.view.traffic.EncounterViews.EncounterTotals;
import hotline.console.encounter.SoundChart;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the page of the log of encounters. */
class EncounterPageTest {
  private final ConsoleClient screen = new ConsoleClient(new FakeLine());

  @Test
  void listsEncountersAndOffersOnlyTheReplaysThatAreKept() {
    screen.assertSelfContained("/encounters");
    String page = screen.fetchHtml("/encounters?from=2026-11-01&own=true");

    assertThat(page.substring(page.indexOf("<main"), page.indexOf("</main>")))
        .contains(
            "1.00",
            "CLIMB TO",
            "height unknown",
            "Marked as a nuisance",
            "<map-figure",
            "/encounters.csv?from=2026-11-01&amp;own=true")
        .containsOnlyOnce("/?at=");
  }

  @Test
  void badPeriodIsExplainedAndShowsNoTotals() {
    assertThat(screen.fetchHtml("/encounters?from=never"))
        .contains("is not a date or a time", "value=\"never\"")
        .doesNotContain("alarms per hour");
  }

  @Test
  void rateNeedsAnHourOfTrafficAndTheNuisanceShareAMark() {
    var times = new EncounterTimes(0, null, null, null);
    var early = new EncounterTotals(3, 11, 1_200, 6, 3, 0, 1, 0L, times, times);
    var later = new EncounterTotals(4, 11, 7_200, 6, 4, 1, 1, 0L, times, times);

    assertThat(List.of(early.formatAlarmRate(), early.formatNuisanceShare())).containsOnly("–");
    assertThat(later.formatAlarmRate()).isEqualTo("5.50");
    assertThat(later.formatNuisanceShare()).isEqualTo("25 %");
    assertThat(SoundChart.hasRate(new EncounterPeriod(Samples.NOW, Samples.NOW, 11, 1_200)))
        .isFalse();
    assertThat(SoundChart.rateOf(new EncounterPeriod(Samples.NOW, Samples.NOW, 11, 7_200)))
        .isEqualTo(5.5);
  }
}
