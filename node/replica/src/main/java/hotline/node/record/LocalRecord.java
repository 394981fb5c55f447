package hotline.node.record;

import hotline.line.Admission;
import hotline.line.Entry;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.VerifiedSignature;
import hotline.line.base.UnsupportedRulesException;
import hotline.line.statistics.Report;
import hotline.node.cache.CacheFolder;
import hotline.node.facts.RecordFacts;
import hotline.node.facts.RecordedKeys;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.statement.Basis;
import hotline.record.statement.LineId;
import hotline.record.statement.Malformed;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.record.tiles.LogStore;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * This node's copy of the record and the outcomes, and the line state computed from them. One lock
 * guards all three. A single thread applies entries, and any number of threads may read.
 */
public final class LocalRecord implements Closeable {

  private final Path dataFolder;
  private final LineId line;
  private final InstantSource clock;
  private final ReceiveTimes receiveTimes;
  private final List<Consumer<ApplyResult.Recorded>> recordedListeners =
      new CopyOnWriteArrayList<>();
  private final CacheFolder cache;
  private final StateTrust stateTrust;

  /**
   * Guards the state and the open logs. The lock is fair, so that a burst of new entries cannot
   * delay readers.
   */
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);

  private ComputedState computedState;
  private volatile RecordFacts facts;

  /** The placeholder that receives a copy of the facts, if any. */
  private volatile @Nullable LocalRecord placeholder;

  private RecordReplayer replayer;
  private LogStore entries;
  private LogStore outcomes;

  /**
   * Whether an entry has been applied to the state but not yet appended to the logs. If a failure
   * leaves this flag set, no further entries are applied.
   */
  private boolean entryPartlyApplied;

  private final StallDetector stallDetector = new StallDetector();

  LocalRecord(
      Path dataFolder,
      LineId line,
      InstantSource clock,
      LogStore entries,
      LogStore outcomes,
      ReceiveTimes receiveTimes,
      CacheFolder cache) {
    this.dataFolder = dataFolder;
    this.line = line;
    this.clock = clock;
    this.computedState = new ComputedState(line);
    this.facts =
        RecordFacts.of(computedState.state(), _ -> Optional.empty(), entries::publishedSize);
    this.entries = entries;
    this.outcomes = outcomes;
    this.receiveTimes = receiveTimes;
    this.cache = cache;
    this.stateTrust = new StateTrust(cache);
    this.replayer = new RecordReplayer(dataFolder, cache, entries, outcomes, stateTrust);
  }

  /**
   * Opens the logs in {@code dataFolder} at their published checkpoints. The state is empty until
   * {@link #replayTo} is called.
   */
  public static LocalRecord open(
      Path dataFolder, LineId line, InstantSource clock, CacheFolder cache) throws IOException {
    ReceiveTimes receiveTimes = ReceiveTimes.open(dataFolder.resolve("received"));
    LogStore entries = null;
    try {
      entries = LogStore.open(dataFolder.resolve("record"));
      LogStore outcomes = LogStore.open(dataFolder.resolve("outcomes"));
      return new LocalRecord(dataFolder, line, clock, entries, outcomes, receiveTimes, cache);
    } catch (IOException | RuntimeException e) {
      receiveTimes.close();
      if (entries != null) {
        entries.close();
      }
      throw e;
    }
  }

  /** Calls {@code listener} after each entry that is applied from now on, in order. */
  public void addRecordedListener(Consumer<ApplyResult.Recorded> listener) {
    recordedListeners.add(listener);
  }

  /**
   * Replays the stored entries until the state covers the first {@code size} of them. An empty
   * state starts from the latest snapshot. Outcomes that are missing on disk are rewritten.
   *
   * @param checkSignatures false only for entries that the caller has signed itself
   * @throws IOException if the outcomes on disk differ from those computed from the entries
   */
  public void replayTo(long size, boolean checkSignatures) throws IOException {
    try (var _ = lockForWriting()) {
      try {
        if (computedState.size() == 0) {
          computedState = replayer.loadStartupSnapshot(size).orElse(computedState);
        }
        replayer.replayTo(computedState, size, checkSignatures);
      } finally {
        publishAllFacts();
      }
    }
  }

  /** Returns how many entries this node had at the given time, according to its own clock. */
  public long sizeAt(Instant at) throws IOException {
    return Math.min(receiveTimes.sizeAt(at), size());
  }

  public LineId line() {
    return line;
  }

  public RecordReplayer replayer() {
    return read(_ -> replayer);
  }

  public StateTrust trust() {
    return stateTrust;
  }

  /**
   * Checks {@code entry} and, if it is admitted, appends it and its outcome to the logs. If the
   * logs already have an entry at that index from before a crash, it is compared instead.
   *
   * @param previouslyChecked the result of the caller's check of these bytes, if any
   * @throws UncheckedIOException if the disk fails, and on later calls until {@link #rollBack}
   * @throws IllegalStateException if the logs have a different entry at that index
   */
  public ApplyResult apply(byte[] entry, @Nullable CheckedEntry previouslyChecked) {
    ApplyResult applied;
    try (var _ = lockForWriting()) {
      applied = admitAndRecord(entry, CheckedEntry.ifMatching(entry, previouslyChecked));
    } catch (UnsupportedRulesException e) {
      entryPartlyApplied = false;
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException("the record cannot be read or written", e);
    }
    if (applied instanceof ApplyResult.Recorded recorded) {
      recordedListeners.forEach(listener -> listener.accept(recorded));
      // Save outside the lock so that readers are not blocked. Only this thread changes the state.
      replayer.saveCacheIfDue(computedState);
    }
    return applied;
  }

  private interface HeldLock extends AutoCloseable {
    @Override
    void close();
  }

  /** Takes the write lock, and times the operation from the moment at which it asks for it. */
  private HeldLock lockForWriting() {
    StallDetector.Operation operation = stallDetector.begin();
    lock.writeLock().lock();
    return () -> {
      lock.writeLock().unlock();
      operation.close();
    };
  }

  /** Returns, without waiting, whether a change or a read from disk has taken several seconds. */
  public boolean isStalled() {
    return stallDetector.isStalled();
  }

  /** Makes a placeholder show this record's facts, from the next replay or entry on. */
  public void pushFactsTo(LocalRecord target) {
    placeholder = target;
  }

  private void publishAllFacts() {
    publish(RecordFacts.of(computedState.state(), this::receivedAt, entries::publishedSize));
  }

  private void publish(RecordFacts next) {
    facts = next;
    LocalRecord target = placeholder;
    if (target != null) {
      target.facts = next;
    }
  }

  private ApplyResult admitAndRecord(byte[] entry, Optional<CheckedEntry> checked)
      throws IOException {
    Optional<VerifiedSignature> verifiedSignature = checked.map(CheckedEntry::verified);
    return switch (checked.isPresent() ? checked.get().statement() : Statements.parse(entry)) {
      case Malformed malformed ->
          new ApplyResult.NotAdmitted(malformed.code(), malformed.sentence());
      case Statement statement -> {
        LineState state = computedState.state();
        OptionalLong existingIndex = findIndex(statement.id());
        yield switch (Admission.check(
            state, statement, existingIndex.isPresent(), verifiedSignature)) {
          case Admission.Duplicate _ -> new ApplyResult.Duplicate(existingIndex.orElse(-1));
          case Admission.Refuse(String code, Sentence sentence) ->
              new ApplyResult.NotAdmitted(code, sentence.toString());
          case Admission.Admit _ -> recordStatement(statement, entry, verifiedSignature);
        };
      }
    };
  }

  private ApplyResult recordStatement(
      Statement statement, byte[] entry, Optional<VerifiedSignature> verifiedSignature)
      throws IOException {
    if (entryPartlyApplied || stateTrust.isUnusable()) {
      throw new IOException("the record has not been recovered since an earlier failure");
    }
    long index = computedState.size();
    Entry next = replayer.buildEntry(statement, index, entry, verifiedSignature);
    entryPartlyApplied = true;
    Outcome outcome = computedState.apply(next, statement);
    try {
      appendOrCompare(entries, index, entry);
      appendOrCompare(outcomes, index, outcome.bytes());
      replayer.idIndex.add(statement.id(), index);
      entryPartlyApplied = false;
      receiveTimes.recordReceived(index, clock.instant());
    } finally {
      publish(facts.after(outcome, computedState.state(), receivedAt(index)));
    }
    return new ApplyResult.Recorded(index, statement, outcome);
  }

  /**
   * Returns the indexes of the entries from which a third party can learn every key: the first
   * entry and all entries about terms.
   */
  public List<Long> keyEntryIndexes() {
    return read(_ -> computedState.entryKinds().keyEntryIndexes());
  }

  /** Returns the indexes of the entries about breaches, incidents, cases and third parties. */
  public List<Long> caseEntryIndexes() {
    return read(_ -> computedState.entryKinds().caseEntryIndexes());
  }

  /**
   * The statistics that all parties compute from the record, and the number of entries that they
   * cover.
   */
  public record JointStatistics(long entries, Report report) {}

  /**
   * Returns the joint statistics of the whole record as of the signing time of its last entry, so
   * that all nodes with the same entries report the same figures.
   */
  public JointStatistics statistics() {
    return read(
        state -> new JointStatistics(state.appliedEntryCount(), computedState.statistics()));
  }

  private void appendOrCompare(LogStore log, long index, byte[] leaf) throws IOException {
    if (index < log.size()) {
      if (!Arrays.equals(log.entry(index), leaf)) {
        stateTrust.reportMismatch(
            "entry " + index + " gave a different result when it was replayed");
        throw new IllegalStateException(
            "entry " + index + " in the sequencer's log differs from the one in the tiles");
      }
      return;
    }
    long appendedIndex = log.append(leaf);
    if (appendedIndex != index) {
      throw new IllegalStateException("entry " + index + " was appended at index " + appendedIndex);
    }
  }

  /**
   * Applies {@code query} to the line state under the read lock. The query must be quick and must
   * not retain a reference to the state.
   */
  public <T> T read(Function<LineState, T> query) {
    lock.readLock().lock();
    try {
      return query.apply(computedState.state());
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns what alarms need to know about the record, without taking the lock. */
  public RecordFacts facts() {
    return facts;
  }

  /** Returns the parties, their terms and their keys, without taking the lock. */
  public RecordedKeys recordedKeys() {
    return facts.keys();
  }

  /**
   * Returns a statement's index in the record, or empty if it is not recorded. If the index on disk
   * cannot be read, only recently recorded statements are found.
   */
  public OptionalLong indexOf(StatementId id) {
    return read(state -> {
      try (var _ = stallDetector.begin()) {
        return findIndex(id);
      } catch (IOException e) {
        return state.findRecentEntryIndex(id);
      }
    });
  }

  private OptionalLong findIndex(StatementId id) throws IOException {
    return replayer.idIndex.find(id, computedState.size());
  }

  /** Returns the statement at the given index, or empty if there is none or it cannot be read. */
  public Optional<Statement> statement(long index) {
    lock.readLock().lock();
    try (var _ = stallDetector.begin()) {
      return index >= 0
              && index < Math.min(computedState.size(), entries.size())
              && Statements.parse(entries.entry(index)) instanceof Statement statement
          ? Optional.of(statement)
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns the number of applied entries. */
  public long size() {
    return read(LineState::appliedEntryCount);
  }

  /** Returns the basis for a statement signed now, which covers all applied entries. */
  public Basis basis() throws IOException {
    lock.readLock().lock();
    try {
      return new Basis(computedState.size(), entries.rootAt(computedState.size()));
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * The Merkle tree frontiers of the record and of the outcome log, taken when each had {@code
   * size} entries.
   */
  public record LogFrontiers(long size, Frontier entries, Frontier outcomes) {}

  /**
   * Returns the Merkle tree frontiers of the record and of the outcome log, or empty if either log
   * contains entries that have not been applied to the state yet.
   */
  public Optional<LogFrontiers> frontiers() {
    lock.readLock().lock();
    try {
      Frontier entriesFrontier = entries.frontier();
      return entriesFrontier.size() == computedState.size()
              && outcomes.frontier().size() == computedState.size()
          ? Optional.of(
              new LogFrontiers(computedState.size(), entriesFrontier, outcomes.frontier()))
          : Optional.empty();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns the log of statements. */
  public LogStore entries() {
    return read(_ -> entries);
  }

  /** Returns the log of outcomes. */
  public LogStore outcomes() {
    return read(_ -> outcomes);
  }

  /** Returns the Merkle root of the first {@code size} outcomes. */
  public Hash outcomesRoot(long size) throws IOException {
    LogStore log = outcomes();
    if (size > log.size()) {
      throw new IOException(
          "this node has applied only " + log.size() + " entries; try again later");
    }
    return log.rootAt(size);
  }

  /** Returns when this node received an entry, or empty if that time is unknown. */
  public Optional<Instant> receivedAt(long index) {
    try (var _ = stallDetector.begin()) {
      return receiveTimes.receiveTimeOf(index);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Writes to disk the buffered times at which this node received its entries. These times are
   * shown only to this party's users.
   */
  public void flushReceiveTimes() throws IOException {
    receiveTimes.flush();
  }

  /**
   * Returns whether an entry was partly applied, and must be rolled back before any other is
   * applied.
   */
  public boolean isEntryPartlyApplied() {
    return read(_ -> entryPartlyApplied);
  }

  /**
   * Discards all entries after the published checkpoint, and recomputes the state. This is needed
   * after a partial write or an invalid checkpoint.
   */
  public void rollBack() throws IOException {
    rollBack(entries().publishedSize());
  }

  /**
   * Reopens the logs at their published checkpoints, and recomputes the state from their first
   * {@code size} entries.
   */
  public void rollBack(long size) throws IOException {
    try (var _ = lockForWriting()) {
      try {
        entries.close();
        outcomes.close();
        entries = LogStore.open(dataFolder.resolve("record"));
        outcomes = LogStore.open(dataFolder.resolve("outcomes"));
        replayer = new RecordReplayer(dataFolder, cache, entries, outcomes, stateTrust);
        computedState = replayer.snapshotForRollback(size).orElseGet(() -> new ComputedState(line));
        receiveTimes.truncate(entries.size());
        replayer.replayTo(computedState, size, true);
        entryPartlyApplied = false;
      } finally {
        publishAllFacts();
      }
    }
  }

  @Override
  public void close() throws IOException {
    try (var _ = lockForWriting()) {
      receiveTimes.close();
      entries.close();
      outcomes.close();
    }
  }
}
