package hotline.record.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.record.signature.EngineReport.Standing;
import hotline.record.signature.Engines.EngineCandidate;
import hotline.testkit.GateTest;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.junit.jupiter.api.Test;

class EnginesTest {
  private static final EngineCandidate TINK_CANDIDATE =
      new EngineCandidate("tink", TinkEngine::new);

  @Test
  void reportListsAllEnginesAndUsesOnePerAlgorithm() {
    assertThat(
            Engines.report().stream()
                .collect(Collectors.groupingBy(EngineReport::algorithm, Collectors.counting())))
        .containsOnlyKeys(Algorithm.OF_STATEMENTS)
        .containsEntry(Algorithm.ED25519, 3L)
        .containsEntry(Algorithm.ES256, 2L);
    assertThat(Engines.report())
        .filteredOn(report -> report.standing() == Standing.USED)
        .extracting(EngineReport::algorithm)
        .containsExactlyElementsOf(Algorithm.OF_STATEMENTS);
    assertThat(Engines.report()).noneMatch(report -> report.standing() == Standing.REFUSED);
  }

  @Test
  void cofactoredVerifierIsRefused() {
    var choice =
        Engines.selectEngine(
            Algorithm.ED25519,
            List.of(new EngineCandidate("bouncycastle", CofactoredEngine::new), TINK_CANDIDATE));
    assertThat(choice.reports())
        .extracting(EngineReport::engine, EngineReport::standing)
        .containsExactly(tuple("bouncycastle", Standing.REFUSED), tuple("tink", Standing.USED));
    assertThat(choice.reports().getFirst().why()).contains("R plus torsion point");
  }

  /** An engine is refused even if it returns the wrong result for only one test vector. */
  @GateTest
  @Test
  void engineThatFailsOneVectorIsRefused() {
    for (SignatureTestVectors.TestVector flippedVector : SignatureTestVectors.loadVectors()) {
      if (flippedVector.algorithm() != Algorithm.ED25519
          || flippedVector.verdict() == SignatureTestVectors.Verdict.NO_KEY) {
        continue;
      }
      var choice =
          Engines.selectEngine(
              Algorithm.ED25519,
              List.of(
                  new EngineCandidate("liar", () -> new EngineWithOneWrongVerdict(flippedVector)),
                  TINK_CANDIDATE));
      assertThat(choice.reports().getFirst())
          .as(flippedVector.name())
          .returns(Standing.REFUSED, EngineReport::standing)
          .satisfies(report -> assertThat(report.why()).contains(flippedVector.name()));
    }
  }

  @Test
  void throwingEngineIsRefusedAndUnloadableEngineIsAbsent() {
    SignatureEngine broken =
        new SignatureEngine("broken") {
          @Override
          PreparedVerifier prepareVerifier(PublicKey key) {
            throw new IllegalStateException("no such key");
          }
        };
    var choice =
        Engines.selectEngine(
            Algorithm.ED25519,
            List.of(
                new EngineCandidate("broken", () -> broken),
                new EngineCandidate(
                    "gone",
                    () -> {
                      throw new UnsatisfiedLinkError("no library here");
                    }),
                TINK_CANDIDATE));
    assertThat(choice.reports())
        .extracting(EngineReport::standing)
        .containsExactly(Standing.REFUSED, Standing.ABSENT, Standing.USED);
  }

  @Test
  void noEngineIsChosenWhenAllAreRefused() {
    var choice =
        Engines.selectEngine(
            Algorithm.ED25519, List.of(new EngineCandidate("bouncycastle", CofactoredEngine::new)));
    assertThat(choice.engine()).isNull();
  }

  /** BouncyCastle's cofactored verifier, which must never be chosen. */
  private static final class CofactoredEngine extends SignatureEngine {
    CofactoredEngine() {
      super("bouncycastle");
    }

    @Override
    PreparedVerifier prepareVerifier(PublicKey key) {
      return (message, signature) -> {
        Ed25519Signer verifier = new Ed25519Signer();
        verifier.init(false, new Ed25519PublicKeyParameters(key.bytes(), 0));
        verifier.update(message, 0, message.length);
        return verifier.verifySignature(signature);
      };
    }
  }

  /** An engine that returns the correct result for all test vectors but one. */
  private static final class EngineWithOneWrongVerdict extends SignatureEngine {
    private final SignatureEngine delegate = new TinkEngine();
    private final SignatureTestVectors.TestVector flippedVector;

    EngineWithOneWrongVerdict(SignatureTestVectors.TestVector flippedVector)
        throws GeneralSecurityException {
      super("liar");
      this.flippedVector = flippedVector;
    }

    @Override
    PreparedVerifier prepareVerifier(PublicKey key) {
      PreparedVerifier correct = delegate.prepareVerifier(key);
      return (message, signature) -> {
        boolean flips =
            Arrays.equals(signature, flippedVector.signature())
                && Arrays.equals(message, flippedVector.message());
        return flips != correct.isValid(message, signature);
      };
    }
  }
}
