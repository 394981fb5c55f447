package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests how the pages show a doubtful position. */
class DoubtPagesTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  private void showLoss(@Nullable TrackDoubt doubtOfOther) {
    TrafficViews.Alert alert = SampleTraffic.alert(8, "CURRENT", "UNACCEPTED");
    line.alerts.set(
        0,
        new TrafficViews.Alert(
            alert.number(),
            alert.state(),
            new TrafficViews.Aircraft("3c6444", null, 37_975, false, doubtOfOther),
            new TrafficViews.Aircraft("4b1805", "SWR12AB", 38_000, true, TrackDoubt.JUMP),
            alert.cause(),
            alert.raised(),
            alert.last(),
            alert.begins(),
            alert.closestMm(),
            alert.closestFt(),
            alert.life(),
            alert.heights(),
            null,
            null,
            null,
            null));
  }

  @Test
  void cardSaysToCallInsteadOfGivingAManoeuvre() {
    showLoss(null);

    assertThat(screen.fetchHtml("/"))
        .containsSubsequence("No manoeuvre for", "SWR12AB", "it has jumped", "Call the pilots")
        .doesNotContain("class=\"phrase\"");
  }

  @Test
  void lossIsCriticalUnlessBothPositionsAreDoubtful() {
    String critical = "item p1\" data-state=\"unaccepted\"\\s+data-key=\"traffic:8";
    showLoss(null);
    assertThat(screen.fetchHtml("/")).containsPattern(critical);

    showLoss(TrackDoubt.JUMP);
    assertThat(screen.fetchHtml("/")).containsPattern(critical.replace("p1", "p2"));
  }

  @GateTest
  @Test
  void itemNamesOurAircraftAndTheMapMarksItsTrack() {
    line.tracks =
        List.of(
            new TrafficViews.Track(
                "4b1805",
                "SWR12AB",
                null,
                "tower",
                TrackState.LIVE,
                400,
                46_912_000_000L,
                7_120_000_000L,
                400L,
                38_000,
                null,
                null,
                441,
                92,
                0,
                false,
                0,
                0,
                TrackDoubt.LATE,
                90_000L,
                null));
    line.unreliableTraffic =
        new UnreliableTraffic(
            1,
            List.of(new UnreliableTraffic.DoubtfulArea(Sentence.of("menu.traffic"), 1)),
            List.of(
                new UnreliableTraffic.AffectedAircraft(
                    "4b1805", "SWR12AB", true, TrackDoubt.LATE.describe())),
            Samples.todayAt("08:00:00"));

    assertThat(screen.fetchHtml("/"))
        .containsSubsequence(
            "Not reliably checked",
            "SWR12AB",
            "its feed is late",
            "Call the pilots",
            "Tracks with a doubtful position");
    assertThat(screen.fetchHtml("/traffic"))
        .containsSubsequence("position doubtful", "may be", "90");
    assertThat(screen.fetchHtml("/tracks.json")).contains("\"doubtful\":true", "\"delayMs\":90000");
  }
}
