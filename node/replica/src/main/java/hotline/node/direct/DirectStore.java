package hotline.node.direct;

import hotline.api.view.UnrecordedState;
import hotline.node.base.Micros;
import hotline.node.direct.DirectStatement.FinalFailure;
import hotline.node.store.FramedFile;
import hotline.node.store.StatementFrames;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores the statements that were sent or received directly between nodes, until they appear in the
 * record.
 *
 * <p>A change is visible immediately and becomes durable after {@link #sync}, so statements are
 * still shown when the disk fails. Each party has a quota for each kind of statement. A flood of
 * questions therefore cannot displace a suspension or another party's statements.
 *
 * <p>This class is thread-safe.
 */
public final class DirectStore implements Closeable {
  /** The maximum number of statements of one kind that are stored for one party. */
  static final int MAX_STATEMENTS_PER_PARTY_AND_KIND = 256;

  /**
   * The type byte of a file frame that adds a statement. It is followed by the time in µs and by
   * the statement.
   */
  private static final byte FRAME_TYPE_ADDED = 1;

  /**
   * The type byte of a file frame that records that a statement will never take effect. It is
   * followed by the statement's ID, the time in µs, and the final state and reason code, separated
   * by a space.
   */
  private static final byte FRAME_TYPE_FINAL_FAILURE = 2;

  /**
   * The type byte of a file frame that removes a statement. It is followed by the statement's ID.
   */
  private static final byte FRAME_TYPE_REMOVED = 3;

  private final FramedFile file;
  private final @Nullable String openFailure;

  /**
   * The lock that is held while writing to the file. It is separate from this object's lock, so
   * that readers do not wait for the disk.
   */
  private final Object writeLock = new Object();

  /**
   * The stored statements in order of arrival. Guarded by this object's lock, as is {@link
   * #unsyncedIds}.
   */
  private final Map<StatementId, DirectStatement> statements = new LinkedHashMap<>();

  /**
   * The IDs of the statements that have been added, changed or removed since the last write to
   * disk.
   */
  private final Set<StatementId> unsyncedIds = new LinkedHashSet<>();

  private DirectStore(FramedFile file, @Nullable String openFailure) {
    this.file = file;
    this.openFailure = openFailure;
  }

  /**
   * Opens or creates the file. An unreadable file is left untouched, and the store then works in
   * memory only; see {@link #openFailure}.
   */
  public static DirectStore open(Path path) throws IOException {
    FramedFile.OpenedFile opened;
    try {
      opened = FramedFile.open(path);
    } catch (IOException e) {
      return new DirectStore(FramedFile.unavailable(path), String.valueOf(e.getMessage()));
    }
    DirectStore store = new DirectStore(opened.file(), null);
    if (!opened.contents().stream().allMatch(frame -> store.replayFrame(ByteBuffer.wrap(frame)))) {
      store.close();
      return new DirectStore(
          FramedFile.unavailable(path),
          path + " contains data that this version does not recognise");
    }
    if (opened.contents().size() > store.encodeFrames().size()) {
      opened.file().rewrite(store, store::encodeFrames);
    }
    return store;
  }

  /** Returns an empty store that touches no disk, for a node that cannot use its record. */
  public static DirectStore withoutFile(Path path) throws IOException {
    return new DirectStore(FramedFile.unavailable(path), null);
  }

  /**
   * Returns the reason why the store's file could not be opened, or empty if it was opened
   * successfully.
   */
  Optional<String> openFailure() {
    return Optional.ofNullable(openFailure);
  }

  private synchronized boolean replayFrame(ByteBuffer frame) {
    try {
      return switch (frame.get()) {
        case FRAME_TYPE_ADDED -> {
          Instant at = Micros.toInstant(frame.getLong());
          Optional<DirectStatement> added =
              StatementFrames.parseStatement(frame).flatMap(each -> DirectStatement.of(each, at));
          added.ifPresent(each -> statements.putIfAbsent(each.id(), each));
          yield added.isPresent();
        }
        case FRAME_TYPE_FINAL_FAILURE -> {
          StatementId id = StatementId.of(StatementFrames.readBytes(frame, StatementId.BYTES));
          Instant at = Micros.toInstant(frame.getLong());
          String[] reasonParts = StandardCharsets.UTF_8.decode(frame).toString().split(" ", 2);
          FinalFailure finalFailure =
              new FinalFailure(
                  UnrecordedState.valueOf(reasonParts[0]), reasonParts[reasonParts.length - 1], at);
          statements.computeIfPresent(id, (_, each) -> each.withFinalFailure(finalFailure));
          yield true;
        }
        case FRAME_TYPE_REMOVED -> {
          statements.remove(StatementId.of(StatementFrames.readBytes(frame, StatementId.BYTES)));
          yield true;
        }
        default -> false;
      };
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      return false;
    }
  }

  private synchronized List<byte[]> encodeFrames() {
    return statements.keySet().stream().flatMap(id -> encodeFrames(id).stream()).toList();
  }

  private synchronized List<byte[]> encodeFrames(StatementId id) {
    DirectStatement each = statements.get(id);
    if (each == null) {
      return List.of(StatementFrames.encode(FRAME_TYPE_REMOVED, id.bytes()));
    }
    byte[] added =
        StatementFrames.encode(FRAME_TYPE_ADDED, encodeTime(each.at()), each.statement().bytes());
    FinalFailure finalFailure = each.ending();
    if (finalFailure == null) {
      return List.of(added);
    }
    byte[] reasonBytes =
        (finalFailure.state() + " " + finalFailure.code()).getBytes(StandardCharsets.UTF_8);
    return List.of(
        added,
        StatementFrames.encode(
            FRAME_TYPE_FINAL_FAILURE, id.bytes(), encodeTime(finalFailure.at()), reasonBytes));
  }

  private static byte[] encodeTime(Instant at) {
    return ByteBuffer.allocate(Long.BYTES).putLong(Micros.fromInstant(at)).array();
  }

  /**
   * Adds a statement unless it is already stored.
   *
   * @param evictable tests whether an older statement may be dropped to make room; it is called
   *     without this store's lock
   * @return false if the quota of its party and kind is used up
   */
  boolean add(DirectStatement newStatement, Predicate<DirectStatement> evictable) {
    if (addWithinQuota(newStatement)) {
      return true;
    }
    statementsSharingQuota(newStatement).stream()
        .filter(evictable)
        .findFirst()
        .ifPresent(old -> remove(old.id()));
    return addWithinQuota(newStatement);
  }

  private synchronized boolean addWithinQuota(DirectStatement newStatement) {
    if (!statements.containsKey(newStatement.id())
        && statementsSharingQuota(newStatement).size() < MAX_STATEMENTS_PER_PARTY_AND_KIND) {
      statements.put(newStatement.id(), newStatement);
      unsyncedIds.add(newStatement.id());
    }
    return statements.containsKey(newStatement.id());
  }

  private synchronized List<DirectStatement> statementsSharingQuota(DirectStatement statement) {
    return statements.values().stream()
        .filter(each ->
            each.party().equals(statement.party()) && each.body().kind() == statement.body().kind())
        .toList();
  }

  /** Records why a statement will never take effect. Only the first reason is retained. */
  synchronized void recordFinalFailure(StatementId id, FinalFailure finalFailure) {
    DirectStatement each = statements.get(id);
    if (each != null && each.ending() == null) {
      statements.put(id, each.withFinalFailure(finalFailure));
      unsyncedIds.add(id);
    }
  }

  synchronized void remove(StatementId id) {
    if (statements.remove(id) != null && openFailure == null) {
      unsyncedIds.add(id);
    } else {
      unsyncedIds.remove(id);
    }
  }

  /**
   * Returns once all earlier changes are durable.
   *
   * @throws IOException if the disk fails; the next call writes these changes again
   */
  void sync() throws IOException {
    synchronized (writeLock) {
      Set<StatementId> written;
      List<byte[]> frames = new ArrayList<>();
      synchronized (this) {
        written = new LinkedHashSet<>(unsyncedIds);
        unsyncedIds.clear();
        written.forEach(id -> frames.addAll(encodeFrames(id)));
      }
      try {
        FramedFile.WriteTicket last = null;
        for (byte[] frame : frames) {
          last = file.enqueue(frame);
        }
        if (last != null) {
          file.awaitDurable(last);
        }
      } catch (IOException e) {
        synchronized (this) {
          unsyncedIds.addAll(written);
        }
        throw e;
      }
      if (file.needsRewrite()) {
        file.rewrite(this, this::encodeFrames);
      }
    }
  }

  public synchronized Optional<DirectStatement> get(StatementId id) {
    return Optional.ofNullable(statements.get(id));
  }

  /** Returns the statements of all parties, including this one, in the order of their arrival. */
  public synchronized List<DirectStatement> allStatements() {
    return List.copyOf(statements.values());
  }

  synchronized boolean isEmpty() {
    return statements.isEmpty();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
