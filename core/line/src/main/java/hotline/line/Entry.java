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
 * One entry of the record, with the facts that {@link LineState} needs to evaluate it. The three
 * flags depend only on the record, so every node computes the same values.
 *
 * @param index the position in the record, starting at 0
 * @param bytes the entry as stored in the log; must not be modified
 * @param hasValidBasis whether the statement's basis, if any, matches a prefix of this record
 * @param areReferencesRecorded whether every statement that this statement refers to was recorded
 *     earlier
 * @param isRecorded whether the same statement was recorded earlier
 * @param verified the result of an earlier signature check; ignored unless that check used the
 *     currently valid key
 */
@SuppressWarnings("ArrayRecordComponent") // Entries are never compared for equality.
public record Entry(
    long index,
    byte[] bytes,
    boolean hasValidBasis,
    boolean areReferencesRecorded,
    boolean isRecorded,
    Optional<VerifiedSignature> verified) {
  public Entry {
    if (index < 0) {
      throw new IllegalArgumentException("index must not be negative: " + index);
    }
  }

  /**
   * Returns the ids of the statements, at most 16, that the given statement refers to. The
   * referenced statements must already be in the record, although the line's state may no longer
   * hold them.
   */
  public static List<StatementId> referencedStatementIds(Statement statement) {
    return Kind.ofCode(statement.header().kind())
        .filter(Kind::isAboutBreachesIncidentsCasesOrThirdParties)
        .flatMap(_ -> Body.of(statement))
        .map(Body::refers)
        .orElse(List.of());
  }

  /**
   * Returns whether a statement's basis (the part of the record that its signer had read) matches
   * the beginning of this record. Returns true for a statement without a basis.
   *
   * @param index the index of the statement's entry
   * @param rootHashAtSize returns this record's root hash at a size from 0 to {@code index}
   */
  public static boolean isBasisValid(
      Statement statement, long index, LongFunction<Optional<Hash>> rootHashAtSize) {
    Basis basis = statement.header().basis();
    return basis == null
        || (basis.size() <= index
            && rootHashAtSize.apply(basis.size()).filter(basis.root()::equals).isPresent());
  }
}
