package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.PastFlight;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.api.view.StripViews.StripState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the pages show the strips, and which presses they offer. */
class StripPagesTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void trafficPageOffersAReleaseOnlyForAnAircraftThatHasFlown() {
    line.strips =
        List.of(
            SampleStrips.strip(1, StripState.NOT_SEEN, null),
            SampleStrips.strip(2, StripState.LANDED, NoticeStatus.ENDED),
            SampleStrips.strip(3, StripState.EXPECTED, null));

    assertThat(screen.fetchHtml("/traffic?show=ours"))
        .containsSubsequence("HAWK1", "Not seen.", "/act/strips/release")
        .containsSubsequence("HAWK2", "Landed", "value=\"ENDED\"", "HAWK3", "Expected")
        .doesNotContain("name=\"strips\" value=\"3\"");
  }

  @Test
  void endOfAFlightNamesEachAircraftThatWasNotSeenToLand() {
    String board = "/flights?select=flight:" + SampleConformance.flights().getFirst().entity();
    assertThat(screen.fetchHtml(board)).doesNotContain("end-and-release");

    line.strips =
        List.of(
            SampleStrips.strip(1, StripState.AIRBORNE, null),
            SampleStrips.strip(2, StripState.NOT_SEEN, null));

    assertThat(screen.fetchHtml(board))
        .containsSubsequence("Not seen to land", "end-and-release", "name=\"strips\" value=\"2\"")
        .containsSubsequence("End and release", "HAWK1, HAWK2");
  }

  @Test
  void pastFlightsAreTickedUnlessTheirAircraftIsUnaccountedFor() {
    Instant end = Instant.parse("2026-01-05T10:00:00Z");
    line.pastFlights.add(new PastFlight("a1", "HAWK1", end, NoticeStatus.ACTIVATED, false));
    line.pastFlights.add(new PastFlight("a2", "HAWK2", end, NoticeStatus.ACTIVATED, true));
    line.pastFlights.add(new PastFlight("a3", "HAWK3", end, NoticeStatus.CONTINGENT, false));

    assertThat(screen.fetchHtml("/todo")).contains("Past flights not ended", "/flights/past");
    assertThat(screen.fetchHtml("/flights/past"))
        .contains("/act/past-flights/end", "value=\"a1\" checked", "value=\"a2\"", "value=\"a3\"")
        .doesNotContain("value=\"a2\" checked", "value=\"a3\" checked")
        .containsSubsequence("HAWK2", "not been seen to land", "HAWK3", "off its plan");
  }

  @Test
  void listOffersOnePressForAllExpectedLossesAndOneForALanding() {
    line.stripsNeedingAttention =
        new StripViews.Attention(
            "north",
            List.of(),
            List.of(SampleStrips.strip(1, StripState.NOT_SEEN, null)),
            List.of(SampleStrips.strip(2, StripState.LANDED, NoticeStatus.ENDED)),
            List.of());

    assertThat(screen.fetchHtml("/todo"))
        .contains(
            "/act/strips/release-expected", "Release all (1)", "has landed", "value=\"ENDED\"");
  }
}
