package hotline.node.urgent;

import hotline.line.body.MessageBody;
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
 * Frames: a type byte, then
 *   OWN       the statement
 *   RECEIVED  when (µs, 8 bytes), 1 if it came too late to alarm, 1 if by the record, the statement
 *   REACHED   the statement's id, the name of the party that has it
 *   SETTLED   the statement's id
 */
/**
 * The urgent statements of this node and of the others, on disk. Thread-safe.
 *
 * <p>A disk that cannot be written keeps nobody from being warned: the statement stays in memory,
 * is reported as not kept, and is written as soon as that is possible.
 */
final class UrgentStore implements Closeable {
  /** Older statements are dropped at the next start; the record has them. */
  private static final Duration KEPT = Duration.ofDays(30);

  /** After this wait for the disk, a statement is reported as not kept. */
  private static final Duration DISK_WITHIN = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(UrgentStore.class);

  private static final byte OWN = 1;
  private static final byte RECEIVED = 2;
  private static final byte REACHED = 3;
  private static final byte SETTLED = 4;

  private final FramedFile file;

  /** Frames not known to be on disk; guarded by this, as are the maps below. */
  private final Map<StatementId, Pending> pending = new LinkedHashMap<>();

  private final Map<StatementId, OwnStatement> own = new LinkedHashMap<>();

  private final Map<StatementId, Received> received = new LinkedHashMap<>();

  private final UrgentMemory memory = new UrgentMemory();

  /** The open alarms, which are evicted with their statements. */
  final OpenAlarms open = new OpenAlarms();

  final Replies replies = new Replies();

  /**
   * One statement of another party.
   *
   * @param late whether it was signed so long before it came that it must not alarm
   * @param byRecord whether the record brought it first
   */
  record Received(Statement statement, Instant at, boolean late, boolean byRecord) {
    /** As others see it, if it says what the lane knows. */
    Optional<UrgentLane.Arrived> arrived() {
      return UrgentLane.decode(statement)
          .map(body -> new UrgentLane.Arrived(statement, body, at, late, byRecord));
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Pending(byte[] frame, FramedFile.@Nullable Ticket ticket) {}

  private UrgentStore(FramedFile file) {
    this.file = file;
  }

  /** Opens the file, or a new one; the lane goes on without a file that cannot be used. */
  static UrgentStore open(Path path, Instant now, Warnings warnings) throws IOException {
    try {
      return open(path, now);
    } catch (IOException unusable) {
      warnings.raise("urgent-file", Sentence.of("warning.urgent-file", unusable.getMessage()));
      return new UrgentStore(FramedFile.lost(path));
    }
  }

  private static UrgentStore open(Path path, Instant now) throws IOException {
    FramedFile.Opened opened = FramedFile.open(path);
    UrgentStore store = new UrgentStore(opened.file());
    for (byte[] frame : opened.contents()) {
      if (!store.apply(ByteBuffer.wrap(frame))) {
        opened.file().close();
        throw new IOException(
            path + " holds data that this version does not know; use the version before");
      }
    }
    Instant oldest = now.minus(KEPT);
    boolean dropped = store.received.values().removeIf(each -> each.at().isBefore(oldest));
    dropped |= store.own.values().removeIf(each -> each.settled && signed(each).isBefore(oldest));
    if (dropped) {
      store.rewrite();
    }
    return store;
  }

  /** Writes the file anew when most of it was dropped or is told twice. */
  void tidy() {
    if (file.isOvergrown()) {
      rewrite();
    }
  }

  private void rewrite() {
    file.rewrite(this, this::frames);
  }

  private static Instant signed(OwnStatement own) {
    return Micros.instant(own.statement.header().timeUs());
  }

  private boolean apply(ByteBuffer frame) {
    if (!frame.hasRemaining()) {
      return false;
    }
    byte type = frame.get();
    return switch (type) {
      case OWN -> {
        Optional<Statement> statement = StatementFrames.statement(frame);
        statement.ifPresent(this::keep);
        yield statement.isPresent();
      }
      case RECEIVED -> {
        if (frame.remaining() < 10) {
          yield false;
        }
        Instant at = Micros.instant(frame.getLong());
        boolean late = frame.get() == 1;
        boolean byRecord = frame.get() == 1;
        Optional<Statement> statement = StatementFrames.statement(frame);
        statement.ifPresent(each -> keep(new Received(each, at, late, byRecord)));
        yield statement.isPresent();
      }
      case REACHED, SETTLED -> {
        if (frame.remaining() < StatementId.BYTES) {
          yield false;
        }
        OwnStatement of = own.get(StatementId.of(StatementFrames.take(frame, StatementId.BYTES)));
        if (of != null && type == SETTLED) {
          of.settled = true;
        } else if (of != null) {
          of.reached.add(
              new String(
                  StatementFrames.take(frame, frame.remaining()), StandardCharsets.US_ASCII));
        }
        yield true;
      }
      default -> false;
    };
  }

  private List<byte[]> frames() {
    List<byte[]> frames = new ArrayList<>();
    received.values().forEach(each -> frames.add(frame(each)));
    for (OwnStatement each : own.values()) {
      frames.add(StatementFrames.of(OWN, each.statement.bytes()));
      byte[] id = each.statement.id().bytes();
      each.reached.forEach(party -> frames.add(StatementFrames.of(REACHED, id, ascii(party))));
      if (each.settled) {
        frames.add(StatementFrames.of(SETTLED, id));
      }
    }
    return frames;
  }

  private static byte[] frame(Received each) {
    byte[] head =
        ByteBuffer.allocate(10)
            .putLong(Micros.of(each.at()))
            .put((byte) (each.late() ? 1 : 0))
            .put((byte) (each.byRecord() ? 1 : 0))
            .array();
    return StatementFrames.of(RECEIVED, head, each.statement().bytes());
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Takes an own statement in; on disk only once {@link #isKept}. */
  synchronized void say(Statement statement) {
    enqueue(statement.id(), StatementFrames.of(OWN, statement.bytes()));
    keep(statement);
  }

  private void keep(Statement said) {
    own.put(said.id(), new OwnStatement(said));
    Received about =
        UrgentLane.decode(said).orElse(null) instanceof MessageBody.Reply reply
            ? received.get(reply.message())
            : null;
    String party = about == null ? "" : about.statement().header().chain().party();
    UrgentMemory.Room room = new UrgentMemory.Room(party, SendOrder.of(said), true);
    memory.add(room, said, id -> !isSettled(id)).forEach(this::forget);
  }

  private boolean isSettled(StatementId said) {
    OwnStatement mine = own.get(said);
    return mine == null || mine.settled;
  }

  private void keep(Received what) {
    Statement said = what.statement();
    received.put(said.id(), what);
    String party = said.header().chain().party();
    memory
        .add(new UrgentMemory.Room(party, SendOrder.of(said), false), said, open::isOpen)
        .forEach(this::forget);
  }

  private void forget(StatementId old) {
    own.remove(old);
    received.remove(old);
    pending.remove(old);
    open.settled(old);
    replies.forget(old);
  }

  /**
   * Takes another party's statement in.
   *
   * @return whether it is news: not seen before, or taken for late then and not now; on disk only
   *     once {@link #isKept}
   */
  synchronized boolean receive(Received what) {
    StatementId id = what.statement().id();
    Received before = received.get(id);
    if (before != null && (!before.late() || what.late())) {
      return false;
    }
    enqueue(id, frame(what));
    keep(what);
    return true;
  }

  private void enqueue(StatementId id, byte[] frame) {
    FramedFile.Ticket ticket = null;
    try {
      ticket = file.enqueue(frame);
    } catch (IOException full) {
      LOG.atError().setCause(full).log("the urgent file takes no more");
    }
    pending.put(id, new Pending(frame, ticket));
  }

  private boolean isLost(Pending each) {
    return each.ticket() == null || file.isLost(each.ticket());
  }

  /** Waits for the disk, a little; whether a statement that was said or received is on it. */
  boolean isKept(StatementId id) {
    Pending mine;
    synchronized (this) {
      mine = pending.get(id);
    }
    if (mine == null) {
      return true;
    }
    if (mine.ticket() == null) {
      return false;
    }
    try {
      if (!file.awaitDurable(mine.ticket(), DISK_WITHIN)) {
        return false;
      }
    } catch (IOException failed) {
      LOG.atError().addKeyValue("id", id).setCause(failed).log("an urgent statement is not kept");
      return false;
    }
    synchronized (this) {
      boolean _ = pending.remove(id, mine);
    }
    return true;
  }

  /** Tries to write the unsaved statements; whether all is on disk now. */
  boolean keepAll() {
    List<StatementId> all;
    synchronized (this) {
      all = List.copyOf(pending.keySet());
      for (Map.Entry<StatementId, Pending> each : List.copyOf(pending.entrySet())) {
        if (isLost(each.getValue())) {
          enqueue(each.getKey(), each.getValue().frame());
        }
      }
    }
    return all.stream().allMatch(this::isKept);
  }

  /** Whether another party's statement was seen before. */
  synchronized Optional<Received> received(StatementId id) {
    return Optional.ofNullable(received.get(id));
  }

  /** All that was received and kept, oldest first. */
  synchronized List<Received> received() {
    return new ArrayList<>(received.values());
  }

  /** All own statements, oldest first. */
  synchronized List<Statement> own() {
    return own.values().stream().map(each -> each.statement).toList();
  }

  synchronized Optional<Statement> own(StatementId id) {
    return Optional.ofNullable(own.get(id)).map(each -> each.statement);
  }

  /** Written with the next that must be; losing it costs one more sending. */
  private void note(byte[] frame) {
    try {
      FramedFile.Ticket _ = file.enqueue(frame);
    } catch (IOException full) {
      LOG.atWarn().setCause(full).log("the urgent file takes no more");
    }
  }

  /** A party's node has an own statement on disk. Not forced: sending it again is harmless. */
  synchronized void reached(StatementId id, String party) {
    OwnStatement of = own.get(id);
    if (of != null && of.reached.add(party)) {
      note(StatementFrames.of(REACHED, id.bytes(), ascii(party)));
    }
  }

  /** Notes that the verified record has an own statement, or can never accept it. */
  synchronized void settle(StatementId id) {
    OwnStatement of = own.get(id);
    if (of != null && !of.settled) {
      of.settled = true;
      note(StatementFrames.of(SETTLED, id.bytes()));
    }
  }

  /**
   * Own statements that this party's node does not have, as far as known; oldest first. A settled
   * statement that was signed before {@code worth} is not sent directly.
   */
  synchronized List<Statement> notReached(String party, Instant worth) {
    return own.values().stream()
        .filter(each -> !each.reached.contains(party))
        .filter(each -> !each.settled || !signed(each).isBefore(worth))
        .map(each -> each.statement)
        .toList();
  }

  /** Returns the own statements that still wait for the record, oldest first. */
  synchronized List<Statement> notRecorded() {
    return own.values().stream().filter(each -> !each.settled).map(each -> each.statement).toList();
  }

  /** The parties that have an own statement. */
  synchronized Set<String> reached(StatementId id) {
    OwnStatement of = own.get(id);
    return of == null ? Set.of() : new LinkedHashSet<>(of.reached);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
