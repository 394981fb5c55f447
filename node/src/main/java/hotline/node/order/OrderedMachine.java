package hotline.node.order;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state machine to which ordered entries are applied. Its state depends on the entries and
 * their order alone. One thread at a time calls it; it outlives the sequencer that drives it, which
 * may stop and start.
 */
public interface OrderedMachine {
  /**
   * Applies one entry, at a position above every earlier one, and returns its result.
   *
   * @param known the submitter's hint about these bytes in this process; null after a restart
   */
  byte[] apply(Position position, byte[] entry, @Nullable Object known);

  /** The last position applied in this process; {@link Position#NONE} before the first. */
  Position applied();

  /**
   * A mark below which everything that the machine keeps is on disk: entries up to its position
   * need not be applied again. Never above {@link #applied}.
   */
  Mark durable() throws IOException;

  /**
   * Waits until {@link #durable} has reached {@code index}, and returns whether it has. The default
   * suits a machine whose entries are durable as soon as they are applied.
   */
  default boolean awaitDurable(long index, Duration timeout) throws IOException {
    return durable().position().index() >= index;
  }

  /**
   * Goes to where {@code mark} was made; entries above it follow. Called before the first entry of
   * this process, and only then.
   *
   * @throws IOException if the machine's files do not match the mark
   */
  void restore(Mark mark) throws IOException;

  /**
   * Answers another machine of the same group, which asks by {@link #catchUp}.
   *
   * @throws IOException if it cannot be answered
   */
  default byte[] tell(byte[] question) throws IOException {
    throw new IOException("this machine answers nobody");
  }

  /**
   * Advances to another machine's {@code mark}, and checks all that machine's answers; durable some
   * time after this returns ({@link #durable}). Nothing is applied meanwhile. Does nothing if this
   * machine is as far.
   *
   * @throws IOException if there is no answer, or it does not match the mark
   */
  default void catchUp(Mark mark, Asking other) throws IOException {
    throw new IOException("this machine cannot catch up from another");
  }

  /** The way to another machine of the group. */
  @FunctionalInterface
  interface Asking {
    /** The other machine's answer from {@link #tell}. */
    byte[] ask(byte[] question) throws IOException;
  }

  /** Nothing more is ordered until {@link #recovered}; acknowledged entries are safe. */
  void failed(Throwable cause);

  /** Entries are ordered again after {@link #failed}. */
  default void recovered() {}

  /**
   * Called before a sequencer starts. After an entry that could not be applied whole, goes back to
   * {@link #durable}; {@link #applied} says so, and the later entries are applied again.
   */
  default void mend() throws IOException {}

  /**
   * A place in the sequencer's own log (not in the record: it also holds refused statements).
   *
   * @param term of the leader that ordered it
   */
  record Position(long term, long index) implements Comparable<Position> {
    /** Before the first. */
    public static final Position NONE = new Position(0, -1);

    @Override
    public int compareTo(Position other) {
      return Long.compare(index, other.index);
    }
  }

  /**
   * A place to start from.
   *
   * @param state the machine's own note of where it stood, opaque here
   */
  @SuppressWarnings("ArrayRecordComponent") // carried once, never compared
  record Mark(Position position, byte[] state) {}
}
