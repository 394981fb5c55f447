package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.StripViews;
import hotline.api.view.StripViews.StripState;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews.Track;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the strips, the table of aircraft and the handover agree about an aircraft. */
class AircraftListsTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  /** Gives the strip HAWK5 a track, which is also that of the sample flight. */
  private void fly(TrackState state, long placeAgeMs) {
    line.strips = List.of(SampleStrips.strip(5, StripState.AIRBORNE, null));
    line.tracks =
        List.of(
            track("4b1805", "HAWK5", state, placeAgeMs),
            track("3c0001", "OTHER1", TrackState.LIVE, 400));
  }

  private static Track track(String id, String callsign, TrackState state, long placeAgeMs) {
    return new Track(
        id,
        callsign,
        null,
        "tower",
        state,
        400,
        47_048_000_000L,
        7_297_000_000L,
        placeAgeMs,
        28_000,
        null,
        null,
        300,
        90,
        0,
        false,
        0,
        0,
        null,
        null,
        null);
  }

  /** Returns the text of a page from the element with the given ID to the next closing tag. */
  private String textOf(String path, String id, String closingTag) {
    String html = screen.fetchHtml(path);
    int start = html.indexOf("id=\"" + id);
    return html.substring(start, html.indexOf(closingTag, start))
        .replaceAll("<[^>]*>|\\p{Cf}", "")
        .replaceAll("[\\s\\h]+", " ");
  }

  @ParameterizedTest
  @CsvSource({
    "LIVE, 2000, FL280 (· )?314° true 9 NM from Bern",
    "LIVE, 20000, 20 s ago: 314° true 9 NM from Bern",
    "COASTING, 40000, 40 s ago: 314° true 9 NM from Bern",
    "LOST, 198000, 3 min( 18 s)? ago: 314° true 9 NM from Bern"
  })
  void positionShowsItsAgeOnEveryPageOnceItIsStale(TrackState state, long ageMs, String pattern) {
    fly(state, ageMs);

    assertThat(textOf("/", "strip-rows", "</li>")).containsPattern(pattern);
    assertThat(textOf("/traffic?show=ours", "tt", "</table>")).containsPattern(pattern);
    assertThat(textOf("/watch", "briefing-", "</ul>")).containsPattern(pattern);
  }

  @Test
  void findingOfTheBackstopIsOnTheStripsAndInTheHandover() {
    var dangers = new SampleDangers(line, "en");
    var _ = dangers.ours(2);
    dangers.finding(1, "NOR2", null);

    assertThat(textOf("/", "strip-rows", "</li>")).contains("NOR1", "Collision course");
    assertThat(textOf("/watch", "briefing-", "</ul>"))
        .containsSubsequence("NOR1", "Collision course", "NOR2", "Collision course");
  }

  @Test
  void findingOfTheBackstopIsMarkedOnTheMapAndSelectedByItsCard() {
    new SampleDangers(line, "en").finding(1, "UNK9", null);

    assertThat(screen.fetchHtml("/tracks.json"))
        .contains("track:4e4f5231", "[\"NOR1\",\"UNK9\"]", "Collision imminent");
    assertThat(screen.fetchHtml("/menu")).contains("data-select=\"track:4e4f5231\"");
  }

  @Test
  void findingAndReportedAlertAreAmongTheActiveAlertsOfTraffic() {
    var dangers = new SampleDangers(line, "en");
    dangers.finding(1, "UNK9", null);
    assertThat(textOf("/traffic", "traffic-figures", "</li>")).contains("Active alerts 1");

    dangers.reportedAlert(2, MissThreat.CLOSE_PASS, 60);
    assertThat(textOf("/traffic", "traffic-figures", "</li>")).contains("Active alerts 2");
    assertThat(textOf("/traffic", "ta\"", "</section>"))
        .containsSubsequence("NOR1 is about to collide with UNK9", "NOR2")
        .doesNotContain("No alert");
  }

  @Test
  void everyAircraftWithACardNeedsAttentionInTheOrderOfItsDanger() {
    var dangers = new SampleDangers(line, "en");
    dangers.keepOut(true);
    dangers.entersKeepOut(1, false);
    dangers.danger(2, StripViews.Concern.ADVISORY);
    dangers.finding(3, "UNK9", null);
    var _ = dangers.ours(4);

    assertThat(textOf("/traffic?show=attention", "tt", "</table>"))
        .containsSubsequence("NOR3 is about to collide", "NOR2 reports", "NOR1", "keep-out")
        .doesNotContain("NOR4");
  }

  @Test
  void stripFlightAndTrackOfOneAircraftShareOneRow() {
    fly(TrackState.LIVE, 400);

    assertThat(textOf("/traffic", "tt", "</table>"))
        .containsOnlyOnce("HAWK5")
        .doesNotContain("SWR12AB")
        .containsSubsequence("HAWK5", "Airborne", "FL280", "outside by 1.21 NM", "OTHER1");
    assertThat(textOf("/traffic?show=others", "tt", "</table>"))
        .contains("OTHER1", "3c0001", "300 kt")
        .doesNotContain("HAWK5");
    assertThat(textOf("/traffic?show=attention", "tt", "</table>"))
        .contains("HAWK5")
        .doesNotContain("OTHER1");
    assertThat(textOf("/traffic?show=nonsense", "tt", "</table>")).contains("HAWK5", "OTHER1");
  }

  @Test
  void handoverBeginsWithOurAircraftWhatIsInForceAndTheWorstEvent() {
    fly(TrackState.LIVE, 400);
    line.addMessage(SampleMessages.incomingStop());

    assertThat(textOf("/watch", "briefing-", "</form>"))
        .containsOnlyOnce("STOP from South")
        .containsSubsequence(
            "in the air",
            "HAWK5",
            "In force",
            "STOP from South",
            "Worst event",
            "NOR2",
            "closest 1.0 NM",
            "began at",
            "Hand over to",
            "other open items");
  }
}
