package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replay of a past instant, which omits later statements and is read-only. */
class ReplayTest {
  private static final String REPLAY_QUERY = "?at=2026-11-22T14:00:00Z";

  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @GateTest
  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/status",
        "/terms",
        "/notices/N-0412",
        "/notices/S-0287",
        "/incidents",
        "/incidents/I-KQWM",
        "/breaches",
        "/group",
        "/group/W-TRBD",
        "/traffic",
        "/third"
      })
  void replayedPageIsReadOnly(String address) {
    line.addOffer(Samples.offer());
    screen.assertSelfContained(address + REPLAY_QUERY);
    String page = screen.fetchHtml(address + REPLAY_QUERY);
    String main = page.substring(page.indexOf("<main"), page.indexOf("</main>"));
    assertThat(main).doesNotContain("method=\"post\"", "/notices/new", "/messages/new", "/amend");
    assertThat(page)
        .contains("REPLAY of ", "North’s node had", "14:00:00Z", "41 entries")
        .contains("You cannot act in a replay.", "name=\"do\" value=\"STOP\"")
        .doesNotContain("http-equiv");
  }

  @Test
  void replayedMessageCannotBeAnswered() {
    line.addMessage(SampleMessages.incomingStop());
    String address = "/messages/" + Samples.statementId(94) + "?at=2026-11-22T14:02:25Z";
    String page = screen.fetchHtml(address);
    String main = page.substring(page.indexOf("<main"), page.indexOf("</main>"));
    String withoutZoomButtons = main.replace("<button class=\"btn\" type=\"button\" data-zoom", "");
    assertThat(withoutZoomButtons).contains("STOP from South").doesNotContain("<form", "<button");
    assertThat(screen.getPage("/messages/" + Samples.statementId(94) + REPLAY_QUERY).status())
        .isEqualTo(404);
  }

  @Test
  void replayShowsTracksAndAlertsOfReplayedInstant() {
    assertThat(screen.fetchHtml("/traffic" + REPLAY_QUERY))
        .contains("Alert 3", "Separation lost", "SWR12AB")
        .doesNotContain("Alert 7");
    assertThat(screen.fetchHtml("/" + REPLAY_QUERY))
        .contains("data-tracks=\"/tracks.json" + REPLAY_QUERY);
    assertThat(screen.fetchHtml("/tracks.json" + REPLAY_QUERY)).contains("SWR12AB", "CURRENT");
    assertThat(screen.fetchHtml("/tracks.json?at=yesterday 14:02")).doesNotContain("SWR12AB");
    assertThat(screen.fetchHtml("/traffic?at=yesterday 14:02"))
        .contains("No tracks or alerts are kept")
        .doesNotContain("No alert among");
  }

  @Test
  void previousEventLinkStaysOnSamePage() {
    assertThat(screen.fetchHtml("/terms" + REPLAY_QUERY))
        .contains("href=\"/terms?at=2026-11-22T13:59:53Z\">Previous event")
        .doesNotContain("Next event");
  }

  @Test
  void replayOmitsLaterMessages() {
    String now = screen.fetchHtml("/messages");
    String then = screen.fetchHtml("/" + REPLAY_QUERY);
    String thread = then.substring(then.indexOf("<main"), then.indexOf("</main>"));
    assertThat(now).contains("Transit of four is early");
    assertThat(thread)
        .doesNotContain("Transit of four is early")
        .contains(
            "/messages/" + Samples.statementId(85) + REPLAY_QUERY,
            "/notices/" + Samples.entityId(412) + REPLAY_QUERY);
  }

  @Test
  void replayDoesNotReportMessagesAsDisplayed() {
    line.addMessage(SampleMessages.incomingStop());
    screen.getPage("/?at=2026-11-22T14:02:25Z").afterSent().run();
    assertThat(line.receivedRequests).isEmpty();
  }

  @Test
  void topBarAndAlarmsStayLiveDuringReplay() {
    line.addMessage(SampleMessages.incomingStop());
    String page = screen.fetchHtml("/" + REPLAY_QUERY);
    assertThat(page.substring(0, page.indexOf("id=\"replay\"")))
        .contains("14:02:31Z", "STOP from South", "STOP");
  }

  @Test
  void replayBeforeFirstEntryShowsNoParties() {
    assertThat(screen.fetchHtml("/status?at=2026-10-01T00:00:00Z"))
        .doesNotContain("id=\"p-south\"");
  }

  @ParameterizedTest
  @CsvSource({
    "yesterday 14:02, 2026-11-21T14:02:00Z",
    "23:50, 2026-11-21T23:50:00Z",
    "13:50Z, 2026-11-22T13:50:00Z",
    "13:50:07, 2026-11-22T13:50:07Z",
    "2026-11-21 21:17:31Z, 2026-11-21T21:17:31Z",
    "2026-11-21T21:17Z, 2026-11-21T21:17:00Z",
    "2026-11-22T13:52:31.250Z, 2026-11-22T13:52:31Z"
  })
  void replayInstantAcceptsCommonFormats(String typed, String instant) {
    assertThat(screen.fetchHtml("/?at=" + typed)).contains("name=\"at\" value=\"" + instant);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "yesterday",
        "25:00Z",
        "2026-02-30T10:00Z",
        "+999999999-01-01T00:00Z",
        "1e9",
        "13"
      })
  void invalidReplayInstantIsRefused(String typed) {
    Pages.Response answer = screen.getPage("/?at=" + typed);
    assertThat(answer.status()).isEqualTo(422);
    assertThat(screen.bodyText(answer)).contains("instant-malformed", "value=\"" + typed + "\"");
  }

  @Test
  void liveOnlyPagesReturn404InReplay() {
    for (String address : List.of("/watch", "/record", "/messages/new", "/notices/N-0412/amend")) {
      assertThat(screen.getPage(address + REPLAY_QUERY).status()).as(address).isEqualTo(404);
    }
    screen.assertSelfContained("/replay");
  }
}
