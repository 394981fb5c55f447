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
 * Statements in one call, each linked to the one before. None can be recorded without those before
 * it, so the promise for one covers them too.
 *
 * <p>One promise covers a batch. No statement can be recorded without those before it in its chain,
 * or their signer's withdrawal. So the promise for the last binds the host to all, although not to
 * their exact places. Each signature is checked by itself: batch equations accept signatures that
 * single checks refuse, which would split a line.
 */
public final class StatementBatch {
  public static final int STATEMENTS_MAX = 128;

  /** The most calls that a node has in flight to a host that supports pipelining. */
  public static final int IN_FLIGHT_MAX = 4;

  static final int BYTES_MAX = 65_536;

  /** The longest CBOR head of the array, or of a statement in it. */
  private static final int HEAD_BYTES = 3;

  private StatementBatch() {}

  /** The longest beginning of {@code statements} that is a batch. */
  public static List<Statement> first(List<Statement> statements) {
    return first(statements, BYTES_MAX);
  }

  /**
   * Returns the longest beginning of {@code statements} that is a batch of at most {@code bytesMax}
   * bytes. The first statement is included whatever its size.
   */
  public static List<Statement> first(List<Statement> statements, int bytesMax) {
    List<Statement> batch = new ArrayList<>();
    int bytes = HEAD_BYTES;
    for (Statement next : statements) {
      bytes += HEAD_BYTES + next.size();
      if ((bytes > Math.min(bytesMax, BYTES_MAX) && !batch.isEmpty())
          || batch.size() == STATEMENTS_MAX
          || !(batch.isEmpty() || follows(batch.getLast(), next))) {
        break;
      }
      batch.add(next);
    }
    return batch;
  }

  /** Returns an upper bound of the encoded size of a batch. */
  public static int bytes(List<Statement> batch) {
    return HEAD_BYTES + batch.stream().mapToInt(each -> HEAD_BYTES + each.size()).sum();
  }

  /** Returns whether {@code next} links to {@code before} in the same chain. */
  public static boolean follows(Statement before, Statement next) {
    return before.id().equals(next.header().previous())
        && before.header().chain().equals(next.header().chain());
  }

  public static byte[] encode(List<Statement> batch) {
    return CborArray.of(batch, each -> CborValue.of(each.bytes())).encode();
  }

  /** The unchecked statements in a hostile body; empty if the body is malformed. */
  public static List<byte[]> split(byte[] body) {
    Decoded<List<byte[]>> read =
        CborReader.read(body, BYTES_MAX)
            .then(value ->
                Field.decode(
                    value,
                    all ->
                        all.list(1, STATEMENTS_MAX, each -> each.bytes(1, Statement.BYTES_MAX))));
    return read instanceof Decoded.Value<List<byte[]>>(List<byte[]> parts) ? parts : List.of();
  }

  /** The statements in a hostile body, signatures unchecked; empty if the body is no batch. */
  public static List<Statement> decode(byte[] body) {
    List<Statement> batch = new ArrayList<>();
    for (byte[] part : split(body)) {
      if (!(Statements.parse(part) instanceof Statement next)
          || !(batch.isEmpty() || follows(batch.getLast(), next))) {
        return List.of();
      }
      batch.add(next);
    }
    return batch;
  }
}
