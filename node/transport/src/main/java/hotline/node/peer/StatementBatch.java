package hotline.node.peer;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds, encodes and decodes batches. A batch is a sequence of consecutive statements of one chain
 * that are sent to the host in one call.
 *
 * <p>The host answers a batch with one promise, for its last statement. A statement cannot be
 * recorded before its predecessors in the chain, or their withdrawals. The promise therefore
 * commits the host to all statements of the batch, although not to their exact indexes.
 *
 * <p>Each signature is verified separately. Batch verification accepts some signatures that single
 * verification rejects, which would make nodes disagree.
 */
public final class StatementBatch {
  public static final int STATEMENT_COUNT_MAX = 128;

  /** The maximum number of calls that a node has in flight to the host. */
  public static final int CALLS_IN_FLIGHT_MAX = 4;

  static final int BATCH_BYTES_MAX = 65_536;

  /** The maximum size of the CBOR header of the array, or of a statement in it. */
  private static final int CBOR_HEADER_BYTES = 3;

  private StatementBatch() {}

  /** Returns the longest prefix of {@code statements} that forms a batch. */
  public static List<Statement> longestBatchPrefix(List<Statement> statements) {
    return longestBatchPrefix(statements, BATCH_BYTES_MAX);
  }

  /**
   * Returns the longest prefix of {@code statements} that forms a batch of at most {@code bytesMax}
   * bytes. The first statement is included whatever its size.
   */
  public static List<Statement> longestBatchPrefix(List<Statement> statements, int bytesMax) {
    List<Statement> batch = new ArrayList<>();
    int bytes = CBOR_HEADER_BYTES;
    for (Statement next : statements) {
      bytes += CBOR_HEADER_BYTES + next.size();
      if ((bytes > Math.min(bytesMax, BATCH_BYTES_MAX) && !batch.isEmpty())
          || batch.size() == STATEMENT_COUNT_MAX
          || !(batch.isEmpty() || isSuccessor(batch.getLast(), next))) {
        break;
      }
      batch.add(next);
    }
    return batch;
  }

  /** Returns an upper bound of the encoded size of a batch. */
  public static int encodedSizeBound(List<Statement> batch) {
    return CBOR_HEADER_BYTES
        + batch.stream().mapToInt(each -> CBOR_HEADER_BYTES + each.size()).sum();
  }

  /** Returns whether {@code next} links to {@code predecessor} in the same chain. */
  public static boolean isSuccessor(Statement predecessor, Statement next) {
    return predecessor.id().equals(next.header().previous())
        && predecessor.header().chain().equals(next.header().chain());
  }

  public static byte[] encode(List<Statement> batch) {
    return CborArray.of(batch, each -> CborValue.of(each.bytes())).encode();
  }

  /**
   * Splits an untrusted body into unparsed statements, or returns an empty list if it is malformed.
   */
  public static List<byte[]> splitIntoStatementBytes(byte[] body) {
    Decoded<List<byte[]>> read =
        CborReader.read(body, BATCH_BYTES_MAX)
            .then(value ->
                Field.decode(
                    value,
                    all ->
                        all.list(
                            1, STATEMENT_COUNT_MAX, each -> each.bytes(1, Statement.BYTES_MAX))));
    return read instanceof Decoded.Value<List<byte[]>>(List<byte[]> parts) ? parts : List.of();
  }

  /**
   * Parses an untrusted body without verifying signatures, or returns an empty list if it is not a
   * batch.
   */
  public static List<Statement> decode(byte[] body) {
    List<Statement> batch = new ArrayList<>();
    for (byte[] part : splitIntoStatementBytes(body)) {
      if (!(Statements.parse(part) instanceof Statement next)
          || !(batch.isEmpty() || isSuccessor(batch.getLast(), next))) {
        return List.of();
      }
      batch.add(next);
    }
    return batch;
  }
}
