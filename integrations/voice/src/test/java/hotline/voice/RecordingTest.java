package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.CallViews.VoiceCall;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.voice.recording.CallProof;
import hotline.voice.recording.CallSignals;
import hotline.voice.recording.SealedStream;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.StreamId;
import hotline.voice.stream.StreamItem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the proof file of a call, and the retention of its recording. */
class RecordingTest {
  private TestLine line;
  private StatementId id;
  private byte[] proof;

  @BeforeEach
  void recordACall(@TempDir Path folder) throws IOException {
    line = new TestLine(folder);
    id = line.connect();
    line.north.join(id, "Ann");
    TestLine.Speaker bo = line.south.join(id, "Bo");
    line.run(Duration.ofMillis(200));
    bo.connection.reportPlayed(0, 7, 3);
    line.hangUp(id);
    proof = line.north.switchboard.archive().exportProof(id);
  }

  @Test
  void intactProofFileVerifiesAndListsSpeakersAndReceipts() throws InvalidStreamException {
    assertThat(line.verify(proof).fault()).isNull();
    assertThat(String.join("\n", line.verify(proof).held()))
        .contains("north rang south at 2026-11-22T03:00:00Z", "names Ann", "names Bo")
        .containsPattern("south signed a receipt for (\\d+) of the \\1 bytes from north");
    assertThat(CallProof.decode(proof).streams().getLast().bytes())
        .as("what South's page played and skipped")
        .containsSequence(new byte[] {0, 0, 0, 7, 0, 0, 0, 3});
  }

  @Test
  void promptSpeechIsNotMarkedAndSkippedSpeechIsCounted() {
    var reception = line.north.switchboard.archive().reception(id).getFirst();
    assertThat(reception.doubtful()).isEmpty();
    assertThat(reception.missingBytes()).isZero();
    assertThat(reception.skippedMs()).isEqualTo(60);
  }

  @Test
  void changedBitIsDetectedInEveryPartOfTheFile() {
    Chance chance = Chance.of(1);
    for (int i = 0; i < proof.length; i += (int) chance.between(1, 15)) {
      byte[] changed = proof.clone();
      changed[i] ^= (byte) (1 << chance.between(0, 7));
      assertThat(line.verify(changed).fault()).as("byte %d", i).isNotNull();
    }
  }

  @GateTest
  @Test
  void truncatedOrExtendedProofFileIsRefused() {
    for (int length = 0; length <= proof.length + 1; length += length < proof.length - 9 ? 7 : 1) {
      assertThat(line.verify(Arrays.copyOf(proof, length)).fault() == null)
          .as("%d bytes", length)
          .isEqualTo(length == proof.length);
    }
  }

  @Test
  void streamTruncatedToAnEarlierValidSealIsDetected() throws InvalidStreamException {
    CallProof whole = CallProof.decode(proof);
    SealedStream north = whole.streams().getFirst();
    SealedStream south = whole.streams().getLast();
    List<Statement> withoutEnds =
        whole.statements().stream()
            .filter(each -> CallSignals.parseEndMessage(each).isEmpty())
            .toList();
    SealedStream cutNorth = truncateAndReseal(north, line.north, 5);
    SealedStream cutSouth = truncateAndReseal(south, line.south, 5);
    for (List<Statement> statements : List.of(whole.statements(), withoutEnds)) {
      for (List<SealedStream> streams :
          List.of(
              List.of(cutNorth, south),
              List.of(north, cutSouth),
              List.of(cutNorth, cutSouth),
              List.of(north),
              List.of(cutNorth))) {
        assertThat(line.verify(new CallProof(statements, streams).encode()).fault())
            .contains("is missing");
      }
    }
  }

  @Test
  void alteredAndResignedStreamIsDetectedFromTheOtherPartysReceipt() throws InvalidStreamException {
    CallProof whole = CallProof.decode(proof);
    SealedStream north = whole.streams().getFirst();
    byte[] rewritten = north.bytes().clone();
    rewritten[truncateAndReseal(north, line.north, 5).bytes().length - 1] ^= 1;
    List<SealedStream> streams =
        List.of(reseal(north, line.north, rewritten), whole.streams().getLast());
    assertThat(line.verify(new CallProof(whole.statements(), streams).encode()).fault())
        .isEqualTo("north has signed two different versions of its stream");
  }

  private SealedStream truncateAndReseal(SealedStream stream, TestLine.TestNode owner, int count)
      throws InvalidStreamException {
    ByteBuffer buffer = ByteBuffer.wrap(stream.bytes());
    for (int i = 0; i < count; i++) {
      StreamItem _ = StreamItem.read(buffer);
    }
    return reseal(stream, owner, Arrays.copyOf(stream.bytes(), buffer.position()));
  }

  private SealedStream reseal(SealedStream stream, TestLine.TestNode owner, byte[] bytes) {
    StreamId streamId = new StreamId(TestLine.LINE, id, owner.party);
    return new SealedStream(
        stream.signer(), streamId.seal(owner.key, bytes.length, Merkle.plain(bytes)), bytes);
  }

  @GateTest
  @Test
  void recordingIsListedAfterARestartAndDamageIsReported() throws IOException {
    VoiceCall before = line.north.findCall(id);
    line.north.urgentStatements.clear();
    line.north.restart();
    line.runSeconds(1);
    assertThat(line.north.switchboard.archive().latest(10))
        .singleElement()
        .usingRecursiveComparison()
        .ignoringFields("ended")
        .isEqualTo(before);
    assertThat(line.north.switchboard.archive().exportProof(id)).isEqualTo(proof);

    try (Stream<Path> folders = Files.list(line.north.recordingsFolder)) {
      Path folder = folders.findFirst().orElseThrow();
      Files.write(folder.resolve("stream-south"), new byte[9]);
      assertThatThrownBy(() -> line.north.switchboard.archive().exportAudio(id, null))
          .hasMessageContaining("does not match its seal");
      Files.writeString(folder.resolve("call.json"), "{}");
    }
    line.north.restart();
    assertThat(line.north.storageWarning).get().asString().contains("is damaged");
  }

  @Test
  void recordingIsDeletedOnlyWhenItIsNoLongerNeeded() throws IOException {
    assertThat(line.north.switchboard.archive().addIncident(id, "I-23456")).isTrue();
    line.north.allowsDeletion = true;
    line.timeStep = Duration.ofHours(13);
    line.run(Duration.ofDays(2));
    assertThat(line.north.findCall(id).recording()).isNotNull();
    assertThat(line.south.findCall(id).recording()).isNotNull();

    line.south.allowsDeletion = true;
    line.run(line.timeStep);
    assertThat(line.south.findCall(id).recording()).isNull();
    assertThat(line.south.recordingsFolder).isEmptyDirectory();
  }
}
