package hotline.line.evidence.bundle;

import hotline.line.Outcome;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.record.statement.Statement;
import java.util.Optional;

/**
 * A recorded statement with its outcome.
 *
 * @param outcomeCode {@code ok}, or the code of the reason why the statement was not accepted
 */
record BundleEntry(long index, Statement statement, String outcomeCode) {
  boolean isAccepted() {
    return outcomeCode.equals(Outcome.OK);
  }

  String party() {
    return statement.header().chain().party();
  }

  /** Returns the time of signing by the signer's clock, in microseconds since 1970. */
  long signedAtUs() {
    return statement.header().timeUs();
  }

  Optional<Kind> kind() {
    return Kind.ofCode(statement.header().kind());
  }

  /** Returns the statement's body, or empty if this version of the program cannot decode it. */
  Optional<Body> body() {
    return Body.of(statement);
  }
}
