package hotline.record.note;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.merkle.Merkle;
import hotline.record.merkle.TlogVectors;
import hotline.record.signature.Algorithm;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@GateTest
class NoteTest {
  private static final NoteSigner LOG_SIGNER =
      NoteSigner.log("example.com/log", SigningKey.fromSeed(TlogVectors.keySeed("log")));
  private static final NoteSigner COSIGNER =
      NoteSigner.cosigner("example.com/cosigner", SigningKey.fromSeed(TlogVectors.keySeed("w1")));
  private static final Checkpoint SAMPLE_CHECKPOINT =
      new Checkpoint("example.com/log", 1, Merkle.leaf(new byte[0]));

  @Test
  void flippingAnyBitInvalidatesSignedNote() {
    byte[] bytes =
        LOG_SIGNER
            .sign(SAMPLE_CHECKPOINT)
            .with(COSIGNER.cosign(SAMPLE_CHECKPOINT.text(), 1_767_225_600L))
            .bytes();
    List<VerifierKey> both = List.of(LOG_SIGNER.verifierKey(), COSIGNER.verifierKey());
    assertThat(Note.parse(bytes).then(note -> note.verify(both)).orThrow()).isEqualTo(both);
    for (int index = 0; index < bytes.length; index++) {
      for (int bit = 0; bit < 8; bit++) {
        byte[] changed = bytes.clone();
        changed[index] ^= (byte) (1 << bit);
        assertThat(
                Note.parse(changed).then(note -> note.verify(both)).asOptional().orElse(List.of()))
            .as("byte %d, bit %d", index, bit)
            .isNotEqualTo(both);
      }
    }
  }

  @Test
  void truncatedNoteIsRejected() {
    byte[] bytes = LOG_SIGNER.sign(SAMPLE_CHECKPOINT).bytes();
    for (int length = 0; length < bytes.length; length++) {
      assertThat(Note.parse(Arrays.copyOf(bytes, length)).asOptional()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "a b", "a+b", "a\u00a0b", "a\u2028b", "a\u0085b", "a\u3000b", "a\tb", "a\nb"})
  void invalidKeyNamesAreRejected(String name) {
    assertThatThrownBy(() -> NoteSigner.log(name, SigningKey.fromSeed(new byte[32])))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(VerifierKey.parse(name + "+7b7930b3+AQ==").asOptional()).isEmpty();
  }

  @Test
  void changingAnyCharacterInvalidatesVerifierKey() {
    String vkey = LOG_SIGNER.verifierKey().toString();
    for (int index = 0; index < vkey.length(); index++) {
      for (char c : "A+/=0fF z".toCharArray()) {
        String changed = vkey.substring(0, index) + c + vkey.substring(index + 1);
        if (!changed.equals(vkey)) {
          assertThat(VerifierKey.parse(changed).asOptional()).as(changed).isEmpty();
        }
      }
    }
  }

  @Test
  void mlDsaKeyRequiresCosignerTypeAndShortName() {
    PublicKey key = PublicKey.enrol(Algorithm.ML_DSA_44, new byte[1312]).orElseThrow();
    VerifierKey longest = new VerifierKey("n".repeat(255), VerifierKey.Type.COSIGNATURE, key);
    assertThat(VerifierKey.parse(longest.toString()).orThrow()).isEqualTo(longest);
    assertThat(longest.verifies(SAMPLE_CHECKPOINT.text(), invalidSignatureLine(longest))).isFalse();
    assertThatThrownBy(() -> new VerifierKey("n".repeat(256), VerifierKey.Type.COSIGNATURE, key))
        .hasMessageContaining("255 bytes");
    assertThatThrownBy(() -> new VerifierKey("n", VerifierKey.Type.SIGNATURE, key))
        .hasMessageContaining("by cosigners");
    String vkey = new VerifierKey("n", VerifierKey.Type.COSIGNATURE, key).toString();
    assertThat(VerifierKey.parse(vkey.replace("+BgAA", "+BAAA")).asOptional()).isEmpty();
    Checkpoint longOrigin = new Checkpoint("o".repeat(256), 1, SAMPLE_CHECKPOINT.root());
    assertThat(longest.verifies(longOrigin.text(), invalidSignatureLine(longest))).isFalse();
  }

  /** Returns a line whose signature has the correct length but is invalid. */
  private static NoteSignature invalidSignatureLine(VerifierKey key) {
    return NoteSignature.of(key, new byte[Long.BYTES + key.key().algorithm().signatureBytes()]);
  }

  @Test
  void noteSizeLimitsAreEnforced() {
    Note full =
        new Note(
            "text\n",
            Collections.nCopies(Note.SIGNATURES_MAX, COSIGNER.cosign(SAMPLE_CHECKPOINT.text(), 0)));
    assertThat(Note.parse(full.bytes()).orThrow()).isEqualTo(full);
    String oneMore =
        new String(full.bytes(), StandardCharsets.UTF_8) + full.signatures().getFirst().line();
    assertThat(Note.parse(oneMore.getBytes(StandardCharsets.UTF_8)).asOptional()).isEmpty();
    assertThat(Note.parse(new byte[Note.NOTE_BYTES_MAX + 1]).asOptional()).isEmpty();
    String line = full.signatures().getFirst().line();
    String longText = "x".repeat(Note.TEXT_BYTES_MAX - 1) + "\n";
    assertThat(Note.parse((longText + "\n" + line).getBytes(StandardCharsets.UTF_8)).asOptional())
        .isPresent();
    assertThat(
            Note.parse(("x" + longText + "\n" + line).getBytes(StandardCharsets.UTF_8))
                .asOptional())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "o\n1\nROOT\n\n",
        "o\n1\nROOT",
        "\n1\nROOT\n",
        "o\n\nROOT\n",
        "o\n01\nROOT\n",
        "o\n9223372036854775808\nROOT\n",
        "o\n99999999999999999999\nROOT\n",
        "o\n１\nROOT\n",
        "o\n1\n",
        "o\n1\nROOT=\n",
        "o\n1\nROOT \n",
        "",
        "\n",
        "\n\n\n"
      })
  void malformedCheckpointsAreRejected(String text) {
    String checkpointText = text.replace("ROOT", SAMPLE_CHECKPOINT.root().base64());
    assertThat(Checkpoint.parse(checkpointText).asOptional()).isEmpty();
  }

  @Test
  void checkpointOfMaximumSizeIsParsed() {
    Checkpoint largest = new Checkpoint("o", Long.MAX_VALUE, SAMPLE_CHECKPOINT.root());
    assertThat(Checkpoint.parse(largest.text()).orThrow()).isEqualTo(largest);
  }

  @Test
  void signerRejectsWrongSignatureTypeOrOrigin() {
    assertThatThrownBy(() -> COSIGNER.sign("text\n")).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> LOG_SIGNER.cosign("text\n", 0))
        .isInstanceOf(IllegalStateException.class);
    Checkpoint foreign = new Checkpoint("example.com/other", 1, SAMPLE_CHECKPOINT.root());
    assertThatThrownBy(() -> LOG_SIGNER.sign(foreign)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void cosignatureWithOutOfRangeTimeIsRejected() {
    assertThatThrownBy(() -> COSIGNER.cosign("text\n", -1))
        .isInstanceOf(IllegalArgumentException.class);
    byte[] blob = COSIGNER.cosign("text\n", 0).blob();
    blob[0] = (byte) 0x80;
    assertThat(Cosignature.parse(NoteSignature.of(COSIGNER.verifierKey(), blob))).isEmpty();
  }
}
