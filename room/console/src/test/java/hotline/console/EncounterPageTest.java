package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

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
        .doesNotContain("Alarms per hour");
  }
}
