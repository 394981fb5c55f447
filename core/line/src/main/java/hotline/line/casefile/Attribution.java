package hotline.line.casefile;

import hotline.line.rule.Digested;
import hotline.line.rule.HeapBytes;
import hotline.line.rule.OrderedStatement;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;

/**
 * Identifies a statement: who signed it, when it was signed, and where it is in the record.
 *
 * @param id the ID of the statement
 * @param saidUs when it was signed, in microseconds since 1970 UTC
 * @param index the index of its entry in the record
 * @param bytes the memory that it occupies, as estimated by {@link HeapBytes}
 */
public record Attribution(
    StatementId id, String party, Mode mode, long saidUs, long index, @Digested.Omitted long bytes)
    implements Digested {
  public static Attribution of(OrderedStatement ordered) {
    return new Attribution(
        ordered.id(),
        ordered.party(),
        ordered.mode(),
        ordered.signedAtUs(),
        ordered.index(),
        HeapBytes.ofStatement(ordered.statement().content()));
  }
}
