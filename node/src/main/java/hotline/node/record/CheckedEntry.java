package hotline.node.record;

import hotline.line.VerifiedSignature;
import hotline.record.statement.Statement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A statement that was read and whose signature was checked before it came to its place, so that
 * neither is done twice.
 *
 * @param verified under which key the signature held
 */
record CheckedEntry(Statement statement, VerifiedSignature verified) {
  /** The earlier check, if it was of exactly these bytes. */
  static Optional<CheckedEntry> of(byte[] entry, @Nullable CheckedEntry known) {
    return Optional.ofNullable(known).filter(each -> each.statement.consistsOf(entry));
  }
}
