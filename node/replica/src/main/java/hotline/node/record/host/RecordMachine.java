package hotline.node.record.host;

import hotline.node.base.ChangeCounter;
import hotline.node.order.OrderedMachine;
import hotline.node.record.ApplyResult;
import hotline.node.record.CheckedEntry;
import hotline.node.record.LocalRecord;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import hotline.record.tiles.LogDamage;
import hotline.record.tiles.VerifiedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/*
 * A snapshot holds the frontiers of the two logs, each preceded by its length. A result is either
 * the byte 0, the index and, if the statement was newly recorded, its leaf hash; or the byte 1, the
 * code, a newline and the message.
 */
/** Applies the sequencer's ordered statements to the record. */
public final class RecordMachine implements OrderedMachine {
  private static final byte RESULT_TAG_PLACED = 0;
  private static final byte RESULT_TAG_REFUSED = 1;
  private static final byte[] EMPTY_LEAF_HASH = {};

  private static final int ENTRIES_PER_READ = 256;

  private final Path dataFolder;
  private final LocalRecord record;
  private final Consumer<Throwable> onFailure;
  private final Runnable onRecovery;
  private volatile QueryHandler queryHandler = _ -> Optional.empty();
  private volatile PostRestoreStep postRestoreStep = () -> {};

  /** The position in the sequencer's log of the last statement that was applied to the record. */
  private volatile Position appliedPosition = Position.NONE;

  private final AtomicReference<RestorePoint> durableRestorePoint =
      new AtomicReference<>(new RestorePoint(Position.NONE, new byte[0]));

  private final ChangeCounter publicationCounter = new ChangeCounter();

  /**
   * Whether a failed {@link #catchUp} has left entries in the record that lie beyond {@link
   * #appliedPosition}. Replaying the sequencer's log on that state could admit a statement that the
   * other machines have refused. Guarded by this object's lock.
   */
  private boolean catchUpInterrupted;

  /**
   * Creates a state machine for {@code record}, whose logs are in {@code dataFolder}.
   *
   * @param onFailure receives the cause when ordering stops
   * @param onRecovery is run when ordering resumes
   */
  public RecordMachine(
      Path dataFolder, LocalRecord record, Consumer<Throwable> onFailure, Runnable onRecovery) {
    this.dataFolder = dataFolder;
    this.record = record;
    this.onFailure = onFailure;
    this.onRecovery = onRecovery;
  }

  /** Answers queries from the host's other machines, except queries for the tiles of a log. */
  interface QueryHandler {
    /** Returns the answer to a query, or empty if there is none. */
    Optional<byte[]> answerQuery(String query);
  }

  /** Sets the handler for queries that are not about tiles. */
  void setQueryHandler(QueryHandler handler) {
    queryHandler = handler;
  }

  /** A step that runs after the state is restored and before the sequencer continues. */
  interface PostRestoreStep {
    void run() throws IOException;
  }

  void setPostRestoreStep(PostRestoreStep step) {
    postRestoreStep = step;
  }

  /**
   * The result of submitting a statement to the sequencer: either its index in the record or the
   * reason for its refusal.
   */
  public sealed interface Placement {
    /**
     * The statement is in the record at this index.
     *
     * @param leaf the leaf hash at that index; empty for a duplicate, whose signature may differ
     *     from the recorded one
     */
    record Placed(long index, Optional<Hash> leaf) implements Placement {}

    /** The statement was not recorded, and its sequence number remains unused. */
    record NotPlaced(String code, String sentence) implements Placement {}
  }

  @Override
  public synchronized byte[] apply(Position position, byte[] entry, @Nullable Object hint) {
    requireNoInterruptedCatchUp();
    ApplyResult result = record.apply(entry, hint instanceof CheckedEntry checked ? checked : null);
    appliedPosition = position;
    return switch (result) {
      case ApplyResult.Recorded recorded ->
          encodePlacedResult(recorded.index(), Merkle.leaf(entry).bytes());
      case ApplyResult.Duplicate duplicate ->
          encodePlacedResult(duplicate.index(), EMPTY_LEAF_HASH);
      case ApplyResult.NotAdmitted(String code, String message) -> {
        byte[] text = (code + "\n" + message).getBytes(StandardCharsets.UTF_8);
        yield ByteBuffer.allocate(1 + text.length).put(RESULT_TAG_REFUSED).put(text).array();
      }
    };
  }

  private void requireNoInterruptedCatchUp() {
    if (catchUpInterrupted) {
      throw new IllegalStateException("an interrupted catch-up has not been rolled back");
    }
  }

  private static byte[] encodePlacedResult(long index, byte[] leaf) {
    return ByteBuffer.allocate(1 + Long.BYTES + leaf.length)
        .put(RESULT_TAG_PLACED)
        .putLong(index)
        .put(leaf)
        .array();
  }

  /** Decodes a result that {@link #apply} returned. */
  static Placement decodeResult(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (in.get() == RESULT_TAG_PLACED) {
      long index = in.getLong();
      byte[] leaf = new byte[in.remaining()];
      in.get(leaf);
      return new Placement.Placed(
          index, leaf.length == Hash.LENGTH ? Optional.of(Hash.of(leaf)) : Optional.empty());
    }
    String text = StandardCharsets.UTF_8.decode(in).toString();
    int end = text.indexOf('\n');
    return new Placement.NotPlaced(text.substring(0, end), text.substring(end + 1));
  }

  @Override
  public Position lastAppliedPosition() {
    return appliedPosition;
  }

  @Override
  public RestorePoint lastDurablePoint() {
    return Optional.ofNullable(durableRestorePoint.get()).orElseThrow();
  }

  @Override
  public boolean awaitDurable(long index, Duration timeout) throws IOException {
    return publicationCounter.awaitUntil(
        () -> {
          // Duplicates and refused statements advance the position without adding entries, so no
          // checkpoint follows them. Such a position is durable if all entries are published.
          pendingPublication()
              .filter(pending -> pending.edge().size() <= record.outcomes().publishedSize())
              .ifPresent(pending -> advanceDurablePoint(pending.mark()));
          return lastDurablePoint().position().index() >= index;
        },
        timeout);
  }

  private void advanceDurablePoint(RestorePoint point) {
    durableRestorePoint.updateAndGet(
        current -> current.position().compareTo(point.position()) > 0 ? current : point);
  }

  /**
   * Returns the current frontiers of both logs, for which checkpoints can be published. The result
   * is empty while entries from before a restart are still being replayed, while a state loaded
   * from a snapshot is unconfirmed, and after an interrupted catch-up.
   */
  synchronized Optional<PendingPublication> pendingPublication() {
    Position position = appliedPosition;
    return record
        .frontiers()
        .filter(_ -> !catchUpInterrupted && record.trust().isVerifiedOrConfirmedByPeer())
        .map(frontiers ->
            new PendingPublication(
                frontiers,
                new RestorePoint(
                    position, encodeSnapshot(frontiers.entries(), frontiers.outcomes()))));
  }

  /**
   * The log frontiers for which checkpoints are about to be published, and the sequencer's restore
   * point that becomes durable when they are.
   */
  record PendingPublication(LocalRecord.LogFrontiers edge, RestorePoint mark) {}

  /** Records that both logs are published up to the given frontiers. */
  void onPublished(PendingPublication pending) {
    advanceDurablePoint(pending.mark());
    publicationCounter.increment();
  }

  /** Encodes the sequencer's snapshot for logs with the given frontiers. */
  public static byte[] encodeSnapshot(Frontier entriesFrontier, Frontier outcomesFrontier) {
    byte[] entries = entriesFrontier.bytes();
    byte[] outcomes = outcomesFrontier.bytes();
    return ByteBuffer.allocate(2 * Integer.BYTES + entries.length + outcomes.length)
        .putInt(entries.length)
        .put(entries)
        .putInt(outcomes.length)
        .put(outcomes)
        .array();
  }

  @Override
  public synchronized void restore(RestorePoint restorePoint) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(restorePoint.state());
    Frontier entries = readFrontier(in);
    Frontier outcomes = readFrontier(in);
    long size = entries.size();
    if (record.entries().publishedSize() < size || record.outcomes().publishedSize() < size) {
      throw new IOException(
          "The sequencer's log was purged up to entry "
              + size
              + ", but the record has only "
              + record.entries().publishedSize()
              + " entries and "
              + record.outcomes().publishedSize()
              + " outcomes. Restore record/, outcomes/ and order/ from the same backup.");
    }
    if (!record.entries().rootAt(size).equals(entries.root())
        || !record.outcomes().rootAt(size).equals(outcomes.root())) {
      throw new IOException(
          "The record differs from the one that the sequencer wrote, before entry "
              + size
              + ". Restore record/, outcomes/ and order/ from the same backup.");
    }
    record.replayTo(size, true);
    postRestoreStep.run();
    appliedPosition = restorePoint.position();
    durableRestorePoint.set(restorePoint);
  }

  @Override
  public byte[] answerQuery(byte[] query) throws IOException {
    String path = GroupTiles.decodeQuery(query);
    Optional<byte[]> tile = GroupTiles.readTile(dataFolder, path);
    return GroupTiles.encodeReply(tile.isPresent() ? tile : queryHandler.answerQuery(path));
  }

  @Override
  public synchronized void catchUp(RestorePoint restorePoint, QueryChannel otherMachine)
      throws IOException {
    requireNoInterruptedCatchUp();
    if (restorePoint.position().compareTo(appliedPosition) <= 0) {
      return;
    }
    long sizeBefore = record.size();
    try {
      fetchMissingEntries(restorePoint, otherMachine);
    } catch (IOException | RuntimeException e) {
      if (record.size() == sizeBefore && !record.isEntryPartlyApplied()) {
        throw e;
      }
      catchUpInterrupted = true;
      throw new IllegalStateException("catching up with the leader was interrupted", e);
    }
    appliedPosition = restorePoint.position();
  }

  private void fetchMissingEntries(RestorePoint restorePoint, QueryChannel otherMachine)
      throws IOException {
    ByteBuffer in = ByteBuffer.wrap(restorePoint.state());
    Frontier entries = readFrontier(in);
    Frontier outcomes = readFrontier(in);
    long size = entries.size();
    Checkpoint leaderCheckpoint = new Checkpoint(GroupTiles.RECORD_LOG_NAME, size, entries.root());
    try {
      VerifiedLog log =
          VerifiedLog.open(
              GroupTiles.remoteTileSource(otherMachine, GroupTiles.RECORD_LOG_NAME),
              leaderCheckpoint);
      while (record.size() < size) {
        int count = (int) Math.min(ENTRIES_PER_READ, size - record.size());
        for (byte[] entry : log.entries(record.size(), count)) {
          if (!(record.apply(entry, null) instanceof ApplyResult.Recorded)) {
            throw new IOException(
                "entry " + record.size() + " is not admissible under this machine's rules");
          }
        }
        // A log holds only a limited number of unsynced entries, and the publisher, which normally
        // syncs them, has to wait until the catch-up ends.
        long _ = record.entries().sync();
        long _ = record.outcomes().sync();
      }
    } catch (LogDamage e) {
      throw new IOException("the leader's tiles do not match its snapshot", e);
    } catch (UncheckedIOException e) {
      throw new IOException("cannot update this machine's record: " + e.getMessage(), e);
    }
    if (!record.entries().rootAt(size).equals(entries.root())
        || !record.outcomes().rootAt(size).equals(outcomes.root())) {
      throw new IOException("this machine's record or rules differ from the leader's");
    }
  }

  private static Frontier readFrontier(ByteBuffer in) throws IOException {
    int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new IOException("The sequencer's snapshot is damaged. Restore order/ from a backup.");
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Frontier.parse(bytes)
        .orElseThrow(() ->
            new IOException("The sequencer's snapshot is damaged. Restore order/ from a backup."));
  }

  @Override
  public synchronized void rollBackPartialEntry() throws IOException {
    if (!record.isEntryPartlyApplied() && !catchUpInterrupted) {
      return;
    }
    RestorePoint restorePoint = lastDurablePoint();
    record.rollBack(
        restorePoint.state().length == 0
            ? 0
            : readFrontier(ByteBuffer.wrap(restorePoint.state())).size());
    appliedPosition = restorePoint.position();
    catchUpInterrupted = false;
  }

  @Override
  public void onOrderingFailed(Throwable cause) {
    onFailure.accept(cause);
  }

  @Override
  public void onOrderingRecovered() {
    onRecovery.run();
  }
}
