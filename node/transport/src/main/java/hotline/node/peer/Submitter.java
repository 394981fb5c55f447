package hotline.node.peer;

import hotline.record.statement.Statement;
import java.io.IOException;
import java.util.List;

/** Submits statements to the sequencer, which runs either in this node or in the host's node. */
@FunctionalInterface
public interface Submitter {
  /**
   * Submits one statement and waits for the result.
   *
   * @throws IOException if the result is unknown, in which case the statement must be resubmitted
   */
  SubmissionResult submit(byte[] statement) throws IOException;

  /**
   * Submits a batch of statements, each of which links to the previous one.
   *
   * @return how many leading statements are known to be ordered; use {@link #submit} to find out
   *     why the next one was not
   */
  default int submitBatch(List<Statement> batch) {
    return 0;
  }

  /** Returns how many bytes may be in flight to the host without delaying an urgent message. */
  default int bytesInFlightMax() {
    return Integer.MAX_VALUE;
  }

  /**
   * Submits a batch of statements while the preceding batch of the same chain is still in flight.
   * The host orders it after that preceding batch.
   *
   * @return how many leading statements are known to be ordered
   */
  default int submitPipelinedBatch(List<Statement> batch) {
    return 0;
  }

  /** The sequencer's response to a submitted statement. */
  sealed interface SubmissionResult {
    /** The statement has been assigned this index in the record, and is durable at the host. */
    record Ordered(long index) implements SubmissionResult {}

    /**
     * The host says that it has not recorded the statement. Another party's host does not sign
     * this, and may record the statement nevertheless.
     */
    record Rejected(String code, String sentence) implements SubmissionResult {}
  }
}
