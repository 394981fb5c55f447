package hotline.node.record;

import hotline.line.VerifiedSignature;
import hotline.record.statement.Statement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A statement that was parsed and had its signature verified before it was ordered, so that neither
 * has to be repeated.
 *
 * @param verified the key with which the signature was verified
 */
public record CheckedEntry(Statement statement, VerifiedSignature verified) {
  /**
   * Returns {@code previouslyChecked} if its statement was parsed from exactly the bytes in {@code
   * entry}, or empty otherwise.
   */
  static Optional<CheckedEntry> ifMatching(byte[] entry, @Nullable CheckedEntry previouslyChecked) {
    return Optional.ofNullable(previouslyChecked).filter(each -> each.statement.consistsOf(entry));
  }
}
