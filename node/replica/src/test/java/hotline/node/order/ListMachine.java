package hotline.node.order;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A state machine for sequencer tests that stores the applied entries in a list. Its restore points
 * contain all the entries, so the list can be rebuilt after the sequencer's log has been purged.
 * This class is thread-safe.
 */
final class ListMachine implements OrderedMachine {
  private final List<byte[]> entries = new ArrayList<>();
  private final List<@Nullable Object> submissionHints = new ArrayList<>();
  private volatile Position appliedPosition = Position.NONE;
  private @Nullable Throwable orderingFailure;
  private boolean restored;
  private boolean caughtUp;

  @Override
  public synchronized byte[] apply(Position position, byte[] entry, @Nullable Object hint) {
    if (position.compareTo(appliedPosition) <= 0) {
      throw new IllegalStateException("applied twice: " + position);
    }
    appliedPosition = position;
    entries.add(entry);
    submissionHints.add(hint);
    return ByteBuffer.allocate(Integer.BYTES).putInt(entries.size() - 1).array();
  }

  /** Returns the position without waiting for a catch-up, as the record's machine does. */
  @Override
  public Position lastAppliedPosition() {
    return appliedPosition;
  }

  @Override
  public synchronized RestorePoint lastDurablePoint() {
    ByteBuffer state = ByteBuffer.allocate(1 << 20);
    entries.forEach(entry -> state.putInt(entry.length).put(entry));
    byte[] bytes = new byte[state.flip().remaining()];
    state.get(bytes);
    return new RestorePoint(appliedPosition, bytes);
  }

  @Override
  public synchronized void restore(RestorePoint restorePoint) {
    ByteBuffer state = ByteBuffer.wrap(restorePoint.state());
    entries.clear();
    while (state.hasRemaining()) {
      byte[] entry = new byte[state.getInt()];
      state.get(entry);
      entries.add(entry);
    }
    appliedPosition = restorePoint.position();
    restored = true;
  }

  /** Returns all applied entries in encoded form. The content of the query is ignored. */
  @Override
  public byte[] answerQuery(byte[] query) {
    return lastDurablePoint().state();
  }

  @Override
  public synchronized void catchUp(RestorePoint restorePoint, QueryChannel sourceMachineChannel)
      throws IOException {
    if (restorePoint.position().compareTo(appliedPosition) <= 0) {
      return;
    }
    // The entries in the restore point must be a prefix of the entries that the other machine has
    // applied.
    byte[] all = sourceMachineChannel.sendQuery(new byte[] {1});
    byte[] prefix = Arrays.copyOf(all, restorePoint.state().length);
    if (!Arrays.equals(prefix, restorePoint.state())) {
      throw new IOException("the other machine's entries differ from those in the restore point");
    }
    restore(restorePoint);
    caughtUp = true;
  }

  synchronized boolean hasCaughtUp() {
    return caughtUp;
  }

  @Override
  public synchronized void onOrderingFailed(Throwable cause) {
    orderingFailure = cause;
  }

  @Override
  public synchronized void onOrderingRecovered() {
    orderingFailure = null;
  }

  synchronized List<byte[]> entries() {
    return List.copyOf(entries);
  }

  synchronized List<@Nullable Object> submissionHints() {
    return new ArrayList<>(submissionHints);
  }

  synchronized boolean wasRestored() {
    return restored;
  }

  synchronized @Nullable Throwable orderingFailure() {
    return orderingFailure;
  }
}
