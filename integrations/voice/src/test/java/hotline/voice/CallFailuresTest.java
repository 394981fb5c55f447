package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.RefusedException;
import hotline.api.query.CallConnection;
import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.EndReason;
import hotline.api.view.CallViews.Fallback;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.voice.recording.CallProofCheck;
import hotline.voice.recording.RecordingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a connected call under each of the failures in docs/reference/calls.md. */
@GateTest
class CallFailuresTest {
  private TestLine line;
  private StatementId id;
  private TestLine.Speaker northSpeaker;
  private TestLine.Speaker southSpeaker;

  @BeforeEach
  void setUp(@TempDir Path folder) {
    line = new TestLine(folder);
    id = line.connect();
    northSpeaker = line.north.join(id, "Ann");
    southSpeaker = line.south.join(id, "Bo");
    line.runSeconds(1);
  }

  private void hangUpAndAssertNoAudioWasLost() throws IOException {
    line.hangUp(id);
    byte[] proof = line.north.switchboard.archive().exportProof(id);
    assertThat(line.south.switchboard.archive().exportProof(id)).isEqualTo(proof);
    CallProofCheck.Result result = line.verify(proof);
    assertThat(result.fault()).isNull();
    assertThat(result.held()).filteredOn(each -> each.contains("is complete")).hasSize(2);
    assertThat(southSpeaker.receivedPacketNumbers())
        .isEqualTo(IntStream.range(0, northSpeaker.sentPacketCount).boxed().toList());
  }

  @Test
  void backlogIsDeliveredOnceAfterAnOutage() throws IOException {
    line.voiceLinkDown = true;
    line.runSeconds(4);
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.NO_RECEIPT);
    assertThat(northSpeaker.connection.status().unconfirmedMs()).isGreaterThan(3_000);
    line.runSeconds(8);
    line.voiceLinkDown = false;
    line.runSeconds(3);
    assertThat(line.north.findCall(id).state()).isEqualTo(CallState.CONNECTED);
    assertThat(line.north.findCall(id).fallback()).isNull();
    hangUpAndAssertNoAudioWasLost();
  }

  @Test
  void batchWhoseResponseWasLostIsNotPlayedTwice() throws IOException {
    line.losesResponses = true;
    line.runSeconds(2);
    line.losesResponses = false;
    line.runSeconds(2);
    hangUpAndAssertNoAudioWasLost();
  }

  @Test
  void remainingAudioIsDeliveredEvenIfTheCallerCallsAgainAtOnce() throws IOException {
    line.voiceLinkDown = true;
    line.runSeconds(1);
    assertThat(line.north.switchboard.hangUp(id).done()).isTrue();
    StatementId next = line.ring();
    line.voiceLinkDown = false;
    line.runSeconds(20);
    assertThat(line.south.findCall(next).state()).isEqualTo(CallState.RINGING);
    assertThat(line.south.findCall(id).recording()).matches(each -> each.complete());
    assertThat(line.south.switchboard.archive().exportProof(id))
        .isEqualTo(line.north.switchboard.archive().exportProof(id));
  }

  @Test
  void receiptsAndPlaybackReportsDoNotDelayAudio() {
    line.timeStep = Duration.ofMillis(5);
    line.runSeconds(1);
    for (int i = 0; i < 400; i++) {
      northSpeaker.connection.reportPlayed(0, i, 0);
      line.run(line.timeStep);
      assertThat(southSpeaker.receivedPackets)
          .as("after %d steps", i)
          .hasSize(northSpeaker.sentPacketCount);
    }
  }

  @Test
  void batchRateIsLimitedHoweverOftenItemsAreAdded() {
    line.timeStep = Duration.ofMillis(5);
    for (String name : List.of("Second", "Third", "Fourth")) {
      line.run(line.timeStep);
      line.north.join(id, name);
    }
    int posted = line.north.batchesPosted;
    line.run(Duration.ofMillis(1_500));
    assertThat(line.north.batchesPosted - posted).isBetween(95, 105);
  }

  @Test
  void callEndsAfterAMinuteWithoutReceipts() throws IOException {
    line.timeStep = Duration.ofSeconds(4);
    line.voiceLinkDown = true;
    line.urgentLinkDown = true;
    line.runSeconds(90);
    assertThat(line.north.findCall(id).endReason()).isEqualTo(EndReason.CONNECTION_LOST);
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.FAILED);
    CallProofCheck.Result result = line.verify(line.north.switchboard.archive().exportProof(id));
    assertThat(result.fault()).isNull();
    assertThat(result.open())
        .contains("The stream of south breaks off. Only north states that nothing more arrived.")
        .anyMatch(each -> each.matches("The file has no receipt for the last .* from north."));
  }

  @Test
  void alteredBatchIsNotPlayedAndEndsTheCall() {
    int heardBefore = southSpeaker.receivedPacketNumbers().size();
    line.north.tamperWithBatch =
        batch -> {
          batch[batch.length - 1] ^= 1;
          return batch;
        };
    line.runSeconds(1);
    assertThat(southSpeaker.receivedPacketNumbers()).hasSize(heardBefore);
    assertThat(line.south.findCall(id).endReason()).isEqualTo(EndReason.INVALID_STREAM);
    assertThat(line.north.findCall(id).endReason()).isEqualTo(EndReason.INVALID_STREAM);
  }

  @Test
  void slowLinkGetsOnlySmallBatchesAndTheCallEnds() {
    line.bitsPerSecond = 9_600;
    line.largestBatchBytes = 0;
    line.runSeconds(20);
    assertThat(line.largestBatchBytes).isLessThan(1_400);
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.SLOW_LINK);
    assertThat(line.south.findCall(id).fallback()).isEqualTo(Fallback.SLOW_LINK);
    int posted = line.north.batchesPosted + line.south.batchesPosted;
    line.runSeconds(5);
    assertThat(line.north.batchesPosted + line.south.batchesPosted).isEqualTo(posted);
  }

  @Test
  void restartedNodeEndsTheCallAndRetainsThePartialRecording() throws IOException {
    line.runSeconds(2);
    line.speakers.remove(southSpeaker);
    line.south.restart();
    int posted = line.south.batchesPosted;
    line.runSeconds(2);
    assertThat(line.south.batchesPosted).as("a second version is never signed").isEqualTo(posted);
    assertThat(line.north.findCall(id).endReason()).isEqualTo(EndReason.RESTARTED);
    assertThat(line.south.findCall(id).endReason()).isEqualTo(EndReason.RESTARTED);
    assertThat(line.south.findCall(id).recording()).matches(each -> !each.complete());
    assertThat(line.verify(line.south.switchboard.archive().exportProof(id)).held())
        .anyMatch(each -> each.matches("north signed all .* names Ann."));
    assertThatThrownBy(() -> line.south.join(id, "Bo")).isInstanceOf(RefusedException.class);
  }

  @Test
  void callContinuesAndBothPartiesAreNotifiedWhenRecordingFails() throws IOException {
    try (Stream<Path> folders = Files.list(line.south.recordingsFolder)) {
      Path stream = folders.findFirst().orElseThrow().resolve("stream-north");
      Files.deleteIfExists(stream);
      Files.createDirectory(stream);
    }
    line.runSeconds(3);
    assertThat(line.south.storageWarning).isPresent();
    assertThat(line.south.findCall(id).notRecordedBy()).containsExactly("south");
    assertThat(line.north.findCall(id).notRecordedBy()).containsExactly("south");
    line.hangUp(id);
    assertThat(southSpeaker.receivedPacketNumbers()).hasSize(northSpeaker.sentPacketCount);
    assertThat(line.verify(line.north.switchboard.archive().exportProof(id)).fault()).isNull();
  }

  @Test
  void callIsNotRecordedBeyondTheQuotaOrOnAnAlmostFullDisk() {
    line.hangUp(id);
    for (RecordingStore.Quota quota :
        List.of(
            new RecordingStore.Quota(60L << 20, 0),
            new RecordingStore.Quota(Long.MAX_VALUE, Long.MAX_VALUE))) {
      line.south.quota = quota;
      line.south.restart();
      StatementId next = line.connect();
      line.runSeconds(1);
      assertThat(line.north.findCall(next).state()).isEqualTo(CallState.CONNECTED);
      assertThat(line.north.findCall(next).notRecordedBy()).containsExactly("south");
      line.hangUp(next);
      assertThat(line.south.findCall(next).recording()).isNull();
    }
    assertThat(line.south.findCall(id).recording()).isNotNull();
  }

  @Test
  void callEndsAfterAnHour() {
    northSpeaker.muted = true;
    southSpeaker.muted = true;
    line.timeStep = Duration.ofSeconds(20);
    line.runSeconds(3_560);
    assertThat(line.north.findCall(id).state()).isEqualTo(CallState.CONNECTED);
    line.runSeconds(80);
    assertThat(line.north.findCall(id).endReason()).isEqualTo(EndReason.LIMIT);
  }

  @Test
  void browserDisconnectRemovesParticipantAfterTenSecondsAndEndsCallAfterAMinute() {
    line.timeStep = Duration.ofSeconds(4);
    southSpeaker.connection.close();
    line.runSeconds(20);
    assertThat(line.north.findCall(id).participants())
        .filteredOn(each -> each.leftMs() != null)
        .extracting(CallParticipant::officer)
        .containsExactly("Bo");
    line.runSeconds(52);
    assertThat(line.north.findCall(id).endReason()).isEqualTo(EndReason.ABANDONED);
  }

  @Test
  void interpreterHearsBothPartiesAndAFifthPersonIsRefused() {
    TestLine.Speaker interpreter = line.north.join(id, "Ida");
    line.runSeconds(1);
    assertThat(interpreter.receivedPackets)
        .extracting(CallConnection.Packet::own)
        .contains(true, false);
    assertThat(northSpeaker.receivedPackets)
        .filteredOn(CallConnection.Packet::own)
        .allMatch(p -> p.track() == 1);
    assertThat(southSpeaker.receivedPackets)
        .extracting(CallConnection.Packet::track)
        .contains(0, 1);
    assertThat(line.south.findCall(id).participants())
        .extracting(CallParticipant::officer)
        .containsExactly("Ann", "Ida", "Bo");
    line.north.join(id, "Third");
    line.north.join(id, "Fourth");
    assertThatThrownBy(() -> line.north.join(id, "Fifth")).hasMessageContaining("At most four");
  }

  @Test
  void duplicatePacketsAndAudioFasterThanRealTimeAreDropped() {
    northSpeaker.muted = true;
    for (int i = 0; i < 5_000; i++) {
      northSpeaker.connection.send(i, TestLine.opusPacket(i));
    }
    line.runSeconds(3);
    assertThat(southSpeaker.receivedPacketNumbers())
        .doesNotHaveDuplicates()
        .hasSizeBetween(300, 360);
    assertThat(line.south.findCall(id).state()).isEqualTo(CallState.CONNECTED);
  }
}
