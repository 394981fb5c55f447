package hotline.line.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which messages are recognised as starting or ending a voice call. */
class CallTextTest {
  private static final StatementId CALL_ID = StatementId.of(new byte[StatementId.BYTES]);

  @Test
  void messagesThatStartAndEndCallHaveDocumentedTexts() {
    var end = new MessageMeaning.CallEnd(CALL_ID, "hung-up", Map.of("north", "A".repeat(139)));
    assertThat(CallText.ring("south").text())
        .contains("CALL: please answer by voice or telephone.");
    assertThat(CallText.end("south", end).text())
        .contains("CALL ENDED: hung-up [" + "0".repeat(64) + "] north:" + "A".repeat(139));
    assertThat(MessageMeaning.of(CallText.ring("south")))
        .isEqualTo(new MessageMeaning.CallRing("south"));
    assertThat(MessageMeaning.of(CallText.end("south", end))).isEqualTo(end);
  }

  @Test
  void callTextWithAdditionalContentIsTreatedAsOrdinaryMessage() {
    MessageBody.Message ring = CallText.ring("south");
    String text = ring.text().orElseThrow();
    for (MessageBody.Message each :
        List.of(
            messageWithFields(ring, Kind.STOP, text, Optional.empty()),
            messageWithFields(ring, Kind.WARNING, text + " Turn away.", Optional.empty()),
            messageWithFields(ring, Kind.WARNING, text, Optional.of(Position.ofDegrees(47, 8))),
            messageWithFields(
                ring, Kind.WARNING, "CALL ENDED: turn away now [00]", Optional.empty()))) {
      assertThat(MessageMeaning.of(each)).isEqualTo(new MessageMeaning.Plain(each.kind()));
    }
  }

  private static MessageBody.Message messageWithFields(
      MessageBody.Message ring, Kind kind, String text, Optional<Position> position) {
    return new MessageBody.Message(
        kind,
        ring.to(),
        Optional.empty(),
        Optional.of(text),
        ring.language(),
        position,
        Optional.empty(),
        List.of());
  }
}
