package hotline.record.proof;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.TlogVectors;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.EntryBundle;
import hotline.record.tiles.TilePath;
import hotline.record.witness.AddCheckpointRequest;
import hotline.record.witness.WitnessAnswer;
import hotline.record.witness.WitnessReply;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Checks that each parser, on arbitrary bytes, either rejects them or returns a value that
 * round-trips, and never throws. The build replays the stored corpus; set {@code JAZZER_FUZZ=1} to
 * run the fuzzer.
 */
@GateTest
class HostileBytesFuzzTest {
  /**
   * Holds the test fixtures, so that no production class is loaded before the fuzzer can instrument
   * it.
   */
  private static final class FixtureHolder {
    private static final Policy SAMPLE_POLICY =
        Policy.parse(
                TlogVectors.VECTORS_JSON
                    .get("policy_file")
                    .asString()
                    .getBytes(StandardCharsets.UTF_8))
            .orThrow();
    private static final List<VerifierKey> WITNESS_KEYS =
        SAMPLE_POLICY.witnesses().stream().map(Policy.Witness::key).toList();
  }

  @FuzzTest(maxDuration = "1m")
  void aNoteIsReadOrRefused(byte[] bytes) {
    Note.parse(bytes)
        .asOptional()
        .ifPresent(note -> {
          assertThat(note.bytes()).isEqualTo(bytes);
          assertThat(note.verify(FixtureHolder.WITNESS_KEYS)).isNotNull();
          Checkpoint.parse(note.text())
              .asOptional()
              .ifPresent(read -> assertThat(read.text()).isEqualTo(note.text()));
        });
  }

  @FuzzTest(maxDuration = "1m")
  void aRequestIsReadOrRefused(byte[] bytes) {
    AddCheckpointRequest.parse(bytes)
        .asOptional()
        .ifPresent(request -> assertThat(request.bytes()).isEqualTo(bytes));
  }

  @FuzzTest(maxDuration = "1m")
  void aReplyIsReadOrRefused(byte[] bytes) {
    Note note = Note.of("text\n");
    assertThat(WitnessAnswer.read(200, "", bytes, note, FixtureHolder.WITNESS_KEYS)).isNotNull();
    assertThat(
            WitnessAnswer.read(
                409, WitnessReply.SIZE_TYPE, bytes, note, FixtureHolder.WITNESS_KEYS))
        .isNotNull();
    assertThat(WitnessAnswer.read(403, "", bytes, note, FixtureHolder.WITNESS_KEYS)).isNotNull();
  }

  @FuzzTest(maxDuration = "1m")
  void aProofIsReadOrRefused(byte[] bytes) {
    TlogProof.parse(bytes)
        .asOptional()
        .ifPresent(proof -> {
          assertThat(proof.bytes()).isEqualTo(bytes);
          assertThat(proof.verify(bytes, FixtureHolder.SAMPLE_POLICY)).isNotNull();
        });
  }

  @FuzzTest(maxDuration = "1m")
  void aPolicyIsReadOrRefused(byte[] bytes) {
    Policy.parse(bytes)
        .asOptional()
        .ifPresent(policy -> {
          assertThat(Policy.parse(policy.bytes()).orThrow()).isEqualTo(policy);
        });
  }

  @FuzzTest(maxDuration = "1m")
  void aPathABundleAndAnEdgeAreReadOrRefused(byte[] bytes) {
    String path = new String(bytes, StandardCharsets.UTF_8);
    TilePath.parse(path).ifPresent(read -> assertThat(read).hasToString(path));
    for (int count = 0; count < 4; count++) {
      EntryBundle.decode(bytes, count)
          .ifPresent(entries -> assertThat(EntryBundle.encode(entries)).isEqualTo(bytes));
    }
    Frontier.parse(bytes).ifPresent(edge -> assertThat(edge.bytes()).isEqualTo(bytes));
  }
}
