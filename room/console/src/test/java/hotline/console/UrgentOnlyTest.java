package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RecordUnavailableException;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.text.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the pages while the record is closed: STOP must work, and no page may look as if the line
 * were merely empty.
 */
class UrgentOnlyTest {
  private static final String CLOSURE_REASON = "Only STOP works: the disk is full.";

  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/flights",
        "/status",
        "/notices/N-0412",
        "/record",
        "/?at=2026-11-22T19:04:05Z"
      })
  void pageExplainsWhatIsUnavailable(String address) {
    assertThat(screen.fetchHtml(address)).doesNotContain(CLOSURE_REASON);
    line.recordClosedReason = CLOSURE_REASON;
    screen.assertSelfContained(address);
    assertThat(screen.fetchHtml(address))
        .contains(CLOSURE_REASON, "are NOT shown", "action=\"/act/urgent\"", "value=\"WARNING\"")
        .doesNotContain("value=\"TEXT\"", "nothing is declared");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/messages/new?kind=WARNING", "/keep-out", "/paper"})
  void urgentMessageAndPaperFormsStillWork(String address) {
    line.recordClosedReason = CLOSURE_REASON;
    screen.assertSelfContained(address);
    assertThat(screen.fetchHtml(address))
        .contains("Only urgent messages work")
        .doesNotContain("What does not work");
  }

  /** The fake node throws, as a real one does, if a page asks for a feature of the record. */
  @Test
  void messagePagesAndAlarmsNeedNoRecord() {
    String fault = Sentence.of("todo.fault").toString();
    line.recordClosedReason = CLOSURE_REASON;
    assertThat(line.messages(100)).anyMatch(MessagingViews.Message::urgent);
    for (MessagingViews.Message message : line.messages(100)) {
      for (String page : List.of("/messages/", "/paper/")) {
        assertThat(screen.fetchHtml(page + message.id()))
            .contains("action=\"/act/urgent\"")
            .doesNotContain(fault);
      }
    }
    for (MessageKind kind : MessageKind.values()) {
      if (kind.raisesAlarm() || kind == MessageKind.LINE_CHECK) {
        assertThat(screen.fetchHtml("/messages/new?kind=" + kind.word())).doesNotContain(fault);
      }
    }
  }

  @Test
  void recordThatClosesWhileTheBoardIsRenderedIsExplained() {
    FakeLine closing =
        new FakeLine() {
          @Override
          public synchronized List<FlightViews.Notice> notices(boolean all) {
            recordClosedReason = CLOSURE_REASON;
            throw new RecordUnavailableException(Sentence.verbatim(CLOSURE_REASON));
          }
        };
    assertThat(new ConsoleClient(closing).fetchHtml("/flights"))
        .contains(CLOSURE_REASON, "are NOT shown");
  }
}
