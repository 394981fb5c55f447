package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.view.CallViews.CallArrival;
import hotline.api.view.CallViews.CallPassage;
import hotline.api.view.CallViews.EndReason;
import hotline.line.message.CallText;
import hotline.line.message.MessageMeaning;
import hotline.record.merkle.Merkle;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.voice.recording.CallProofCheck;
import hotline.voice.stream.StreamId;
import hotline.voice.stream.StreamItem;
import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.StreamSigner;
import hotline.voice.stream.VoiceBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a party that signs speech which the other party's officer never heard. */
@GateTest
class DishonestSpeakerTest {
  private static final int UNHEARD_PACKET = 777_777;

  /** The bytes of South's stream that have been sent to North. */
  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

  private TestLine line;
  private StatementId id;
  private TestLine.Speaker ann;

  @BeforeEach
  void talkForTenSeconds(@TempDir Path folder) {
    line = new TestLine(folder);
    line.south.tamperWithBatch =
        bytes -> {
          VoiceBatch.decode(bytes)
              .filter(batch -> batch.offset() == sent.size())
              .ifPresent(batch -> sent.writeBytes(batch.items()));
          return bytes;
        };
    id = line.connect();
    ann = line.north.join(id, "Ann");
    line.south.join(id, "Bo");
    line.runSeconds(10);
    // From now on the test speaks for South.
    line.voiceLinkDown = true;
  }

  @Test
  void speechThatArrivesAfterTheHangUpIsMarkedEverywhere() throws IOException {
    line.urgentLinkDown = true;
    assertThat(line.north.switchboard.hangUp(id).done()).isTrue();
    line.runSeconds(2);
    send(speechDatedInTheMiddleOfTheCall());
    line.runSeconds(20);

    byte[] proof = line.north.switchboard.archive().exportProof(id);
    String mark =
        "According to north, the speech of south from 3.00 s to 7.00 s had not arrived when the call ended.";
    assertThat(ann.receivedPacketNumbers()).doesNotContain(UNHEARD_PACKET);
    assertThat(line.verify(proof).fault()).isNull();
    assertThat(line.verify(proof).open()).contains(mark);
    assertThat(line.north.switchboard.archive().reception(id).getLast().doubtful())
        .contains(new CallPassage(3_000, 7_000, CallArrival.AFTER_CALL, null));
    assertThat(line.north.switchboard.archive().exportAudio(id, null))
        .as("the speech is marked, and not hidden")
        .containsSequence(Arrays.copyOfRange(TestLine.opusPacket(UNHEARD_PACKET), 1, 5))
        .asString(StandardCharsets.ISO_8859_1)
        .contains("CHAPTER000=00:00:03.000", "CHAPTER000NAME=" + mark);
  }

  @Test
  void backdatedSpeechIsMarkedWithTheTimeOfItsReceipt() throws IOException {
    send(speechWithoutAnEnding());
    line.runSeconds(2);
    assertThat(line.north.switchboard.hangUp(id).done()).isTrue();
    line.runSeconds(20);

    assertThat(line.north.switchboard.archive().reception(id).getLast().doubtful())
        .singleElement()
        .satisfies(passage -> {
          assertThat(passage.arrival()).isEqualTo(CallArrival.LATE);
          assertThat(passage.fromMs()).isEqualTo(3_000);
          assertThat(passage.arrivedByMs()).isBetween(10_000L, 11_500L);
        });
    assertThat(line.verify(line.north.switchboard.archive().exportProof(id)).open())
        .anyMatch(each -> each.contains("south from 3.00 s") && each.contains("arrived late"));
  }

  @Test
  void speechSentAfterTheListenersEndMessageDoesNotInvalidateItsProof() throws IOException {
    line.urgentLinkDown = true;
    assertThat(line.north.switchboard.hangUp(id).done()).isTrue();
    line.runSeconds(6);
    send(speechWithoutAnEnding());
    line.runSeconds(20);

    CallProofCheck.Result result = line.verify(line.north.switchboard.archive().exportProof(id));
    assertThat(result.fault()).isNull();
    assertThat(result.open())
        .anyMatch(each -> each.contains("from 3.00 s to 7.00 s had not arrived"));
  }

  @Test
  void secondVersionInTheSpeakersEndMessageDoesNotInvalidateTheHonestPartysProof()
      throws IOException {
    endAsSouth(
        new StreamId(TestLine.LINE, id, "south")
            .seal(line.south.key, 9, Merkle.plain(new byte[9])));

    CallProofCheck.Result result = line.verify(line.north.switchboard.archive().exportProof(id));
    assertThat(result.fault()).isNull();
    assertThat(result.open())
        .anyMatch(each -> each.startsWith("south has signed a different version"));
  }

  private void send(byte[] items) {
    int offset = sent.size();
    sent.writeBytes(items);
    VoiceBatch batch = new VoiceBatch(id, southSigner(), offset, sealSent().signature(), items);
    assertThat(line.north.switchboard.receive(batch.encode()).status()).isEqualTo(200);
  }

  private void endAsSouth(StreamSeal seal) {
    Reply _ =
        line.south.submitUrgent(
            CallText.end(
                "north",
                new MessageMeaning.CallEnd(id, "hung-up", Map.of("south", seal.toText()))));
    line.runSeconds(20);
  }

  @Test
  void sealOfUnsentSpeechDoesNotInvalidateTheHonestPartysProof() throws IOException {
    byte[] unsent = speechDatedInTheMiddleOfTheCall();
    sent.writeBytes(unsent);
    endAsSouth(sealSent());

    CallProofCheck.Result result = line.verify(line.north.switchboard.archive().exportProof(id));
    assertThat(result.fault()).isNull();
    assertThat(result.open().getFirst())
        .startsWith("MISSING: south claims to have sent " + unsent.length + " bytes more");
    assertThat(line.north.switchboard.archive().reception(id).getLast().missingBytes())
        .isEqualTo(unsent.length);
  }

  private static byte[] speechDatedInTheMiddleOfTheCall() {
    ByteArrayOutputStream items = new ByteArrayOutputStream();
    items.writeBytes(speechWithoutAnEnding());
    items.writeBytes(StreamItem.end(10_200, EndReason.HUNG_UP).encode());
    return items.toByteArray();
  }

  private static byte[] speechWithoutAnEnding() {
    ByteArrayOutputStream items = new ByteArrayOutputStream();
    items.writeBytes(StreamItem.joined(1, 0, "duty", "officer", "Bo").encode());
    for (int timeMs = 3_000; timeMs < 7_000; timeMs += 20) {
      items.writeBytes(
          new StreamItem(StreamItem.AUDIO, 1, timeMs, TestLine.opusPacket(UNHEARD_PACKET))
              .encode());
    }
    return items.toByteArray();
  }

  private StreamSigner southSigner() {
    return new StreamSigner("south", "a", line.south.key.publicKey().id());
  }

  private StreamSeal sealSent() {
    return new StreamId(TestLine.LINE, id, "south")
        .seal(line.south.key, sent.size(), Merkle.plain(sent.toByteArray()));
  }
}
