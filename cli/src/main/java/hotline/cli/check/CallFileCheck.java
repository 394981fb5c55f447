package hotline.cli.check;

import hotline.record.note.Parsed;
import hotline.record.signature.PublicKey;
import hotline.record.statement.LineId;
import hotline.voice.recording.CallProof;
import hotline.voice.recording.CallProofCheck;
import hotline.voice.stream.StreamSigner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Verifies the proof file of a call against the public keys in the line's terms. */
public final class CallFileCheck {
  private CallFileCheck() {}

  public static boolean isCallProof(byte[] file) {
    return CallProof.isCallProof(file);
  }

  /**
   * Verifies a call's proof file, and returns what it does and does not prove.
   *
   * @param enrolments proofs of enrolment for any node keys that are not listed in the terms
   */
  public static CallProofCheck.Result check(byte[] file, ProofKeys keys, List<byte[]> enrolments) {
    List<EnrolledKey> enrolled = new ArrayList<>();
    for (byte[] each : enrolments) {
      Parsed<EnrolledKey> parsed = EnrolledKey.parseAndVerify(each, keys);
      if (parsed.asOptional().isEmpty()) {
        return new CallProofCheck.Result(
            List.of(),
            "a file given with --enrolment does not prove the enrolment of a key under these terms",
            List.of());
      }
      enrolled.add(parsed.asOptional().orElseThrow());
    }
    return CallProofCheck.verify(
        file, new LineId(keys.lineIdHash()), signer -> findKey(signer, keys, enrolled));
  }

  private static Optional<PublicKey> findKey(
      StreamSigner signer, ProofKeys keys, List<EnrolledKey> enrolled) {
    return enrolled.stream()
        .filter(each -> each.party().equals(signer.party()) && each.node().equals(signer.node()))
        .map(EnrolledKey::key)
        .filter(key -> key.id().equals(signer.key()))
        .findFirst()
        .or(() -> keys.termsDocument().party(signer.party()).flatMap(by -> by.key(signer.node())));
  }
}
