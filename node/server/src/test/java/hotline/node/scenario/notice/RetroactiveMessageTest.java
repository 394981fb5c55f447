package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests messages that were passed by voice or on paper and are entered later with their original
 * time.
 */
@GateTest
class RetroactiveMessageTest {
  @TempDir Path folder;

  private static Reply sendMessageWithOriginalTime(LineApi api, String kind, String originalTime) {
    return api.submit(
        new MessageRequest.Send(
            RequestEnumParser.parse(MessageKind.class, kind),
            List.of(),
            "By voice.",
            "en",
            null,
            null,
            null,
            List.of(),
            null,
            originalTime,
            null,
            false));
  }

  private static MessagingViews.Message findMessage(LineApi api, Reply reply) {
    return api.messages().message(Objects.requireNonNull(reply.id())).orElseThrow();
  }

  private Instant minutesAgo(TwoNodes line, int minutes) {
    return line.clock.instant().truncatedTo(ChronoUnit.SECONDS).minusSeconds(60L * minutes);
  }

  @Test
  void originalAndEntryTimesAreShownAndOldMessageRaisesNoAlarm() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Instant hourAgo = minutesAgo(line, 60);
      Reply old =
          assertSucceeded(sendMessageWithOriginalTime(line.south(), "WARNING", hourAgo.toString()));
      Reply fresh =
          assertSucceeded(
              sendMessageWithOriginalTime(line.south(), "WARNING", minutesAgo(line, 1).toString()));
      Reply text =
          assertSucceeded(sendMessageWithOriginalTime(line.south(), "TEXT", hourAgo.toString()));
      for (Reply each : List.of(old, fresh, text)) {
        String id = Objects.requireNonNull(each.id());
        line.waitUntil(
            () -> line.north().messages().message(id).filter(it -> it.index() != null).isPresent(),
            "North has recorded the message");
      }
      for (LineApi each : List.of(line.north(), line.south())) {
        MessagingViews.Message oldMessage = findMessage(each, old);
        assertThat(oldMessage.passed()).isEqualTo(hourAgo);
        assertThat(oldMessage.signed()).isAfter(hourAgo.plusSeconds(3_500));
        assertThat(oldMessage.understood().notes())
            .containsExactly(Sentence.of("message.entered-later", hourAgo, oldMessage.signed()));
        assertThat(oldMessage.replyBy()).isNull();
        assertThat(findMessage(each, text).passed()).isEqualTo(hourAgo);
      }
      assertThat(findMessage(line.north(), old).late()).isTrue();
      assertThat(findMessage(line.north(), old).alarm()).isEqualTo(MessageAlarm.NONE);
      assertThat(findMessage(line.north(), fresh).late()).isFalse();
      assertThat(line.north().messages().alarms())
          .extracting(MessagingViews.Message::id)
          .containsExactly(fresh.id());
    }
  }

  @Test
  void timeOfDayMeansItsLatestOccurrenceAndFutureTimeIsRefused() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String clock = minutesAgo(line, 20 * 60).toString().substring(11, 16) + "Z";
      Reply reply = assertSucceeded(sendMessageWithOriginalTime(line.south(), "TEXT", clock));
      Instant passed = findMessage(line.south(), reply).passed();
      assertThat(passed).isBetween(minutesAgo(line, 24 * 60 + 1), line.clock.instant());
      Reply future =
          sendMessageWithOriginalTime(line.south(), "WARNING", minutesAgo(line, -60).toString());
      assertThat(future.done()).isFalse();
      assertThat(future.sentence()).contains("in the future");
      assertThat(sendMessageWithOriginalTime(line.south(), "WARNING", "tea time").code())
          .isEqualTo("not-understood");
    }
  }
}
