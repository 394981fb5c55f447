package hotline.node.ledger;

import hotline.api.view.OpenItems.FloodStage;
import hotline.line.body.Body;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.MessageMeaning;
import hotline.node.store.NodeDatabase;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The database tables of the {@link MessageLedger}. Messages and urgent replies can be added in any
 * order and any number of times, including messages that lift a STOP. Each addition marks the
 * affected message for review. The review determines whether the message is still open and, if so,
 * to which {@link OpenGroup} it belongs.
 */
public final class LedgerTables implements Closeable {
  private static final List<String> SCHEMA_STATEMENTS =
      List.of(
          """
          CREATE TABLE IF NOT EXISTS ledger_message (
            arrival INTEGER PRIMARY KEY AUTOINCREMENT, id BLOB NOT NULL UNIQUE,
            statement BLOB NOT NULL, urgent INTEGER NOT NULL, entry INTEGER, late INTEGER NOT NULL,
            addressed TEXT NOT NULL, lifts BLOB, lifted INTEGER, grp TEXT, stage TEXT,
            joined INTEGER, stale INTEGER NOT NULL DEFAULT 1)\
          """,
          "CREATE INDEX IF NOT EXISTS ledger_open ON ledger_message (grp, arrival, joined, stage)"
              + " WHERE grp IS NOT NULL",
          "CREATE INDEX IF NOT EXISTS ledger_stale ON ledger_message (arrival) WHERE stale = 1",
          "CREATE INDEX IF NOT EXISTS ledger_lifts ON ledger_message (lifts, entry)"
              + " WHERE lifts IS NOT NULL",
          """
          CREATE TABLE IF NOT EXISTS ledger_reply (
            message BLOB NOT NULL, sort TEXT NOT NULL, statement BLOB NOT NULL,
            urgent INTEGER NOT NULL, UNIQUE (message, sort))\
          """,
          """
          CREATE TABLE IF NOT EXISTS ledger_position (
            one INTEGER PRIMARY KEY, size INTEGER NOT NULL, last BLOB, joined INTEGER NOT NULL)\
          """,
          "CREATE TABLE IF NOT EXISTS ledger_timed_out (id BLOB PRIMARY KEY) WITHOUT ROWID",
          "INSERT OR IGNORE INTO ledger_position VALUES (1, 0, NULL, 0)");

  /**
   * How many record entries have been copied into the message ledger.
   *
   * @param last the id of the last entry that was read, which is used to detect a rollback of the
   *     record
   */
  public record ReadPosition(long size, @Nullable StatementId last) {}

  /**
   * A message or reply that is to be added to the message ledger. The components {@code late} and
   * {@code addressed} apply only to messages, and have the same meaning as in {@link
   * LedgerMessage}.
   */
  public record LedgerInput(
      Statement statement,
      MessageBody body,
      @Nullable Long entry,
      boolean late,
      List<String> addressed) {}

  /**
   * The result of reviewing whether a stored message is still open.
   *
   * @param group the key of the {@link OpenGroup} to which the message belongs, or null if the
   *     message is not open
   * @param mayReopen whether the message is closed only if the clock is right, and must therefore
   *     be reviewed again
   */
  public record ReviewResult(
      StatementId id,
      @Nullable String group,
      FloodStage stage,
      @Nullable Long liftedUs,
      boolean mayReopen) {}

  private final NodeDatabase database;

  LedgerTables(Path file, NodeDatabase.Opener opener) throws IOException {
    this(NodeDatabase.open(file, opener, SCHEMA_STATEMENTS));
  }

  private LedgerTables(NodeDatabase database) {
    this.database = database;
  }

  /** Opens the tables, or empty ones if their file is damaged. */
  static LedgerTables openOrSetAside(Path file, NodeDatabase.Opener opener) throws IOException {
    return new LedgerTables(NodeDatabase.openOrSetAside(file, opener, SCHEMA_STATEMENTS));
  }

  public ReadPosition readPosition() throws IOException {
    return database
        .readFirst(
            "SELECT size, last FROM ledger_position",
            row ->
                new ReadPosition(
                    row.getLong(1), row.getLong(1) == 0 ? null : StatementId.of(row.getBytes(2))))
        .orElseThrow();
  }

  /**
   * Adds messages and replies to the ledger, and stores how far the record has been read, in one
   * transaction.
   */
  public void addInputsAndStorePosition(List<LedgerInput> inputs, ReadPosition position)
      throws IOException {
    StatementId last = position.last();
    database.inTransaction(() -> {
      for (LedgerInput input : inputs) {
        switch (input.body()) {
          case MessageBody.Message message -> addMessage(input, message);
          case MessageBody.Reply reply -> addReply(input.statement(), reply);
        }
      }
      database.executeUpdate(
          "UPDATE ledger_position SET size = ?, last = ?",
          position.size(),
          last == null ? null : last.bytes());
    });
  }

  private void addMessage(LedgerInput input, MessageBody.Message message) throws IOException {
    byte[] lifts =
        MessageMeaning.of(message) instanceof MessageMeaning.Lifting(StatementId liftedMessageId)
            ? liftedMessageId.bytes()
            : null;
    int changed =
        database.executeUpdate(
            """
            INSERT INTO ledger_message (id, statement, urgent, entry, late, addressed, lifts)
            VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET stale = 1,
              late = min(late, excluded.late), entry = coalesce(excluded.entry, entry),
              addressed = iif(excluded.entry IS NULL, addressed, excluded.addressed)
            WHERE excluded.entry IS NOT NULL OR excluded.late < late\
            """,
            input.statement().id().bytes(),
            input.statement().bytes(),
            urgentColumnValue(input.statement()),
            input.entry(),
            input.late() ? 1 : 0,
            String.join(" ", input.addressed()),
            lifts);
    if (changed > 0 && lifts != null) {
      markForReview(lifts);
    }
    Optional<StatementId> replaced =
        MessageMeaning.keepOutOf(message).flatMap(MessageMeaning.KeepOut::replaces);
    if (changed > 0 && replaced.isPresent()) {
      markForReview(replaced.get().bytes());
    }
  }

  /**
   * Adds a reply. A routine reply that was recorded before its message is ignored, as it is by the
   * rules. Otherwise it would take the place of the reply that its party sends again later.
   */
  private void addReply(Statement statement, MessageBody.Reply reply) throws IOException {
    if (statement.header().chain().lane() != Lane.URGENT && !containsMessage(reply.message())) {
      return;
    }
    Header header = statement.header();
    boolean standby = reply instanceof MessageBody.Answer answer && answer.word() == Word.STANDBY;
    int added =
        database.executeUpdate(
            "INSERT OR IGNORE INTO ledger_reply VALUES (?, ?, ?, ?)",
            reply.message().bytes(),
            header.chain().party() + " " + header.mode() + " " + header.kind() + " " + standby,
            statement.bytes(),
            urgentColumnValue(statement));
    if (added > 0) {
      markForReview(reply.message().bytes());
    }
  }

  private boolean containsMessage(StatementId id) throws IOException {
    return database
        .readFirst("SELECT 1 FROM ledger_message WHERE id = ?", _ -> true, id.bytes())
        .isPresent();
  }

  private static int urgentColumnValue(Statement statement) {
    return statement.header().chain().lane() == Lane.URGENT ? 1 : 0;
  }

  private void markForReview(byte[] id) throws IOException {
    database.executeUpdate("UPDATE ledger_message SET stale = 1 WHERE id = ?", id);
  }

  /**
   * Marks for another review all messages whose state can change with the time, the parties or the
   * keys. These are the open messages, those that may have been closed by a wrong clock, and those
   * that were lifted by a message that is not recorded yet.
   */
  public void markOpenMessagesForReview() throws IOException {
    database.executeUpdate(
        """
        UPDATE ledger_message SET stale = 1 WHERE grp IS NOT NULL
          OR id IN (SELECT id FROM ledger_timed_out)
          OR id IN (SELECT lifts FROM ledger_message WHERE lifts IS NOT NULL AND entry IS NULL)\
        """);
  }

  /**
   * Marks for another review the closed urgent messages that were not addressed to the given party
   * and have not been lifted. A STOP or DISTRESS among them may apply to the party once it has
   * joined the line.
   */
  public void markMessagesToOthersForReview(String party) throws IOException {
    database.executeUpdate(
        """
        UPDATE ledger_message SET stale = 1
        WHERE urgent = 1 AND grp IS NULL AND lifted IS NULL AND lifts IS NULL
          AND instr(' ' || addressed || ' ', ?) = 0\
        """,
        " " + party + " ");
  }

  /**
   * Discards the routine messages and replies and resets the read position, so that the record is
   * read again after it has been rolled back. Urgent statements are retained.
   */
  public void resetAfterRecordRollback() throws IOException {
    database.inTransaction(() -> {
      database.executeUpdate("DELETE FROM ledger_message WHERE urgent = 0");
      database.executeUpdate("DELETE FROM ledger_reply WHERE urgent = 0");
      database.executeUpdate("UPDATE ledger_message SET entry = NULL, stale = 1");
      database.executeUpdate("UPDATE ledger_position SET size = 0, last = NULL");
    });
  }

  /**
   * Returns up to {@code limit} messages that are marked for a review of whether they are still
   * open, newest first.
   */
  public List<LedgerMessage> findAwaitingReview(int limit) throws IOException {
    return selectMessages("stale = 1 ORDER BY arrival DESC LIMIT ?", limit);
  }

  /** Stores in one transaction the results of reviewing which messages are still open. */
  public void storeReviews(List<ReviewResult> reviews) throws IOException {
    database.inTransaction(() -> {
      long joined =
          database
              .readFirst("SELECT joined FROM ledger_position", row -> row.getLong(1))
              .orElseThrow();
      for (ReviewResult each : reviews) {
        joined++;
        database.executeUpdate(
            """
            UPDATE ledger_message SET stale = 0, grp = ?1, stage = ?2, lifted = ?3,
              joined = iif(grp IS ?1, joined, ?5)
            WHERE id = ?4\
            """,
            each.group(),
            each.stage().name(),
            each.liftedUs(),
            each.id().bytes(),
            joined);
        database.executeUpdate(
            each.mayReopen()
                ? "INSERT OR IGNORE INTO ledger_timed_out VALUES (?)"
                : "DELETE FROM ledger_timed_out WHERE id = ?",
            (Object) each.id().bytes());
      }
      database.executeUpdate("UPDATE ledger_position SET joined = ?", joined);
    });
  }

  /**
   * Returns the messages that claim to lift the given STOP or DISTRESS, in order of arrival. At
   * most 1,000 are returned.
   */
  public List<LedgerMessage> findMessagesThatLift(StatementId liftedMessageId) throws IOException {
    return selectMessages("lifts = ? ORDER BY arrival LIMIT 1000", liftedMessageId.bytes());
  }

  /** Returns when each STOP was lifted whose lifting is not recorded yet, for the newest 1,000. */
  List<Map.Entry<StatementId, Long>> readUnrecordedLiftTimesUs() throws IOException {
    return database.read(
        """
        SELECT stop.id, stop.lifted
        FROM ledger_message lifting INDEXED BY ledger_lifts
          JOIN ledger_message stop ON stop.id = lifting.lifts
        WHERE lifting.lifts IS NOT NULL AND lifting.entry IS NULL AND stop.lifted IS NOT NULL
        ORDER BY lifting.arrival DESC LIMIT 1000\
        """,
        row -> Map.entry(StatementId.of(row.getBytes(1)), row.getLong(2)));
  }

  /** Returns a message, unless it is unknown or has yet to be reviewed. */
  Optional<LedgerMessage> findReviewed(StatementId id) throws IOException {
    return selectMessages(
            "id = ? AND stage IS NOT NULL AND (stale = 0 OR lifted IS NOT NULL)", id.bytes())
        .stream()
        .findFirst();
  }

  Optional<LedgerMessage> find(StatementId id) throws IOException {
    return selectMessages("id = ?", id.bytes()).stream().findFirst();
  }

  List<LedgerMessage> readGroupMembers(
      String groupKey, long lastJoinSequence, long offset, int limit) throws IOException {
    return selectMessages(
        "grp = ? AND joined <= ? ORDER BY arrival LIMIT ? OFFSET ?",
        groupKey,
        lastJoinSequence,
        limit,
        offset);
  }

  List<StatementId> readGroupMemberIds(String groupKey, long lastJoinSequence, int limit)
      throws IOException {
    return database.read(
        "SELECT id FROM ledger_message WHERE grp = ? AND joined <= ? ORDER BY arrival LIMIT ?",
        row -> StatementId.of(row.getBytes(1)),
        groupKey,
        lastJoinSequence,
        limit);
  }

  /**
   * Reads the groups of open messages.
   *
   * @param samplesPerEnd returns how many of a group's oldest messages are loaded, and how many of
   *     its newest, given its key
   */
  List<OpenGroup> readOpenGroups(ToIntFunction<String> samplesPerEnd) throws IOException {
    List<OpenGroup> groups = new ArrayList<>();
    for (OpenGroup each :
        database.read(
            "SELECT grp, min(stage), count(*), max(joined) FROM ledger_message"
                + " WHERE grp IS NOT NULL GROUP BY grp ORDER BY grp",
            row ->
                new OpenGroup(
                    row.getString(1),
                    FloodStage.valueOf(row.getString(2)),
                    row.getLong(3),
                    row.getLong(4),
                    List.of()))) {
      int perEnd = samplesPerEnd.applyAsInt(each.key());
      List<LedgerMessage> samples =
          new ArrayList<>(readGroupMembers(each.key(), each.through(), 0, perEnd));
      if (each.count() > perEnd) {
        long newest = Math.max(perEnd, each.count() - perEnd);
        samples.addAll(readGroupMembers(each.key(), each.through(), newest, perEnd));
      }
      groups.add(new OpenGroup(each.key(), each.stage(), each.count(), each.through(), samples));
    }
    return groups;
  }

  private List<LedgerMessage> selectMessages(String condition, Object... parameters)
      throws IOException {
    List<LedgerMessage> messages =
        database.read(
            "SELECT statement, entry, late, addressed, lifted FROM ledger_message WHERE "
                + condition,
            LedgerTables::messageFromRow,
            parameters);
    for (LedgerMessage each : messages) {
      each.replies()
          .addAll(
              database.read(
                  "SELECT statement FROM ledger_reply WHERE message = ? ORDER BY rowid",
                  LedgerTables::replyFromRow,
                  each.statement().id().bytes()));
    }
    return messages;
  }

  private static LedgerMessage messageFromRow(ResultSet row) throws SQLException {
    Statement statement = statementFromRow(row);
    String addressed = row.getString(4);
    return new LedgerMessage(
        statement,
        Body.of(statement, MessageBody.Message.class)
            .orElseThrow(LedgerTables::damagedStatementException),
        row.getObject(2) == null ? null : row.getLong(2),
        row.getInt(3) == 1,
        addressed.isEmpty() ? List.of() : List.of(addressed.split(" ", -1)),
        row.getObject(5) == null ? null : row.getLong(5),
        new ArrayList<>());
  }

  private static UrgentLane.ReceivedReply replyFromRow(ResultSet row) throws SQLException {
    Statement statement = statementFromRow(row);
    return new UrgentLane.ReceivedReply(
        statement,
        Body.of(statement, MessageBody.Reply.class)
            .orElseThrow(LedgerTables::damagedStatementException));
  }

  private static Statement statementFromRow(ResultSet row) throws SQLException {
    if (Statements.parse(row.getBytes(1)) instanceof Statement statement) {
      return statement;
    }
    throw damagedStatementException();
  }

  private static SQLException damagedStatementException() {
    return new SQLException("a stored statement is damaged");
  }

  @Override
  public void close() throws IOException {
    database.close();
  }
}
