package hotline.node.urgent;

import hotline.api.alarm.WarningKind;
import hotline.line.body.MessageBody;
import hotline.node.base.DiskThread;
import hotline.node.base.Micros;
import hotline.node.base.Warnings;
import hotline.node.store.FramedFile;
import hotline.node.store.StatementFrames;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Each frame is a type byte, followed by data that depends on the type. A frame for an own
 * statement holds the statement. A frame for a received statement holds the arrival time
 * (microseconds, 8 bytes), one byte that is 1 if it arrived too late to raise an alarm, one byte
 * that is 1 if it came through the record, and the statement. A "reached" frame holds the
 * statement's ID and the name of the party that has it. A "settled" frame holds the statement's ID.
 */
/**
 * Persists the urgent statements that this node has sent and received. This class is thread-safe.
 *
 * <p>A write failure never prevents a warning from being delivered. The statement stays in memory,
 * is reported as not durable, and is written as soon as the disk recovers.
 */
final class UrgentStore implements Closeable {
  /**
   * How long urgent statements are stored in this file. Older statements are dropped at the next
   * start, because the record contains them.
   */
  static final Duration RETENTION_PERIOD = Duration.ofDays(30);

  private static final Logger LOG = LoggerFactory.getLogger(UrgentStore.class);

  private static final byte FRAME_TYPE_OWN_STATEMENT = 1;
  private static final byte FRAME_TYPE_RECEIVED_STATEMENT = 2;
  private static final byte FRAME_TYPE_DELIVERED_TO_PARTY = 3;
  private static final byte FRAME_TYPE_RECORDED_OR_ABANDONED = 4;

  private final FramedFile file;
  private final DiskThread writer;

  /** The frames not yet known to be durable. Guarded by this, as are the maps below. */
  private final Map<StatementId, PendingWrite> pendingWrites = new LinkedHashMap<>();

  private final Map<StatementId, OwnStatement> ownStatements = new LinkedHashMap<>();

  private final Map<StatementId, ReceivedStatement> receivedById = new LinkedHashMap<>();

  private final UrgentMemoryBudget memoryBudget = new UrgentMemoryBudget();

  /**
   * The urgent messages that still need attention. A message is removed when its statement is
   * evicted from memory.
   */
  final OpenAlarms openAlarms = new OpenAlarms();

  final ReplyIndex replyIndex = new ReplyIndex();

  /**
   * A statement received from another party.
   *
   * @param late whether it arrived too late to raise an alarm
   * @param byRecord whether it first arrived through the record
   */
  record ReceivedStatement(Statement statement, Instant at, boolean late, boolean byRecord) {
    /**
     * Returns this statement together with its decoded body, or empty if the body cannot be
     * decoded.
     */
    Optional<UrgentLane.ArrivedStatement> toArrivedStatement() {
      return UrgentLane.decodeUrgentBody(statement)
          .map(body -> new UrgentLane.ArrivedStatement(statement, body, at, late, byRecord));
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  private record PendingWrite(byte[] frame, FramedFile.@Nullable WriteTicket ticket) {}

  private UrgentStore(FramedFile file, DiskThread writer) {
    this.file = file;
    this.writer = writer;
  }

  /**
   * Opens or creates the file. If it is unusable, raises a warning and returns a memory-only store.
   */
  static UrgentStore open(Path path, Instant now, Warnings warnings, DiskThread writer)
      throws IOException {
    try {
      return open(path, now, writer);
    } catch (IOException e) {
      warnings.raise(
          WarningKind.URGENT_FILE_UNREADABLE, Sentence.of("warning.urgent-file", e.getMessage()));
      return new UrgentStore(FramedFile.unavailable(path), writer);
    }
  }

  private static UrgentStore open(Path path, Instant now, DiskThread writer) throws IOException {
    FramedFile.OpenedFile opened = FramedFile.open(path);
    UrgentStore store = new UrgentStore(opened.file(), writer);
    for (byte[] frame : opened.contents()) {
      if (!store.replayFrame(ByteBuffer.wrap(frame))) {
        opened.file().close();
        throw new IOException(
            path + " contains data that this version cannot read; use the version that wrote it");
      }
    }
    Instant oldest = now.minus(RETENTION_PERIOD);
    boolean dropped = store.receivedById.values().removeIf(each -> each.at().isBefore(oldest));
    dropped |=
        store
            .ownStatements
            .values()
            .removeIf(each -> each.recordedOrAbandoned && signedAt(each).isBefore(oldest));
    if (dropped) {
      store.rewriteFile();
    }
    if (!opened.file().areOpenedFramesDurable()) {
      store.markReceivedStatementsAsUnwritten();
    }
    return store;
  }

  /** Withholds the acknowledgement of the received statements until they are written again. */
  private synchronized void markReceivedStatementsAsUnwritten() {
    receivedById.forEach(
        (id, each) -> pendingWrites.put(id, new PendingWrite(encodeReceivedFrame(each), null)));
  }

  /** Compacts the file if most of its frames are obsolete or duplicates. */
  void compactIfNeeded() {
    if (file.needsRewrite()) {
      rewriteFile();
    }
  }

  private void rewriteFile() {
    file.rewrite(this, this::encodeAllFrames);
  }

  private static Instant signedAt(OwnStatement own) {
    return Micros.toInstant(own.statement.header().timeUs());
  }

  private boolean replayFrame(ByteBuffer frame) {
    if (!frame.hasRemaining()) {
      return false;
    }
    byte type = frame.get();
    return switch (type) {
      case FRAME_TYPE_OWN_STATEMENT -> {
        Optional<Statement> statement = StatementFrames.parseStatement(frame);
        statement.ifPresent(this::retainInMemory);
        yield statement.isPresent();
      }
      case FRAME_TYPE_RECEIVED_STATEMENT -> {
        if (frame.remaining() < 10) {
          yield false;
        }
        Instant at = Micros.toInstant(frame.getLong());
        boolean late = frame.get() == 1;
        boolean byRecord = frame.get() == 1;
        Optional<Statement> statement = StatementFrames.parseStatement(frame);
        statement.ifPresent(
            each -> retainInMemory(new ReceivedStatement(each, at, late, byRecord)));
        yield statement.isPresent();
      }
      case FRAME_TYPE_DELIVERED_TO_PARTY, FRAME_TYPE_RECORDED_OR_ABANDONED -> {
        if (frame.remaining() < StatementId.BYTES) {
          yield false;
        }
        OwnStatement ownStatement =
            ownStatements.get(StatementId.of(StatementFrames.readBytes(frame, StatementId.BYTES)));
        if (ownStatement != null && type == FRAME_TYPE_RECORDED_OR_ABANDONED) {
          ownStatement.recordedOrAbandoned = true;
        } else if (ownStatement != null) {
          ownStatement.sentToParties.add(
              new String(
                  StatementFrames.readBytes(frame, frame.remaining()), StandardCharsets.US_ASCII));
        }
        yield true;
      }
      default -> false;
    };
  }

  private List<byte[]> encodeAllFrames() {
    List<byte[]> frames = new ArrayList<>();
    receivedById.values().forEach(each -> frames.add(encodeReceivedFrame(each)));
    for (OwnStatement each : ownStatements.values()) {
      frames.add(StatementFrames.encode(FRAME_TYPE_OWN_STATEMENT, each.statement.bytes()));
      byte[] id = each.statement.id().bytes();
      each.sentToParties.forEach(party ->
          frames.add(
              StatementFrames.encode(FRAME_TYPE_DELIVERED_TO_PARTY, id, toAsciiBytes(party))));
      if (each.recordedOrAbandoned) {
        frames.add(StatementFrames.encode(FRAME_TYPE_RECORDED_OR_ABANDONED, id));
      }
    }
    return frames;
  }

  private static byte[] encodeReceivedFrame(ReceivedStatement receivedStatement) {
    byte[] head =
        ByteBuffer.allocate(10)
            .putLong(Micros.fromInstant(receivedStatement.at()))
            .put((byte) (receivedStatement.late() ? 1 : 0))
            .put((byte) (receivedStatement.byRecord() ? 1 : 0))
            .array();
    return StatementFrames.encode(
        FRAME_TYPE_RECEIVED_STATEMENT, head, receivedStatement.statement().bytes());
  }

  private static byte[] toAsciiBytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Adds one of this node's statements. It is durable only once {@link #awaitDurable} returns true.
   */
  synchronized void addOwnStatement(Statement statement) {
    enqueueWrite(
        statement.id(), StatementFrames.encode(FRAME_TYPE_OWN_STATEMENT, statement.bytes()));
    retainInMemory(statement);
  }

  private void retainInMemory(Statement sent) {
    ownStatements.put(sent.id(), new OwnStatement(sent));
    ReceivedStatement repliedTo =
        UrgentLane.decodeUrgentBody(sent).orElse(null) instanceof MessageBody.Reply reply
            ? receivedById.get(reply.message())
            : null;
    String party = repliedTo == null ? "" : repliedTo.statement().header().chain().party();
    UrgentMemoryBudget.Partition partition =
        new UrgentMemoryBudget.Partition(party, SendPriority.of(sent), true);
    memoryBudget
        .addAndEvictExcess(partition, sent, id -> !isRecordedOrAbandoned(id))
        .forEach(this::evict);
  }

  private boolean isRecordedOrAbandoned(StatementId id) {
    OwnStatement ownStatement = ownStatements.get(id);
    return ownStatement == null || ownStatement.recordedOrAbandoned;
  }

  private void retainInMemory(ReceivedStatement incoming) {
    Statement statement = incoming.statement();
    receivedById.put(statement.id(), incoming);
    String party = statement.header().chain().party();
    memoryBudget
        .addAndEvictExcess(
            new UrgentMemoryBudget.Partition(party, SendPriority.of(statement), false),
            statement,
            openAlarms::isOpen)
        .forEach(this::evict);
  }

  private void evict(StatementId evictedId) {
    ownStatements.remove(evictedId);
    receivedById.remove(evictedId);
    pendingWrites.remove(evictedId);
    openAlarms.markClosed(evictedId);
    replyIndex.remove(evictedId);
  }

  /**
   * Adds another party's statement. It is durable only once {@link #awaitDurable} returns true.
   *
   * @return true if the statement is new, or if an earlier copy counted as too late for an alarm
   *     and this one does not
   */
  synchronized boolean addReceived(ReceivedStatement incoming) {
    StatementId id = incoming.statement().id();
    ReceivedStatement before = receivedById.get(id);
    if (before != null && (!before.late() || incoming.late())) {
      return false;
    }
    enqueueWrite(id, encodeReceivedFrame(incoming));
    retainInMemory(incoming);
    return true;
  }

  private void enqueueWrite(StatementId id, byte[] frame) {
    FramedFile.WriteTicket ticket = null;
    try {
      ticket = file.enqueue(frame);
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot append to the file of urgent statements");
    }
    pendingWrites.put(id, new PendingWrite(frame, ticket));
  }

  private boolean isWriteLost(PendingWrite pendingWrite) {
    return pendingWrite.ticket() == null || file.isLost(pendingWrite.ticket());
  }

  /**
   * Waits briefly for a sent or received statement to be written, and returns whether it is
   * durable.
   */
  boolean awaitDurable(StatementId id) {
    PendingWrite write;
    synchronized (this) {
      write = pendingWrites.get(id);
    }
    return write == null || writer.call(() -> writeToDisk(id, write)).orElse(false);
  }

  private boolean writeToDisk(StatementId id, PendingWrite write) {
    if (write.ticket() == null) {
      return false;
    }
    try {
      file.awaitDurable(write.ticket());
    } catch (IOException e) {
      LOG.atError()
          .addKeyValue("id", id)
          .setCause(e)
          .log("an urgent statement could not be written to disk");
      return false;
    }
    synchronized (this) {
      boolean _ = pendingWrites.remove(id, write);
    }
    return true;
  }

  /** Returns whether any statement needs {@link #retryFailedWrites} to become durable. */
  synchronized boolean hasLostWrites() {
    return pendingWrites.values().stream().anyMatch(this::isWriteLost);
  }

  /** Retries the failed writes, and returns whether all statements are now durable. */
  boolean retryFailedWrites() {
    List<StatementId> all;
    synchronized (this) {
      all = List.copyOf(pendingWrites.keySet());
      for (Map.Entry<StatementId, PendingWrite> each : List.copyOf(pendingWrites.entrySet())) {
        if (isWriteLost(each.getValue())) {
          enqueueWrite(each.getKey(), each.getValue().frame());
        }
      }
    }
    return all.stream().allMatch(this::awaitDurable);
  }

  /** Returns the received statement with the given ID, if any. */
  synchronized Optional<ReceivedStatement> findReceived(StatementId id) {
    return Optional.ofNullable(receivedById.get(id));
  }

  /** Returns all received statements that are still in memory, oldest first. */
  synchronized List<ReceivedStatement> receivedStatements() {
    return new ArrayList<>(receivedById.values());
  }

  /** Returns the received statements that are known to be on the disk, oldest first. */
  synchronized List<Statement> durableReceivedStatements() {
    return receivedById.values().stream()
        .map(ReceivedStatement::statement)
        .filter(each -> !pendingWrites.containsKey(each.id()))
        .toList();
  }

  /** Returns this node's statements, oldest first. */
  synchronized List<Statement> ownStatements() {
    return ownStatements.values().stream().map(each -> each.statement).toList();
  }

  synchronized Optional<Statement> findOwnStatement(StatementId id) {
    return Optional.ofNullable(ownStatements.get(id)).map(each -> each.statement);
  }

  /**
   * Queues a frame without waiting for it to reach the disk. If the frame is lost, the only
   * consequence is that a statement is sent again.
   */
  private void appendUnsynced(byte[] frame) {
    try {
      FramedFile.WriteTicket _ = file.enqueue(frame);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot append to the file of urgent statements");
    }
  }

  /**
   * Records that one of this node's statements need not be sent to a party again. This is not
   * synced, because resending is harmless.
   */
  synchronized void markSentTo(StatementId id, String party) {
    OwnStatement ownStatement = ownStatements.get(id);
    if (ownStatement != null && ownStatement.sentToParties.add(party)) {
      appendUnsynced(
          StatementFrames.encode(FRAME_TYPE_DELIVERED_TO_PARTY, id.bytes(), toAsciiBytes(party)));
    }
  }

  /**
   * Records that one of this node's statements is in the verified record, or can never enter it.
   */
  synchronized void markRecordedOrAbandoned(StatementId id) {
    OwnStatement ownStatement = ownStatements.get(id);
    if (ownStatement != null && !ownStatement.recordedOrAbandoned) {
      ownStatement.recordedOrAbandoned = true;
      appendUnsynced(StatementFrames.encode(FRAME_TYPE_RECORDED_OR_ABANDONED, id.bytes()));
    }
  }

  /**
   * Returns this node's statements that the party is not known to have received, oldest first. A
   * statement signed before {@code cutoff} is omitted if it is no longer waiting to be recorded.
   */
  synchronized List<Statement> statementsUndeliveredTo(String party, Instant cutoff) {
    return ownStatements.values().stream()
        .filter(each -> !each.sentToParties.contains(party))
        .filter(each -> !each.recordedOrAbandoned || !signedAt(each).isBefore(cutoff))
        .map(each -> each.statement)
        .toList();
  }

  /** Returns this node's statements that are still waiting to be recorded, oldest first. */
  synchronized List<Statement> unrecordedOwnStatements() {
    return ownStatements.values().stream()
        .filter(each -> !each.recordedOrAbandoned)
        .map(each -> each.statement)
        .toList();
  }

  /** Returns the parties to which one of this node's statements need not be sent again. */
  synchronized Set<String> sentToParties(StatementId id) {
    OwnStatement ownStatement = ownStatements.get(id);
    return ownStatement == null ? Set.of() : new LinkedHashSet<>(ownStatement.sentToParties);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
