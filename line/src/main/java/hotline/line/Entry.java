package hotline.line;

import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.record.merkle.Hash;
import hotline.record.statement.Basis;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * One entry of the record, with the facts that {@link LineState} needs to judge it. The three flags
 * follow from the record alone, so every node finds the same.
 *
 * @param index from 0
 * @param bytes as in the log; do not change them
 * @param basisHolds whether the statement's basis, if any, is a root of this record
 * @param refersHold whether every statement that it refers to is recorded before it
 * @param isRecorded whether the statement itself is recorded before
 * @param verified an earlier check of the signature; ignored unless it used the key in force
 */
@SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
public record Entry(
    long index,
    byte[] bytes,
    boolean basisHolds,
    boolean refersHold,
    boolean isRecorded,
    Optional<VerifiedSignature> verified) {
  public Entry {
    if (index < 0) {
      throw new IllegalArgumentException("an entry has a place from 0, not " + index);
    }
  }

  /**
   * The ids that a statement refers to, at most 16. They must be in the record, but need not be in
   * the state.
   */
  public static List<StatementId> refers(Statement statement) {
    return Kind.ofCode(statement.header().kind())
        .filter(Kind::isAboutMatters)
        .flatMap(_ -> Body.of(statement))
        .map(Body::refers)
        .orElse(List.of());
  }

  /**
   * Whether the basis of a statement, ordered at {@code index}, is of this record.
   *
   * @param rootAt this record's root at a size from 0 to {@code index}
   */
  public static boolean basisHolds(
      Statement statement, long index, LongFunction<Optional<Hash>> rootAt) {
    Basis basis = statement.header().basis();
    return basis == null
        || (basis.size() <= index
            && rootAt.apply(basis.size()).filter(basis.root()::equals).isPresent());
  }
}
