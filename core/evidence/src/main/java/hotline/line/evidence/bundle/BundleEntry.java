package hotline.line.evidence.bundle;

import hotline.line.Outcome;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A recorded statement with its outcome. A parsed statement occupies several times its encoded
 * size, so a large one is held as bytes, and is parsed whenever its body is needed.
 */
final class BundleEntry {
  private static final int PARSED_STATEMENT_BYTES_MAX = 1_024;
  private static final int HEAP_BYTES_PER_PARSED_BYTE = 8;

  private final long index;
  private final StatementId id;
  private final Header header;
  private final int size;
  private final Supplier<Statement> statement;
  private final String outcomeCode;

  BundleEntry(long index, Statement statement, String outcomeCode) {
    this.index = index;
    this.id = statement.id();
    this.header = statement.header();
    this.size = statement.size();
    this.statement =
        size <= PARSED_STATEMENT_BYTES_MAX ? () -> statement : parser(statement.bytes());
    this.outcomeCode = outcomeCode;
  }

  private static Supplier<Statement> parser(byte[] bytes) {
    return () -> (Statement) Statements.parse(bytes);
  }

  long index() {
    return index;
  }

  StatementId id() {
    return id;
  }

  Header header() {
    return header;
  }

  Statement statement() {
    return statement.get();
  }

  /** Returns {@code ok}, or the code of the reason why the statement was not accepted. */
  String outcomeCode() {
    return outcomeCode;
  }

  long estimateHeapBytes() {
    return size <= PARSED_STATEMENT_BYTES_MAX ? (long) size * HEAP_BYTES_PER_PARSED_BYTE : size;
  }

  boolean isAccepted() {
    return outcomeCode.equals(Outcome.OK);
  }

  String party() {
    return header.chain().party();
  }

  /** Returns the time of signing by the signer's clock, in microseconds since 1970. */
  long signedAtUs() {
    return header.timeUs();
  }

  Optional<Kind> kind() {
    return Kind.ofCode(header.kind());
  }

  /** Returns the statement's body, or empty if this version of the program cannot decode it. */
  Optional<Body> body() {
    return Body.of(statement());
  }
}
