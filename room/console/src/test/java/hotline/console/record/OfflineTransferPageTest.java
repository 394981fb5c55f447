package hotline.console.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.query.OfflineTransferApi;
import hotline.api.view.MessageWay;
import hotline.api.view.MessagingViews;
import hotline.api.view.StickOutcome;
import hotline.api.view.Understood;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.Samples;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the export, import and display of statements that are transferred offline. */
class OfflineTransferPageTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  private static OfflineTransferApi.Item importedItem(int number, String outcome, String sentence) {
    return new OfflineTransferApi.Item(
        number,
        "ab",
        "TEXT",
        "south",
        Samples.todayAt("12:00:00"),
        StickOutcome.valueOf(outcome),
        "code",
        Sentence.verbatim(sentence));
  }

  private static byte[] transferFileBytes() {
    return "hotline stick 1\n".getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void unconfirmedStatementsCanBeDownloaded() {
    screen.assertSelfContained("/stick");
    assertThat(screen.bodyText(screen.getPage("/stick")))
        .contains("have not confirmed 2 of our statements", "download=\"north-1.stick\"");
    Pages.Response file = screen.getPage("/stick/north-1.stick");
    assertThat(file.status()).isEqualTo(200);
    assertThat(file.mediaType()).isEqualTo("application/octet-stream");
    assertThat(file.body()).isEqualTo(new byte[] {'s'});
    for (String none : List.of("north-2.stick", "north-0.stick", "x", "north-1234.stick")) {
      assertThat(screen.getPage("/stick/" + none).status()).as(none).isEqualTo(404);
    }
    assertThat(screen.bodyText(screen.getPage("/paper"))).contains("href=\"/stick\"");
  }

  @Test
  void modifiedFileIsRefused() {
    Pages.Response answer = screen.uploadFile("/act/stick", transferFileBytes());
    assertThat(answer.status()).isEqualTo(422);
    assertThat(screen.bodyText(answer)).contains("Refused", "The file is not as it was written.");
    assertThat(screen.postForm("/act/stick", "x=y").status()).isEqualTo(422);
  }

  @Test
  void refusedStatementIsReportedWithItsLineNumber() {
    line.importResult =
        new OfflineTransferApi.StickImport(
            "south",
            Samples.todayAt("12:00:00"),
            1,
            2,
            List.of(
                importedItem(6, "TAKEN", ""), importedItem(7, "REFUSED", "No <key> signed it.")));
    assertThat(screen.bodyText(screen.uploadFile("/act/stick", transferFileBytes())))
        .contains("1 new", "1 refused", "part 1 of 2", "Line 7, TEXT: No &lt;key&gt; signed it.");
  }

  @Test
  void importedTextIsEscaped() {
    line.offlineImports.add(
        new OfflineTransferApi.Arrived(
            "ab",
            "TEXT",
            "south",
            Samples.todayAt("12:00:00"),
            Samples.todayAt("13:00:00"),
            "</td><img src=x>\u202e",
            null));
    assertThat(screen.bodyText(screen.getPage("/stick")))
        .contains("&lt;/td&gt;&lt;img src=x&gt;", "not yet")
        .doesNotContain("<img src=x>");
  }

  /** A message that was passed by voice shows both times, on its page and on paper. */
  @Test
  void messageEnteredLaterShowsBothTimes() {
    MessagingViews.Message now =
        Samples.message(99, "WARNING", "south", Samples.todayAt("13:30:00"), 7, "w");
    line.addMessage(
        new MessagingViews.Message(
            now.id(),
            now.kind(),
            now.urgent(),
            now.from(),
            now.own(),
            now.to(),
            now.signed(),
            now.replyBy(),
            now.text(),
            now.language(),
            now.place(),
            now.band(),
            now.notices(),
            now.delivery(),
            now.answers(),
            now.alarm(),
            now.late(),
            MessageWay.STICK,
            now.mode(),
            now.index(),
            now.by(),
            Samples.todayAt("12:02:03"),
            new Understood(
                null,
                null,
                List.of(),
                null,
                null,
                null,
                List.of(),
                List.of(
                    Sentence.of(
                        "message.entered-later", Samples.todayAt("12:02:03"), now.signed())),
                null,
                null)));
    assertThat(screen.bodyText(screen.getPage("/messages/" + now.id())))
        .contains("Entered later", "12:02:03Z", "13:30:00Z", "Received by USB stick.");
    assertThat(screen.bodyText(screen.getPage("/paper/" + now.id())))
        .contains("It was first passed at 12:02:03Z and entered later: ", "13:30");
    screen.postForm("/act/messages", "kind=TEXT&text=w&passed=1402Z");
    assertThat(line.receivedRequests.getLast()).contains("passed=1402Z");
  }
}
