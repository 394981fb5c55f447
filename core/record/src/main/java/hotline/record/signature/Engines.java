package hotline.record.signature;

import hotline.record.signature.EngineReport.Standing;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the library that verifies signatures.
 *
 * <p>The candidates are tested in order of speed. The first that gives the expected verdict on
 * every test vector is used for the life of the process. The choice affects only speed, so two
 * machines may choose differently.
 */
public final class Engines {
  private Engines() {}

  /**
   * Returns the test results of the engines for statements, fastest first within each algorithm.
   * The first call runs the tests. If no engine of an algorithm is {@link Standing#USED}, every
   * verification with that algorithm throws an exception.
   */
  public static List<EngineReport> report() {
    return Stream.of(Ed25519SelectionHolder.SELECTION, Es256SelectionHolder.SELECTION)
        .flatMap(choice -> choice.reports().stream())
        .toList();
  }

  /** Returns the selected engine, or throws if no engine passed its test. */
  static SignatureEngine selectedEngine(Algorithm algorithm) {
    EngineSelection choice =
        switch (algorithm) {
          case ED25519 -> Ed25519SelectionHolder.SELECTION;
          case ES256 -> Es256SelectionHolder.SELECTION;
          case ML_DSA_44 -> MlDsa44SelectionHolder.SELECTION;
        };
    if (choice.engine() == null) {
      throw new IllegalStateException("no signature engine can be used: " + choice.reports());
    }
    return choice.engine();
  }

  /** Returns all engines that a build may contain, fastest first. */
  static List<EngineCandidate> candidatesFor(Algorithm algorithm) {
    EngineCandidate accp =
        providerCandidate(
            "accp", "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider", algorithm);
    EngineCandidate jdk =
        new EngineCandidate(
            "jdk", () -> new JcaEngine("jdk", platformProvider(algorithm), algorithm));
    return switch (algorithm) {
      case ED25519 -> List.of(accp, new EngineCandidate("tink", TinkEngine::new), jdk);
      case ES256 -> List.of(accp, jdk);
      case ML_DSA_44 -> List.of(jdk);
    };
  }

  /** Selects the first candidate that passes all test vectors. Later candidates are not loaded. */
  static EngineSelection selectEngine(Algorithm algorithm, List<EngineCandidate> candidates) {
    List<EngineReport> reports = new ArrayList<>();
    SignatureEngine used = null;
    for (EngineCandidate candidate : candidates) {
      if (used != null) {
        reports.add(
            new EngineReport(
                algorithm,
                candidate.name(),
                Standing.SPARE,
                "not tried: " + used.name() + " is faster"));
        continue;
      }
      try {
        SignatureEngine engine = candidate.loader().load();
        Optional<String> fault = findSelfTestFailure(algorithm, engine);
        used = fault.isEmpty() ? engine : null;
        reports.add(
            new EngineReport(
                algorithm,
                candidate.name(),
                fault.isEmpty() ? Standing.USED : Standing.REFUSED,
                fault.orElse("passes all built-in test vectors")));
      } catch (ReflectiveOperationException | GeneralSecurityException | LinkageError absent) {
        reports.add(
            new EngineReport(
                algorithm, candidate.name(), Standing.ABSENT, "cannot be loaded: " + absent));
      }
    }
    return new EngineSelection(used, List.copyOf(reports));
  }

  /** Returns why an engine is unusable: a wrong verdict, or an exception on a test vector. */
  private static Optional<String> findSelfTestFailure(Algorithm algorithm, SignatureEngine engine) {
    try {
      return SignatureTestVectors.findFirstFailingVector(algorithm, engine)
          .map(name -> "gives the wrong result for the test vector “" + name + "”");
    } catch (RuntimeException broken) {
      return Optional.of("threw an exception on a test vector: " + broken);
    }
  }

  /** Returns a candidate that is loaded by class name, because its jar may be absent. */
  private static EngineCandidate providerCandidate(
      String name, String className, Algorithm algorithm) {
    return new EngineCandidate(
        name,
        () ->
            new JcaEngine(
                name,
                Class.forName(className)
                    .asSubclass(Provider.class)
                    .getDeclaredConstructor()
                    .newInstance(),
                algorithm));
  }

  private static Provider platformProvider(Algorithm algorithm) throws GeneralSecurityException {
    String name = algorithm == Algorithm.ML_DSA_44 ? "SUN" : "SunEC";
    Provider provider = Security.getProvider(name);
    if (provider == null) {
      throw new GeneralSecurityException("this Java has no provider " + name);
    }
    return provider;
  }

  /** An engine that may not be available. */
  record EngineCandidate(String name, EngineLoader loader) {}

  /** Creates an engine. */
  @FunctionalInterface
  interface EngineLoader {
    SignatureEngine load() throws ReflectiveOperationException, GeneralSecurityException;
  }

  /** The selected engine, if any, and the test results of all candidates. */
  record EngineSelection(@Nullable SignatureEngine engine, List<EngineReport> reports) {}

  /** Selects the Ed25519 engine lazily, when the first such key is used. */
  private static final class Ed25519SelectionHolder {
    static final EngineSelection SELECTION =
        selectEngine(Algorithm.ED25519, candidatesFor(Algorithm.ED25519));
  }

  /** Selects the ES256 engine lazily, when the first such key is used. */
  private static final class Es256SelectionHolder {
    static final EngineSelection SELECTION =
        selectEngine(Algorithm.ES256, candidatesFor(Algorithm.ES256));
  }

  /** Selects the ML-DSA-44 engine lazily, when the first such key is used. */
  private static final class MlDsa44SelectionHolder {
    static final EngineSelection SELECTION =
        selectEngine(Algorithm.ML_DSA_44, candidatesFor(Algorithm.ML_DSA_44));
  }
}
