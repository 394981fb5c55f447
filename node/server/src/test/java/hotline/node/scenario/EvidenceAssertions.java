package hotline.node.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.evidence.accusation.Accusation;
import hotline.line.evidence.accusation.AccusationCheck;
import hotline.line.party.Genesis;
import hotline.node.keys.LineFolder;
import hotline.record.cbor.Decoded;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Assertions on the evidence of misbehaviour that a node has stored. They check the evidence as a
 * third-party verifier would, using only the genesis and the terms.
 */
public final class EvidenceAssertions {
  private EvidenceAssertions() {}

  /** Returns the first evidence folder whose name begins with {@code folderNamePrefix}. */
  public static Path findEvidenceFolder(TwoNodes line, String party, String folderNamePrefix)
      throws IOException {
    try (Stream<Path> evidence = Files.list(line.dataFolder(party).resolve("evidence"))) {
      return evidence
          .filter(each -> each.getFileName().toString().startsWith(folderNamePrefix))
          .findFirst()
          .orElseThrow();
    }
  }

  /**
   * Returns whether the party has stored evidence whose name begins with {@code folderNamePrefix}.
   */
  public static boolean hasEvidence(TwoNodes line, String party, String folderNamePrefix) {
    Path evidence = line.dataFolder(party).resolve("evidence");
    try (Stream<Path> files = Files.exists(evidence) ? Files.list(evidence) : Stream.empty()) {
      return files.anyMatch(each -> each.getFileName().toString().startsWith(folderNamePrefix));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static AccusationCheck.Judgement judgeAccusation(TwoNodes line, Path folder) throws IOException {
    return judgeAccusation(newVerifier(line), Files.readAllBytes(folder.resolve("accusation")))
        .orElseThrow(() -> new AssertionError("not an accusation"));
  }

  /** Returns a verifier that knows only the genesis and the terms. */
  private static AccusationCheck newVerifier(TwoNodes line) throws IOException {
    Genesis genesis = new LineFolder(line.dataFolder(TwoNodes.NORTH)).readGenesis().orElseThrow();
    return new AccusationCheck(genesis, line.defaultTerms(), _ -> Optional.empty());
  }

  private static Optional<AccusationCheck.Judgement> judgeAccusation(
      AccusationCheck verifier, byte[] file) {
    return Accusation.decode(file) instanceof Decoded.Value<Accusation>(Accusation accusation)
        ? Optional.of(verifier.verify(accusation))
        : Optional.empty();
  }

  /**
   * Asserts that the evidence proves {@code expectedFinding} to a verifier, and that it proves
   * nothing once any byte is changed.
   */
  public static void assertEvidenceProvesFinding(
      TwoNodes line, String party, String folderNamePrefix, String expectedFinding)
      throws IOException {
    Path folder = findEvidenceFolder(line, party, folderNamePrefix);
    assertThat(judgeAccusation(line, folder).proved()).get().asString().contains(expectedFinding);
    AccusationCheck verifier = newVerifier(line);
    byte[] file = Files.readAllBytes(folder.resolve("accusation"));
    for (int i = 0; i < file.length; i++) {
      file[i] ^= 1;
      assertThat(judgeAccusation(verifier, file).flatMap(AccusationCheck.Judgement::proved))
          .as("with byte %d changed", i)
          .isEmpty();
      file[i] ^= 1;
    }
  }
}
