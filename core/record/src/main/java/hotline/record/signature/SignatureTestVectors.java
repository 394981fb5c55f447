package hotline.record.signature;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The test vectors on which every signature engine must agree. They are read from a resource that
 * is generated from the project's vectors, with one on each line: {@code algorithm key message
 * signature verdict name}.
 */
final class SignatureTestVectors {
  /** The name of the resource that holds the vectors. */
  static final String VECTORS_RESOURCE_NAME = "kept-verdicts.txt";

  private SignatureTestVectors() {}

  /** A signature with the verdict that every node must give. */
  record TestVector(
      Algorithm algorithm,
      String keyHex,
      String messageHex,
      String signatureHex,
      Verdict verdict,
      String name) {

    byte[] key() {
      return HexFormat.of().parseHex(keyHex);
    }

    byte[] message() {
      return HexFormat.of().parseHex(messageHex);
    }

    byte[] signature() {
      return HexFormat.of().parseHex(signatureHex);
    }
  }

  /** The verdict on a signature. */
  enum Verdict {
    /** The key can be enrolled, and the signature is valid. */
    HOLDS,
    /** The key can be enrolled, but the signature is invalid. */
    FAILS,
    /** The key cannot be enrolled. */
    NO_KEY
  }

  /** Returns the name of the first vector on which the engine gives an unexpected verdict. */
  static Optional<String> findFirstFailingVector(Algorithm algorithm, SignatureEngine engine) {
    // Many vectors share a key, and enrolling a key takes longer than verifying a signature.
    Map<String, Optional<SignatureEngine.PreparedVerifier>> keys = new HashMap<>();
    return loadVectors().stream()
        .filter(vector -> vector.algorithm() == algorithm)
        .filter(vector ->
            computeVerdict(
                    keys.computeIfAbsent(vector.keyHex(), _ -> prepareVerifier(engine, vector)),
                    vector)
                != vector.verdict())
        .map(TestVector::name)
        .findFirst();
  }

  /** Returns the engine's verdict on a vector. */
  static Verdict computeVerdict(SignatureEngine engine, TestVector vector) {
    return computeVerdict(prepareVerifier(engine, vector), vector);
  }

  private static Optional<SignatureEngine.PreparedVerifier> prepareVerifier(
      SignatureEngine engine, TestVector vector) {
    return PublicKey.enrol(vector.algorithm(), vector.key()).map(engine::prepareVerifier);
  }

  private static Verdict computeVerdict(
      Optional<SignatureEngine.PreparedVerifier> key, TestVector vector) {
    return key.map(verifier ->
            verifier.isValid(vector.message(), vector.signature()) ? Verdict.HOLDS : Verdict.FAILS)
        .orElse(Verdict.NO_KEY);
  }

  /** Returns all vectors, in the order of the resource. */
  static List<TestVector> loadVectors() {
    return readResourceText().lines().map(SignatureTestVectors::parseVector).toList();
  }

  /** Returns the text of the resource. */
  static String readResourceText() {
    try (InputStream in = SignatureTestVectors.class.getResourceAsStream(VECTORS_RESOURCE_NAME)) {
      if (in == null) {
        throw new IllegalStateException(
            "this build lacks its own resource " + VECTORS_RESOURCE_NAME);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot read " + VECTORS_RESOURCE_NAME, failure);
    }
  }

  private static TestVector parseVector(String line) {
    String[] fields = line.split(" ", 6);
    return new TestVector(
        Algorithm.valueOf(fields[0]),
        fields[1],
        fields[2],
        fields[3],
        Verdict.valueOf(fields[4]),
        fields[5]);
  }
}
