package hotline.node.order;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state machine to which ordered entries are applied. Its state depends only on the entries and
 * their order. It is called by one thread at a time and outlives its sequencer, which may be
 * stopped and restarted.
 */
public interface OrderedMachine {
  /**
   * Applies one entry and returns its result. The entry's position is higher than that of every
   * entry applied before.
   *
   * @param applyHint optional data that the submitter attached to the entry in this process; null
   *     after a restart
   */
  byte[] apply(Position position, byte[] entry, @Nullable Object applyHint);

  /** Returns the last position applied in this process, or {@link Position#NONE}. */
  Position lastAppliedPosition();

  /**
   * Returns the latest point at which this state machine's state is completely on disk. Entries up
   * to that point need not be replayed after a restart. Its position is never above {@link
   * #lastAppliedPosition}.
   */
  RestorePoint lastDurablePoint() throws IOException;

  /**
   * Waits until {@link #lastDurablePoint} has reached {@code index}, and returns whether it has.
   * The default suits a machine whose entries are durable as soon as they are applied.
   */
  default boolean awaitDurable(long index, Duration timeout) throws IOException {
    return lastDurablePoint().position().index() >= index;
  }

  /**
   * Restores the state that the given restore point describes. The entries after that point are
   * applied next. This method is called only before the first entry is applied in this process.
   *
   * @throws IOException if this state machine's files do not match the restore point
   */
  void restore(RestorePoint restorePoint) throws IOException;

  /**
   * Answers a query that another machine of the group makes during {@link #catchUp}.
   *
   * @throws IOException if the query cannot be answered
   */
  default byte[] answerQuery(byte[] query) throws IOException {
    throw new IOException("this machine does not answer queries");
  }

  /**
   * Advances this state machine to a restore point of another machine, by fetching and verifying
   * that machine's data. The new state becomes {@link #lastDurablePoint} some time after this
   * method returns, and no entries are applied meanwhile. Does nothing if this machine has already
   * reached that point.
   *
   * @throws IOException if the other machine does not answer, or its data does not match the
   *     restore point, and the state is unchanged
   * @throws IllegalStateException if a failure has left the state partly changed, so that {@link
   *     #rollBackPartialEntry} must be called
   */
  default void catchUp(RestorePoint restorePoint, QueryChannel sourceMachine) throws IOException {
    throw new IOException("this machine cannot catch up from another");
  }

  /** Sends queries to another machine of the group. */
  @FunctionalInterface
  interface QueryChannel {
    /** Returns the other machine's reply, as produced by its {@link #answerQuery}. */
    byte[] sendQuery(byte[] query) throws IOException;
  }

  /**
   * Notifies this state machine that the sequencer has failed, and will order no entries until
   * {@link #onOrderingRecovered} is called. Entries that were already acknowledged are not lost.
   */
  void onOrderingFailed(Throwable cause);

  /** Notifies this state machine that the sequencer is ordering entries again after a failure. */
  default void onOrderingRecovered() {}

  /**
   * Prepares the machine before a sequencer starts. If an entry or a catch-up was only partly
   * applied, it rolls back to {@link #lastDurablePoint}. {@link #lastAppliedPosition} then reflects
   * the rollback, and the later entries are replayed.
   */
  default void rollBackPartialEntry() throws IOException {}

  /**
   * A position in the sequencer's own log. It differs from an index in the record, because the log
   * also holds rejected statements.
   *
   * @param term the Raft term of the leader that ordered the entry
   */
  record Position(long term, long index) implements Comparable<Position> {
    /** The position before the first entry. */
    public static final Position NONE = new Position(0, -1);

    @Override
    public int compareTo(Position other) {
      return Long.compare(index, other.index);
    }
  }

  /**
   * A point from which the machine can be restored.
   *
   * @param state the machine's own description of its state at that position, which the sequencer
   *     does not interpret
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record RestorePoint(Position position, byte[] state) {}
}
