package hotline.node.ledger;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.LiftText;
import hotline.node.base.CheckLimits;
import hotline.node.store.NodeDatabase;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores every message and its replies on disk. The line's state and the urgent lane hold only a
 * limited number of messages in memory, and this ledger ensures that an open message is not lost
 * when they drop it. It also works while the record is unavailable.
 *
 * <p>One background loop writes the tables and publishes a {@link Summary}. The console's lists
 * combine that summary with the messages in memory, so a new alarm never waits for this database.
 *
 * <p>This class is thread-safe.
 */
public final class MessageLedger implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(MessageLedger.class);

  /**
   * The maximum total size of the urgent statements that are waiting to be written to the ledger.
   * Further statements are not queued, and are added later when they are read from the record.
   */
  private static final long PENDING_BYTES_MAX = 8 << 20;

  /** How long the writer may go without finishing an update before the summary is outdated. */
  private static final long UPDATE_INTERVAL_MAX_NS = Duration.ofSeconds(4).toNanos();

  /**
   * What the ledger held when it was last updated.
   *
   * @param groups the open messages
   * @param samples the sample messages of all groups, by id
   * @param reviewed the messages that the urgent lane also holds, open or not. The lane alone
   *     cannot judge them, because it may have evicted their replies and liftings
   * @param liftTimesUs when each of those was lifted, and each STOP whose lifting is not recorded
   * @param size the number of record entries that the summary reflects
   * @param current false while the ledger cannot be updated
   */
  public record Summary(
      List<OpenGroup> groups,
      Map<StatementId, LedgerMessage> samples,
      Map<StatementId, LedgerMessage> reviewed,
      Map<StatementId, Long> liftTimesUs,
      long size,
      boolean current) {
    public static final Summary EMPTY =
        new Summary(List.of(), Map.of(), Map.of(), Map.of(), 0, false);

    public boolean hasFlood() {
      return groups.stream().anyMatch(OpenGroup::isFlood);
    }

    public Optional<LedgerMessage> find(StatementId id) {
      return Optional.ofNullable(samples.getOrDefault(id, reviewed.get(id)));
    }
  }

  private final Path file;
  private final NodeDatabase.Opener opener;
  private final LongSupplier nanoTime;
  private final CheckLimits limits;

  /**
   * The urgent statements that are queued for writing and are not yet included in the summary of
   * open messages. Guarded by this object's lock.
   */
  private final Map<StatementId, Statement> pendingStatements = new LinkedHashMap<>();

  private long pendingBytes;
  private volatile @Nullable LedgerTables tables;
  private volatile Summary summary = Summary.EMPTY;
  private volatile Runnable backlogListener = () -> {};

  private volatile boolean hasBeenOpened;
  private volatile long updatedNs;

  public MessageLedger(
      Path file, NodeDatabase.Opener opener, LongSupplier nanoTime, CheckLimits limits) {
    this.limits = limits;
    this.nanoTime = nanoTime;
    this.file = file;
    this.opener = opener;
  }

  /** Sets the action that wakes the background loop that writes the tables. */
  public void setBacklogListener(Runnable wakeWriterLoop) {
    backlogListener = wakeWriterLoop;
  }

  /**
   * Queues an urgent statement to be written to the ledger, if it is a message or a reply. This
   * method never waits for the disk.
   */
  public void enqueueUrgent(Statement statement) {
    if (!(UrgentLane.decodeUrgentBody(statement).orElse(null) instanceof MessageBody)) {
      return;
    }
    boolean hasLargeBacklog;
    synchronized (this) {
      if (pendingBytes < PENDING_BYTES_MAX
          && pendingStatements.put(statement.id(), statement) == null) {
        pendingBytes += statement.bytes().length;
      }
      hasLargeBacklog = pendingStatements.size() > 4 * OpenGroup.MAX_INDIVIDUALLY_LISTED_MESSAGES;
    }
    // A late STOP sounds only once the ledger has had a moment to recognise a replay.
    boolean isStop =
        Kind.ofCode(statement.header().kind())
            .filter(LiftText::staysInEffectUntilLifted)
            .isPresent();
    if (summary.current() && (isStop || hasLargeBacklog || summary.hasFlood())) {
      backlogListener.run();
    }
  }

  public synchronized List<Statement> pendingStatements() {
    return List.copyOf(pendingStatements.values());
  }

  public synchronized Set<StatementId> pendingStatementIds() {
    return Set.copyOf(pendingStatements.keySet());
  }

  /**
   * Removes statements from the write queue. Call this method once they have been written and the
   * published summary includes them.
   */
  public synchronized void markWritten(List<Statement> statements) {
    for (Statement each : statements) {
      if (pendingStatements.remove(each.id()) != null) {
        pendingBytes -= each.bytes().length;
      }
    }
  }

  /**
   * Returns the tables, opening them if necessary. Only the background loop that writes the tables
   * may call this method.
   */
  public LedgerTables openTables() throws IOException {
    LedgerTables open = tables;
    if (open == null) {
      // Empty tables must not displace open messages that are listed, because the record from which
      // they are rebuilt may be closed.
      open =
          hasBeenOpened
              ? new LedgerTables(file, opener)
              : LedgerTables.openOrSetAside(file, opener);
      hasBeenOpened = true;
      tables = open;
    }
    return open;
  }

  /**
   * Reads a new summary from the tables and publishes it. Only the background loop that writes the
   * tables may call this method.
   *
   * @param changedIds the messages that have been added or reviewed since the last summary
   * @param isInLane tests whether the urgent lane holds a message
   */
  public void publishSummary(Set<StatementId> changedIds, Predicate<StatementId> isInLane)
      throws IOException {
    LedgerTables open = openTables();
    List<OpenGroup> groups =
        open.readOpenGroups(
            key -> OpenGroup.isOfKeepOuts(key) ? limits.keepOuts() : limits.messages());
    Map<StatementId, LedgerMessage> samples = new HashMap<>();
    groups.forEach(group -> group.samples().forEach(m -> samples.put(m.statement().id(), m)));
    Map<StatementId, LedgerMessage> reviewed = new HashMap<>(summary.reviewed());
    reviewed.keySet().removeIf(isInLane.negate());
    for (StatementId id : changedIds) {
      if (isInLane.test(id)) {
        open.findReviewed(id).ifPresent(message -> reviewed.put(id, message));
      }
    }
    Map<StatementId, Long> liftTimesUs = new HashMap<>();
    reviewed.forEach((id, message) -> liftTimesUs.compute(id, (_, _) -> message.liftedUs()));
    open.readUnrecordedLiftTimesUs()
        .forEach(each -> liftTimesUs.put(each.getKey(), each.getValue()));
    summary = new Summary(groups, samples, reviewed, liftTimesUs, open.readPosition().size(), true);
    markUpdated();
  }

  /** Notes that the writer has finished an update, even if it found nothing to do. */
  public void markUpdated() {
    updatedNs = nanoTime.getAsLong();
  }

  /** Returns whether the summary follows the messages, which it cannot while the disk hangs. */
  public boolean isUpToDate() {
    return summary.current() && nanoTime.getAsLong() - updatedNs <= UPDATE_INTERVAL_MAX_NS;
  }

  /**
   * Handles a database failure. Marks the summary of open messages as outdated, and closes the
   * tables so that the next update reopens them.
   */
  public void markFailed() {
    Summary last = summary;
    summary =
        new Summary(
            last.groups(), last.samples(), last.reviewed(), last.liftTimesUs(), last.size(), false);
    try {
      close();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the message ledger was not closed cleanly");
    }
  }

  public Summary summary() {
    return summary;
  }

  /**
   * Reads a message from disk. Returns empty if the message is unknown or the ledger cannot be
   * read.
   */
  public Optional<LedgerMessage> find(StatementId id) {
    try {
      return tables == null ? Optional.empty() : requireOpenTables().find(id);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the message ledger cannot be read");
      return Optional.empty();
    }
  }

  /** Reads one page of the messages in an {@link OpenGroup}, in order of arrival. */
  public List<LedgerMessage> readGroupMessages(String groupKey, long offset, int limit)
      throws IOException {
    return requireOpenTables().readGroupMembers(groupKey, Long.MAX_VALUE, offset, limit);
  }

  /**
   * Reads the ids of up to {@code limit} messages in an {@link OpenGroup}. Messages that joined the
   * group after the sequence number {@code lastJoinSequence} are omitted; see {@link
   * OpenGroup#through}.
   */
  public List<StatementId> readGroupMessageIds(String groupKey, long lastJoinSequence, int limit)
      throws IOException {
    return requireOpenTables().readGroupMemberIds(groupKey, lastJoinSequence, limit);
  }

  private LedgerTables requireOpenTables() throws IOException {
    LedgerTables open = tables;
    if (open == null) {
      throw new IOException(file + " is not open");
    }
    return open;
  }

  @Override
  public void close() throws IOException {
    LedgerTables open = tables;
    tables = null;
    if (open != null) {
      open.close();
    }
  }
}
