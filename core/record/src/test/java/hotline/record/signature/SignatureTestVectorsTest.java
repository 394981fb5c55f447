package hotline.record.signature;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.signature.SignatureTestVectors.TestVector;
import hotline.record.signature.SignatureTestVectors.Verdict;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs every signature test vector on every engine that this build can load. */
class SignatureTestVectorsTest {
  private static final List<String> FALLBACK_ENGINE_NAMES = List.of("tink", "jdk");

  static Stream<Arguments> enginesAndVectors() {
    return Algorithm.OF_STATEMENTS.stream()
        .flatMap(algorithm ->
            loadAvailableEngines(algorithm).stream()
                .flatMap(engine ->
                    SignatureTestVectors.loadVectors().stream()
                        .filter(vector -> vector.algorithm() == algorithm)
                        .map(vector -> Arguments.of(algorithm, engine.name(), engine, vector))));
  }

  @GateTest
  @ParameterizedTest(name = "{0} {1}: {3}")
  @MethodSource("enginesAndVectors")
  void everyEngineMatchesEveryTestVector(
      Algorithm algorithm, String name, SignatureEngine engine, TestVector vector) {
    assertThat(SignatureTestVectors.computeVerdict(engine, vector))
        .as("%s %s: %s", algorithm, name, vector.name())
        .isEqualTo(vector.verdict());
  }

  @Test
  void embeddedVectorsMatchProjectVectors() {
    JsonNode vectors = readProjectVectors();
    String expected =
        Algorithm.OF_STATEMENTS.stream()
            .flatMap(algorithm ->
                vectors
                    .get(algorithm.name().toLowerCase(Locale.ROOT))
                    .valueStream()
                    .map(vector -> formatResourceLine(algorithm, vector)))
            .collect(Collectors.joining("\n", "", "\n"));
    assertThat(SignatureTestVectors.readResourceText()).isEqualTo(expected);
    assertThat(SignatureTestVectors.loadVectors()).hasSize(50);
  }

  @Test
  void fallbackEnginesAreAlwaysAvailable() {
    assertThat(loadAvailableEngines(Algorithm.ED25519))
        .extracting(SignatureEngine::name)
        .containsAll(FALLBACK_ENGINE_NAMES);
    assertThat(loadAvailableEngines(Algorithm.ES256))
        .extracting(SignatureEngine::name)
        .contains("jdk");
  }

  private static String formatResourceLine(Algorithm algorithm, JsonNode vector) {
    Verdict verdict =
        !vector.path("key_may_be_enrolled").asBoolean(true)
            ? Verdict.NO_KEY
            : vector.get("accept").asBoolean() ? Verdict.HOLDS : Verdict.FAILS;
    return String.join(
        " ",
        algorithm.name(),
        vector.get("public_key").asString(),
        vector.get("message").asString(),
        vector.get("signature").asString(),
        verdict.name(),
        vector.get("name").asString());
  }

  private static JsonNode readProjectVectors() {
    try (InputStream in =
        SignatureTestVectorsTest.class.getResourceAsStream("signature-vectors.json")) {
      return JsonMapper.shared().readTree(Objects.requireNonNull(in));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<SignatureEngine> loadAvailableEngines(Algorithm algorithm) {
    return Engines.candidatesFor(algorithm).stream()
        .flatMap(candidate -> {
          try {
            return Stream.of(candidate.loader().load());
          } catch (ReflectiveOperationException | GeneralSecurityException | LinkageError absent) {
            return Stream.empty();
          }
        })
        .toList();
  }
}
