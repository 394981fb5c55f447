package hotline.record.note;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.record.merkle.MerkleProofs;
import hotline.record.merkle.TlogVectors;
import hotline.record.signature.Algorithm;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class NoteVectorsTest {
  private static final VerifierKey LOG_KEY =
      VerifierKey.parse(TlogVectors.verifierKeyText("log")).orThrow();
  private static final VerifierKey WITNESS_1_KEY =
      VerifierKey.parse(TlogVectors.verifierKeyText("w1")).orThrow();
  private static final VerifierKey WITNESS_2_KEY =
      VerifierKey.parse(TlogVectors.verifierKeyText("w2")).orThrow();

  private static final VerifierKey POST_QUANTUM_WITNESS_KEY = loadPostQuantumKey();

  /**
   * Cases that all the reference tools accept, but that this implementation deliberately rejects.
   */
  private static final Set<String> DELIBERATELY_REJECTED_CASES =
      Set.of(
          "valid line given twice",
          "good signature then a corrupt one of the same key",
          "root base64 with spare bits set (signed)",
          "size 0 with a non-empty-tree root (signed)");

  static List<JsonNode> acceptRejectVectors() {
    return TlogVectors.vectorsNamed("accept_reject");
  }

  static List<JsonNode> checkpointVectors() {
    return TlogVectors.vectorsNamed("checkpoints");
  }

  @GateTest
  @ParameterizedTest
  @MethodSource("acceptRejectVectors")
  void parserIsAtLeastAsStrictAsReferenceTools(JsonNode vector) {
    String name = vector.get("case").asString();
    boolean allAccept =
        List.of("torchwood_0_9_0_parse", "formats_0_1_1_parse", "x_mod_note_open").stream()
            .allMatch(tool -> vector.get(tool).asString().equals("accept"));
    byte[] bytes = TlogVectors.decodeBase64(vector.get("note_b64"));
    Parsed<SignedCheckpoint> opened = SignedCheckpoint.open(bytes, LOG_KEY);
    assertThat(opened.asOptional().isPresent())
        .as("%s: %s", name, opened)
        .isEqualTo(allAccept && !DELIBERATELY_REJECTED_CASES.contains(name));
    opened.asOptional().ifPresent(good -> assertThat(good.note().bytes()).isEqualTo(bytes));
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "log2", "w1", "w2"})
  void keysMatchTestVectors(String name) {
    JsonNode vector = TlogVectors.VECTORS_JSON.get("keys").get(name);
    String keyName = vector.get("name").asString();
    SigningKey key = SigningKey.fromSeed(TlogVectors.keySeed(name));
    NoteSigner signer =
        vector.get("alg_byte").asInt() == 1
            ? NoteSigner.log(keyName, key)
            : NoteSigner.cosigner(keyName, key);
    assertThat(signer.verifierKey()).hasToString(TlogVectors.verifierKeyText(name));
    assertThat(VerifierKey.parse(TlogVectors.verifierKeyText(name)).orThrow())
        .isEqualTo(signer.verifierKey());
  }

  @ParameterizedTest
  @MethodSource("checkpointVectors")
  void checkpointsAndCosignaturesMatchTestVectors(JsonNode vector) {
    NoteSigner log =
        NoteSigner.log(LOG_KEY.name(), SigningKey.fromSeed(TlogVectors.keySeed("log")));
    NoteSigner w1 =
        NoteSigner.cosigner(WITNESS_1_KEY.name(), SigningKey.fromSeed(TlogVectors.keySeed("w1")));
    NoteSigner w2 =
        NoteSigner.cosigner(WITNESS_2_KEY.name(), SigningKey.fromSeed(TlogVectors.keySeed("w2")));
    int size = vector.get("size").asInt();
    long time = vector.get("cosignature_v1").get("timestamp").asLong();
    Checkpoint checkpoint =
        new Checkpoint(
            LOG_KEY.name(),
            size,
            MerkleProofs.root(TlogVectors.treeOfFirstEntries(Math.max(size, 1)), size));
    assertThat(checkpoint.text()).isEqualTo(vector.get("note_text").asString());
    Note signed = log.sign(checkpoint);
    assertThat(encodeAsText(signed)).isEqualTo(vector.get("signed_checkpoint").asString());
    NoteSignature line = w1.cosign(checkpoint.text(), time);
    assertThat(line.line()).isEqualTo(vector.get("cosignature_v1").get("line").asString());
    Note cosigned = signed.with(line).with(w2.cosign(checkpoint.text(), time + 1));
    assertThat(encodeAsText(cosigned)).isEqualTo(vector.get("checkpoint_with_w1_w2").asString());
    SignedCheckpoint opened = SignedCheckpoint.open(cosigned.bytes(), LOG_KEY).orThrow();
    assertThat(opened.checkpoint()).isEqualTo(checkpoint);
    assertThat(opened.cosignatures(List.of(WITNESS_2_KEY, WITNESS_1_KEY)).orThrow())
        .extracting(Cosignature::cosigner, Cosignature::unixSeconds)
        .containsExactly(tuple(WITNESS_1_KEY.name(), time), tuple(WITNESS_2_KEY.name(), time + 1));
    assertThat(
            new String(
                Cosignature.ed25519MessageToSign(time, checkpoint.text()), StandardCharsets.UTF_8))
        .isEqualTo(vector.get("cosignature_v1").get("signed_message").asString());
  }

  /** The vectors were generated with Go's {@code filippo.io/mldsa}. */
  @ParameterizedTest
  @MethodSource("checkpointVectors")
  void mlDsaCosignedMessageMatchesTestVectors(JsonNode vector) {
    JsonNode cosignature = vector.get("mldsa44_cosignature");
    Checkpoint checkpoint = Checkpoint.parse(vector.get("note_text").asString()).orThrow();
    assertThat(
            Cosignature.mlDsaMessageToSign(
                POST_QUANTUM_WITNESS_KEY.name(), cosignature.get("timestamp").asLong(), checkpoint))
        .hasValue(TlogVectors.decodeHex(cosignature.get("cosigned_message_hex")));
  }

  @Test
  void mlDsaCosignatureVerifiesOnlyForItsOwnTree() {
    assertThat(VerifierKey.parse(POST_QUANTUM_WITNESS_KEY.toString()).orThrow())
        .isEqualTo(POST_QUANTUM_WITNESS_KEY);
    JsonNode vector = checkpointVectors().get(1);
    JsonNode cosignature = vector.get("mldsa44_cosignature");
    String line = cosignature.get("line").asString();
    Note note = parseNote(vector.get("signed_checkpoint").asString() + line);
    SignedCheckpoint opened = SignedCheckpoint.open(note, LOG_KEY).orThrow();
    assertThat(
            opened
                .cosignatures(List.of(WITNESS_1_KEY, WITNESS_2_KEY, POST_QUANTUM_WITNESS_KEY))
                .orThrow())
        .extracting(Cosignature::cosigner, Cosignature::unixSeconds)
        .containsExactly(
            tuple(POST_QUANTUM_WITNESS_KEY.name(), cosignature.get("timestamp").asLong()));
    assertThat(opened.cosignatures(List.of(WITNESS_1_KEY, WITNESS_2_KEY)).orThrow())
        .as("cosignatures by unknown keys are ignored")
        .isEmpty();
    assertThat(encodeAsText(opened.note())).endsWith(line);
    Note other = parseNote(checkpointVectors().get(2).get("signed_checkpoint").asString() + line);
    assertThat(other.verify(List.of(POST_QUANTUM_WITNESS_KEY))).isInstanceOf(Parsed.Refused.class);
  }

  @Test
  void checkpointWithExtensionLineIsParsed() {
    String noteText = TlogVectors.VECTORS_JSON.get("checkpoint_with_extension_line").asString();
    SignedCheckpoint opened =
        SignedCheckpoint.open(noteText.getBytes(StandardCharsets.UTF_8), LOG_KEY).orThrow();
    assertThat(opened.checkpoint().extensions()).containsExactly("hotline-ext demo");
    assertThat(opened.checkpoint().text()).isEqualTo(opened.note().text());
  }

  private static VerifierKey loadPostQuantumKey() {
    JsonNode vector = TlogVectors.VECTORS_JSON.get("keys").get("pq1_mldsa44");
    byte[] raw = TlogVectors.decodeBase64(vector.get("public_b64"));
    PublicKey key = PublicKey.enrol(Algorithm.ML_DSA_44, raw).orElseThrow();
    return new VerifierKey(vector.get("name").asString(), VerifierKey.Type.COSIGNATURE, key);
  }

  private static Note parseNote(String note) {
    return Note.parse(note.getBytes(StandardCharsets.UTF_8)).orThrow();
  }

  private static String encodeAsText(Note note) {
    return new String(note.bytes(), StandardCharsets.UTF_8);
  }
}
