package hotline.node.outbox;

import hotline.record.statement.Statement;
import java.io.IOException;
import java.util.List;

/** The way to the sequencer: this node's own, or that of another party's node. */
@FunctionalInterface
public interface Submitter {
  /**
   * Hands in one statement and waits for its result.
   *
   * @throws IOException if that is not known: it has to be handed in again
   */
  Submission submit(byte[] statement) throws IOException;

  /**
   * Hands in statements of which each links to the one before.
   *
   * @return how many, from the first on, are known to have a place; {@link #submit} tells why the
   *     next has none
   */
  default int submitBatch(List<Statement> batch) {
    return 0;
  }

  /** Returns how many bytes may be in flight to the host without delaying an urgent message. */
  default int bytesInFlightMax() {
    return Integer.MAX_VALUE;
  }

  /** Asks the host whether it supports {@link #submitNextBatch}; false if that is not known. */
  default boolean supportsPipelining() {
    return false;
  }

  /**
   * Submits a batch that continues a call still in flight. The host orders it after that call.
   *
   * @return how many statements, from the first on, are known to have a place
   */
  default int submitNextBatch(List<Statement> batch) {
    return 0;
  }

  /** The sequencer's answer. */
  sealed interface Submission {
    /** It has this place; durable at the host. */
    record Placed(long index) implements Submission {}

    /** Not recorded, and nothing used up. */
    record Rejected(String code, String sentence) implements Submission {}
  }
}
