package hotline.node.record;

import hotline.line.LineState;
import hotline.line.Outcome;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * The line as this node knew it at any instant: which entries had come by then, by its own clock,
 * and their state, computed from the snapshot before them. Thread-safe, one look at a time.
 *
 * <p>Of the past it is not known since when a party was heard of, nor, after a restart, when a
 * receipt came.
 */
public final class PastStates {
  /** States that are kept, so that two readers at two instants do not begin anew by turns. */
  private static final int CURSORS_MAX = 2;

  /** A state, valid until a rollback replaces the fold. */
  private record Cursor(RecordFold fold, ComputedState state) {}

  private final LocalRecord record;

  /** The one used last stands last. Guarded by this; dropped when memory is short. */
  private SoftReference<List<Cursor>> kept = new SoftReference<>(null);

  public PastStates(LocalRecord record) {
    this.record = record;
  }

  /** How many entries this node had by then. */
  public long sizeAt(Instant at) throws IOException {
    return record.sizeAt(at);
  }

  /**
   * Looks at the state after the first {@code size} entries; {@code look} must not keep it.
   *
   * @throws IOException if the record cannot be read
   */
  public synchronized <T> T read(long size, Function<LineState, T> look) throws IOException {
    return look.apply(at(size).state());
  }

  /**
   * The joint statistics over the first {@code size} entries, as of the signed time of the last of
   * them.
   *
   * @throws IOException if the record cannot be read
   */
  public synchronized LocalRecord.Counted statistics(long size) throws IOException {
    return new LocalRecord.Counted(size, at(size).statistics());
  }

  private ComputedState at(long size) throws IOException {
    RecordFold fold = record.folding();
    if (size > fold.size()) {
      throw new IOException("the record has only " + fold.size() + " entries");
    }
    List<Cursor> cursors = Objects.requireNonNullElseGet(kept.get(), ArrayList::new);
    kept = new SoftReference<>(cursors);
    cursors.removeIf(each -> !each.fold().equals(fold));
    ComputedState nearest =
        cursors.stream()
            .map(Cursor::state)
            .filter(each -> each.size() <= size)
            .max(Comparator.comparingLong(ComputedState::size))
            .orElseGet(() -> new ComputedState(record.line()));
    ComputedState state = fold.snapshot(nearest.size(), size).orElse(nearest);
    Cursor cursor = new Cursor(fold, state);
    // Out of the list while it changes: a state that fails on the way is not kept.
    if (!cursors.remove(cursor) && cursors.size() == CURSORS_MAX) {
      cursors.removeFirst();
    }
    while (state.size() < size) {
      Outcome _ = fold.next(state, false);
    }
    cursors.add(cursor);
    return state;
  }
}
