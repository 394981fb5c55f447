package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.api.view.AnswerWord;
import hotline.api.view.CallViews.CallArrival;
import hotline.api.view.CallViews.CallPassage;
import hotline.api.view.CallViews.CallReception;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.Fallback;
import hotline.api.view.LineMode;
import hotline.api.view.MessagingViews;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a call's card and page, as the node renders them. */
@GateTest
class CallPagesTest {
  private static final String CALL_PATH = "/calls/" + FakeCalls.ID;
  private static final String TELEPHONE_LINK = "tel:+41225550142";

  private final FakeLine line = new FakeLine();
  private final FakeCalls calls = line.calls;
  private final ConsoleClient screen = new ConsoleClient(line);

  /** Returns the markup of the call's item, from its key to the next item. */
  private String card() {
    String list = screen.fetchAlarmFragment();
    String rest = list.substring(list.indexOf("data-key=\"call-"));
    return rest.split("<li class=\"item|</section>", 2)[0];
  }

  private Pages.Response getAs(Visitor visitor, String path) {
    return new Console(line)
        .renderPage(
            new Pages.Request("GET", path, Map.of(), Map.of(), null, "token", Map.of(), visitor));
  }

  private String pageAs(Visitor visitor, String path) {
    return new String(getAs(visitor, path).body(), StandardCharsets.UTF_8);
  }

  @Test
  void ringRanksBelowAStopEvenAfterTheStopIsAnswered() {
    line.addMessage(SampleMessages.incomingStop());
    calls.set(false, CallState.RINGING, null);
    assertThat(screen.fetchHtml("/todo").split("id=\"todo-list\"", 2)[1])
        .containsSubsequence("STOP from South", "Call from South");
    screen.postForm("/act/messages/" + Samples.statementId(94) + "/answer", "word=WILCO");
    String list = screen.fetchAlarmFragment().split("id=\"todo-list\"", 2)[1];
    assertThat(list.indexOf("STOP from South")).isBetween(0, list.indexOf("Call from South"));
  }

  @Test
  void silencingARingSubmitsNothingAndLeavesItAnswerable() {
    calls.set(false, CallState.RINGING, null);
    assertThat(card()).contains("Silence", "Both parties record this call");
    screen.postForm("/act/todo/accept", "item=call-south:" + FakeCalls.ID);
    assertThat(card()).contains(CALL_PATH + "/answer").doesNotContain("Silence");
    assertThat(line.receivedRequests).noneMatch(request -> request.contains(FakeCalls.ID));
  }

  @Test
  void everyFallbackHasItsOwnReasonAndTheTelephoneNumber() {
    calls.set(true, CallState.CONNECTED, null);
    assertThat(card().split("call-controls", 2)[0]).doesNotContain(TELEPHONE_LINK);
    List<String> cards =
        List.of(Fallback.values()).stream()
            .map(fallback -> {
              calls.set(true, CallState.RINGING, fallback);
              return card();
            })
            .toList();
    assertThat(cards).doesNotHaveDuplicates().allMatch(card -> card.contains(TELEPHONE_LINK));
  }

  @Test
  void writtenAnswerIsShownOnTheCardAndThePage() {
    var ring = Samples.message(77, "WARNING", "north", Samples.NOW, 4, null);
    for (String text : List.of("First answer.", "Second answer.", "Use extension <12>.")) {
      var answer = new MessagingViews.PartyAnswer("south", AnswerWord.UNABLE, text, Samples.NOW);
      ring = SampleMessages.withAnswer(ring, answer);
    }
    line.addMessage(ring);
    calls.set(true, CallState.DECLINED, Fallback.NO_ANSWER);
    assertThat(card())
        .contains("UNABLE", "Second answer.", "Use extension &lt;12&gt;.")
        .doesNotContain("First answer.");
    assertThat(screen.fetchHtml(CALL_PATH).split("id=\"main\"", 2)[1])
        .contains("Use extension &lt;12&gt;.");
  }

  @Test
  void cardNamesEachOutcomeUntilItIsAcknowledged() {
    calls.set(true, CallState.DECLINED, Fallback.NO_ANSWER);
    assertThat(card()).contains("South declined your call", TELEPHONE_LINK, "Call again");
    calls.set(true, CallState.UNANSWERED, Fallback.NO_ANSWER);
    assertThat(card()).contains("South did not answer your call", TELEPHONE_LINK);
    calls.set(true, CallState.ENDED, Fallback.FAILED);
    assertThat(card()).contains("A node was stopped or restarted", TELEPHONE_LINK);
    calls.set(false, CallState.UNANSWERED, null);
    assertThat(card()).contains("Missed call from South", "Call back");
    screen.postForm("/act/todo/accept", "item=call-over-south:" + FakeCalls.ID);
    assertThat(screen.fetchAlarmFragment()).doesNotContain("Missed call");
  }

  @Test
  void connectedCardShowsModeParticipantsAndAStoppedRecording() {
    calls.mode = LineMode.EXERCISE;
    calls.notRecordedBy = List.of("south");
    calls.set(true, CallState.CONNECTED, null);
    assertThat(card().replaceAll("<[^>]*>", ""))
        .contains(
            "EXERCISE · On a call with South",
            "Answered by A. Петров (duty)",
            "Д. Соколова · interpreter",
            "Recording has stopped at South");
  }

  @Test
  void interpreterCanJoinButNotHangUpAndAViewerCanDoNeither() {
    calls.set(false, CallState.CONNECTED, null);
    assertThat(pageAs(Visitor.of("I", Role.INTERPRETER, false), "/"))
        .contains("Join the call")
        .doesNotContain("/hang-up", "call-key");
    assertThat(pageAs(Visitor.of("V", Role.VIEWER, false), "/"))
        .contains("On a call with South")
        .doesNotContain("Join the call", "/hang-up");
  }

  @Test
  void recordingIsOfferedOnlyToThoseWhoMayListenAndRenderingIsNoAccess() {
    calls.set(true, CallState.ENDED, null);
    Visitor participant = Visitor.of("M. Okafor", Role.OFFICER, false);
    Visitor other = Visitor.of("Other", Role.OFFICER, false);
    screen.assertSelfContained(CALL_PATH);
    screen.assertSelfContained("/calls");
    assertThat(pageAs(participant, CALL_PATH)).contains(CALL_PATH + "/audio");
    assertThat(pageAs(other, CALL_PATH)).doesNotContain(CALL_PATH + "/audio");
    assertThat(getAs(other, CALL_PATH + "/audio").status()).isEqualTo(409);
    assertThat(getAs(other, CALL_PATH + "/proof").status()).isEqualTo(409);
    assertThat(calls.listeners).isEmpty();
    assertThat(getAs(participant, CALL_PATH + "/audio").mediaType()).isEqualTo("audio/ogg");
    assertThat(calls.listeners).containsExactly(participant);
  }

  @Test
  void playerMarksLateAndLostSpeechAsClaims() {
    calls.set(true, CallState.ENDED, null);
    calls.reception =
        List.of(
            new CallReception(
                "south",
                "north",
                List.of(
                    new CallPassage(3_000, 7_000, CallArrival.LATE, 69_500L),
                    new CallPassage(80_000, 81_000, CallArrival.AFTER_CALL, null)),
                1_200,
                4_096));
    String page = pageAs(Visitor.of("M. Okafor", Role.OFFICER, false), CALL_PATH);
    assertThat(page)
        .contains("data-from-ms=\"3000\" data-to-ms=\"7000\"", CALL_PATH + "/proof-package")
        .contains(
            "According to North",
            "arrived late",
            "1:09.50",
            "had not arrived when",
            "0:01.20",
            "bytes more than");
    Visitor other = Visitor.of("Other", Role.OFFICER, false);
    assertThat(pageAs(other, CALL_PATH)).contains("bytes more than");
    assertThat(getAs(other, CALL_PATH + "/proof-package").status()).isEqualTo(409);
  }

  @Test
  void replayShowsTheCallAsItWasAndStartsThePlayerThere() {
    calls.set(true, CallState.ENDED, null);
    assertThat(screen.getPage(CALL_PATH + "?at=" + Samples.NOW.minusSeconds(300)).status())
        .isEqualTo(404);
    String during = screen.fetchHtml(CALL_PATH + "?at=" + Samples.NOW.minusSeconds(100));
    assertThat(during.split("id=\"main\"", 2)[1])
        .contains("Answered by", "data-start-s=\"96\"")
        .doesNotContain("Duration", "<form");
  }
}
