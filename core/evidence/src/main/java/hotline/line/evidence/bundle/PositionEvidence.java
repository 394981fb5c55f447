package hotline.line.evidence.bundle;

import hotline.line.disclosure.Document;
import hotline.line.disclosure.PositionBatch;
import hotline.line.disclosure.Telemetry;
import hotline.record.signature.PublicKey;
import hotline.record.statement.LineId;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A file of signed position reports, which an investigator can attach to an incident. It consists
 * of a fixed first line, followed by one document on each line in Base64. The documents prove what
 * a party reported, and not where its aircraft was.
 */
public final class PositionEvidence {
  private static final String FIRST_LINE = "hotline signed positions 1\n";

  /**
   * The result of checking a file.
   *
   * @param signedByParty the number of distinct, validly signed documents of each party
   * @param unverified the number of lines that are anything else
   */
  record Check(Map<String, Integer> signedByParty, int unverified) {}

  private PositionEvidence() {}

  /** Returns the file that contains the given encoded documents. */
  public static byte[] write(List<byte[]> documents) {
    StringBuilder text = new StringBuilder(FIRST_LINE);
    documents.forEach(each -> text.append(Base64.getEncoder().encodeToString(each)).append('\n'));
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** Checks every document of a file. Returns empty if the file is of another kind. */
  static Optional<Check> check(
      byte[] file, LineId line, Function<Document, Optional<PublicKey>> findKey) {
    int start = FIRST_LINE.length();
    if (file.length < start
        || !new String(file, 0, start, StandardCharsets.US_ASCII).equals(FIRST_LINE)) {
      return Optional.empty();
    }
    Map<String, Integer> signedByParty = new TreeMap<>();
    int unverified = 0;
    for (String text :
        new String(file, start, file.length - start, StandardCharsets.US_ASCII)
            .lines()
            .distinct()
            .toList()) {
      Optional<Document> signed =
          parse(text)
              .filter(each -> each.header().line().equals(line) && isPositionReport(each))
              .filter(each -> findKey.apply(each).filter(each::isSignedBy).isPresent());
      if (signed.isPresent()) {
        signedByParty.merge(signed.get().header().from(), 1, Integer::sum);
      } else {
        unverified++;
      }
    }
    return Optional.of(new Check(signedByParty, unverified));
  }

  private static Optional<Document> parse(String base64) {
    try {
      return Document.parse(Base64.getDecoder().decode(base64)).toOptional();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static boolean isPositionReport(Document document) {
    return switch (document.header().type()) {
      case POSITIONS -> PositionBatch.CODEC.decode(document.payload()).fault().isEmpty();
      case TELEMETRY -> Telemetry.decode(document.payload()).fault().isEmpty();
      default -> false;
    };
  }
}
