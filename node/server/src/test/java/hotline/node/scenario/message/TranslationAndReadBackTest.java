package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.Understood;
import hotline.api.view.Views;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests translations, read-backs, and the warning about alarms that nobody acknowledges. */
@GateTest
class TranslationAndReadBackTest {
  @TempDir Path folder;

  private static MessageRequest.Send textRequest(
      String language, String content, @Nullable String translatedMessageId) {
    return new MessageRequest.Send(
        MessageKind.TEXT,
        List.of(),
        content,
        language,
        null,
        null,
        null,
        List.of(),
        null,
        null,
        translatedMessageId,
        false);
  }

  private static MessageRequest.Send readBackRequest(
      String noticeId, String position, String ceiling) {
    return new MessageRequest.Send(
        MessageKind.QUERY,
        List.of(),
        "Right?",
        "en",
        position,
        "FL100",
        ceiling,
        List.of(noticeId),
        null,
        null,
        null,
        true);
  }

  private static MessagingViews.Message awaitRecordedMessage(
      TwoNodes line, LineApi api, Reply reply) {
    String id = Objects.requireNonNull(reply.id());
    line.waitUntil(
        () -> api.messages().message(id).filter(it -> it.index() != null).isPresent(),
        "the message is recorded");
    return api.messages().message(id).orElseThrow();
  }

  @Test
  void translationIsShownWithTheOriginalOnBothNodes() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Reply original = assertSucceeded(line.south().submit(textRequest("ru", "Мы уходим.", null)));
      String id = awaitRecordedMessage(line, line.north(), original).id();
      Reply translation = assertSucceeded(line.north().submit(textRequest("en", "We leave.", id)));
      for (LineApi each : List.of(line.north(), line.south())) {
        assertThat(awaitRecordedMessage(line, each, translation).understood().translates())
            .isEqualTo(id);
        assertThat(each.messages().message(id).orElseThrow().understood().translations())
            .extracting(Understood.Translated::party, Understood.Translated::text)
            .containsExactly(tuple("north", "We leave."));
      }
      assertThat(line.north().submit(textRequest("en", "Of nothing.", "00".repeat(32))).done())
          .isFalse();
    }
  }

  /**
   * A read-back whose position or levels differ from the notice must not be confirmed with AFFIRM.
   * Misunderstood positions are dangerous: a real air strike was once announced nine kilometres
   * from its actual location.
   */
  @Test
  void incorrectReadBackCannotBeAffirmed() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Instant begin = line.clock.instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1_800);
      String start = begin.toString();
      String end = begin.plusSeconds(1_800).toString();
      NoticeRequest.Volume volume =
          new NoticeRequest.Volume(
              List.of("N 47 00.0 E 009 30.0"), "3 NM", "FL100", "FL200", start, end, null);
      assertSucceeded(
          line.north()
              .submit(
                  NoticeRequest.Declare.builder("transit")
                      .volumes(List.of(volume))
                      .release(List.of())
                      .build()));
      line.waitUntil(
          () -> !line.south().notices().notices(false).isEmpty(), "south has the notice");
      String noticeId = line.south().notices().notices(false).getFirst().entity();

      for (MessageRequest.Send mismatch :
          List.of(
              readBackRequest(noticeId, "N 47 20.0 E 009 30.0", "FL200"),
              // This position is within the notice's recorded extent, but outside its exact volume.
              readBackRequest(noticeId, "N 47 03.1 E 009 30.0", "FL200"),
              readBackRequest(noticeId, "N 47 00.0 E 009 30.0", "FL190"),
              readBackRequest(noticeId, "N 47 00.0 E 009 30.0", "FL300"))) {
        MessagingViews.Message received =
            awaitRecordedMessage(
                line, line.north(), assertSucceeded(line.south().submit(mismatch)));
        assertThat(Objects.requireNonNull(received.understood().readBack()).same()).isFalse();
        assertThat(
                line.north()
                    .submit(new MessageRequest.Answer(received.id(), AnswerWord.AFFIRM, null))
                    .code())
            .isEqualTo("read-back-differs");
        assertSucceeded(
            line.north()
                .submit(new MessageRequest.Answer(received.id(), AnswerWord.NEGATIVE, null)));
      }
      Reply matching =
          line.south().submit(readBackRequest(noticeId, "N 47 00.0 E 009 30.0", "FL200"));
      MessagingViews.Message received =
          awaitRecordedMessage(line, line.north(), assertSucceeded(matching));
      assertThat(Objects.requireNonNull(received.understood().readBack()).same())
          .as(received.toString())
          .isTrue();
      assertSucceeded(
          line.north().submit(new MessageRequest.Answer(received.id(), AnswerWord.AFFIRM, null)));
    }
  }

  @Test
  void senderIsWarnedWhenAnAlarmIsNotAcknowledgedInTime() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Reply stop =
          assertSucceeded(
              line.south().submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)));
      String id = Objects.requireNonNull(stop.id());
      assertThat(warningCodes(line.south())).doesNotContain("unheard-" + id);
      line.advanceClockMinutes(5);
      assertThat(warningCodes(line.south())).contains("unheard-" + id);
      line.waitUntil(
          () -> !line.north().messages().alarms().isEmpty(), "the alarm sounds at North");
      assertSucceeded(line.north().submit(new MessageRequest.Accept(id, "duty", "Anna")));
      line.waitUntil(
          () -> !warningCodes(line.south()).contains("unheard-" + id),
          "South's warning is cleared");
    }
  }

  @Test
  void unacknowledgedAlarmWarningWorksWithoutTerms() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      Reply stop =
          assertSucceeded(
              line.south().submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)));
      line.advanceClockMinutes(5);
      assertThat(warningCodes(line.south())).contains("unheard-" + stop.id());
    }
  }

  private static List<String> warningCodes(LineApi api) {
    return api.line().troubles().stream().map(Views.Trouble::code).toList();
  }
}
