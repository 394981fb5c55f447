package hotline.node.details;

import hotline.airspace.AgreedMinima;
import hotline.airspace.ClosestApproach;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.base.GeometryCodecs;
import hotline.line.base.NoticeRef;
import hotline.line.planning.Conflict;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.store.NodeDatabase;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import java.io.Closeable;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a private history of each conflict, so that the node can show what it knew at an earlier
 * time. Changes are written asynchronously in batches, so that they never delay a notice. The last
 * changes before a crash may therefore be lost.
 *
 * <p>This class is thread-safe.
 */
public final class ConflictJournal implements Closeable {
  /** The definition of the journal's table in the private database. */
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS conflict_known (id INTEGER PRIMARY KEY, at_us INTEGER NOT NULL,"
          + " own BLOB NOT NULL, own_version INTEGER NOT NULL, own_index INTEGER NOT NULL,"
          + " other BLOB NOT NULL, other_version INTEGER NOT NULL, other_index INTEGER NOT NULL,"
          + " other_party TEXT NOT NULL, known INTEGER NOT NULL, why TEXT NOT NULL, was BLOB,"
          + " gone INTEGER NOT NULL) STRICT";

  /** The minima of the journal's conflicts. */
  static final String CREATE_MINIMA_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS conflict_minima (known_id INTEGER PRIMARY KEY,"
          + " minima BLOB NOT NULL, margins_only INTEGER NOT NULL) STRICT";

  static final String CREATE_INDEX_SQL =
      "CREATE INDEX IF NOT EXISTS conflict_known_by_time ON conflict_known (at_us)";

  static final String CREATE_FLIGHT_INDEX_SQL =
      "CREATE INDEX IF NOT EXISTS conflict_known_by_flight ON conflict_known (own)";

  private static final String STATE_COLUMNS_SQL =
      "SELECT own, own_version, own_index, other, other_version, other_index, other_party,"
          + " known, why, was, gone, minima, margins_only";

  private static final Logger LOG = LoggerFactory.getLogger(ConflictJournal.class);
  private static final Duration WRITE_BATCH_INTERVAL = Duration.ofMillis(200);
  private static final Duration WRITER_IDLE_INTERVAL = Duration.ofMinutes(1);
  private static final int QUEUED_ROWS_MAX = 100_000;
  private static final int ENCODED_CONFLICT_BYTES_MAX = 1024;
  private static final int ENCODED_MINIMA_BYTES_MAX = 65_536;
  private static final int STATE_CODE_POSSIBLE = 0;
  private static final int STATE_CODE_EXACT = 1;
  private static final int STATE_CODE_CLEAR = 2;

  private final NodeDatabase database;
  private final InstantSource clock;
  private final Loop writerLoop;

  /**
   * The changes of conflict state that have not yet been written to the database. Guarded by this
   * object's lock.
   */
  private final Deque<Row> pendingRows = new ArrayDeque<>();

  private record Row(Instant at, PairState meeting) {}

  ConflictJournal(NodeDatabase database, InstantSource clock, Threads threads) {
    this.database = database;
    this.clock = clock;
    writerLoop = threads.newLoop("conflict journal", WRITE_BATCH_INTERVAL, this::writeBatch);
    writerLoop.start();
  }

  /**
   * Queues the new conflict state of a pair of notices, to be written to the database in the
   * background.
   */
  public void append(PairState pairState) {
    synchronized (this) {
      if (pendingRows.size() == QUEUED_ROWS_MAX) {
        // The queue is full, so drop this change. The conflict history is not essential, and a
        // stalled disk is reported by other components.
        return;
      }
      pendingRows.add(new Row(clock.instant(), pairState));
    }
    writerLoop.wake();
  }

  private Duration writeBatch() {
    writePendingRows();
    return WRITER_IDLE_INTERVAL;
  }

  private synchronized List<Row> drainQueue() {
    List<Row> all = List.copyOf(pendingRows);
    pendingRows.clear();
    return all;
  }

  private void writePendingRows() {
    List<Row> rows = drainQueue();
    if (rows.isEmpty()) {
      return;
    }
    try {
      database.inTransaction(() -> {
        for (Row each : rows) {
          insertRow(each);
        }
      });
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot save the conflict history");
    }
  }

  private void insertRow(Row row) throws IOException {
    PairState pairState = row.meeting();
    int stateCode =
        switch (pairState.assessment()) {
          case ConflictAssessment.Possible _ -> STATE_CODE_POSSIBLE;
          case ConflictAssessment.Exact _ -> STATE_CODE_EXACT;
          case ConflictAssessment.Clear _ -> STATE_CODE_CLEAR;
        };
    String possibleConflictReason =
        pairState.assessment() instanceof ConflictAssessment.Possible(String reason) ? reason : "";
    int _ =
        database.executeUpdate(
            "INSERT INTO conflict_known (at_us, own, own_version, own_index, other, other_version,"
                + " other_index, other_party, known, why, was, gone)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
            Micros.fromInstant(row.at()),
            pairState.own().entity().bytes(),
            pairState.own().version(),
            pairState.ownIndex(),
            pairState.other().entity().bytes(),
            pairState.other().version(),
            pairState.otherIndex(),
            pairState.otherParty(),
            stateCode,
            possibleConflictReason,
            pairState.lastConflict() == null ? null : encode(pairState.lastConflict()).encode(),
            pairState.hasEnded() ? 1 : 0);
    Conflict conflict = pairState.lastConflict();
    if (conflict != null && conflict.minima() != null) {
      int _ =
          database.executeUpdate(
              "INSERT INTO conflict_minima VALUES (last_insert_rowid(), ?, ?)",
              encode(conflict.minima()).encode(),
              conflict.marginsOnly() ? 1 : 0);
    }
  }

  /**
   * Returns the conflict state of every pair of notices, as this node knew it at the given time.
   */
  public List<PairState> readPairStatesAt(Instant at) throws IOException {
    writePendingRows();
    return database.read(
        STATE_COLUMNS_SQL
            + ", MAX(id) FROM conflict_known"
            + " LEFT JOIN conflict_minima ON known_id = id WHERE at_us <= ? GROUP BY own, other",
        ConflictJournal::readPairState,
        Micros.fromInstant(at));
  }

  /** Returns every state that the pairs of one of this party's flights have had, oldest first. */
  public List<PairState> readHistoryOf(EntityId own) throws IOException {
    writePendingRows();
    return database.read(
        STATE_COLUMNS_SQL
            + " FROM conflict_known LEFT JOIN conflict_minima ON known_id = id"
            + " WHERE own = ? ORDER BY id",
        ConflictJournal::readPairState,
        (Object) own.bytes());
  }

  private static PairState readPairState(ResultSet row) throws SQLException {
    NoticeRef own = new NoticeRef(new EntityId(row.getBytes(1)), row.getLong(2));
    NoticeRef other = new NoticeRef(new EntityId(row.getBytes(4)), row.getLong(5));
    AgreedMinima.Applied minima =
        decodeTuple(
            row.getBytes(12), ENCODED_MINIMA_BYTES_MAX, 5, 5, ConflictJournal::decodeMinima);
    boolean marginsOnly = row.getInt(13) != 0;
    Conflict lastConflict =
        decodeTuple(
            row.getBytes(10),
            ENCODED_CONFLICT_BYTES_MAX,
            9,
            10,
            fields -> decodeConflict(own, other, fields, minima, marginsOnly));
    int stateCode = row.getInt(8);
    ConflictAssessment assessment =
        stateCode == STATE_CODE_EXACT && lastConflict != null
            ? new ConflictAssessment.Exact(lastConflict)
            : stateCode == STATE_CODE_CLEAR
                ? new ConflictAssessment.Clear()
                : new ConflictAssessment.Possible(row.getString(9));
    return new PairState(
        own,
        row.getLong(3),
        other,
        row.getLong(6),
        row.getString(7),
        assessment,
        lastConflict,
        row.getInt(11) != 0);
  }

  private static CborArray encode(Conflict conflict) {
    CborArray.Builder fields =
        CborArray.builder()
            .add(conflict.times().startUs())
            .add(conflict.times().endUs())
            .add(conflict.heights().datum().code())
            .add(conflict.heights().floor())
            .add(conflict.heights().ceiling())
            .add(conflict.datumsDiffer() ? 1 : 0)
            .add(conflict.place().latNanodegrees())
            .add(conflict.place().lngNanodegrees())
            .addOrNull(Optional.ofNullable(conflict.closest()), ConflictJournal::encode);
    Long expectedUs = conflict.expectedUs();
    return (expectedUs == null ? fields : fields.add(expectedUs)).build();
  }

  private static CborArray encode(ClosestApproach closest) {
    return CborArray.builder()
        .add(closest.timeUs())
        .add(closest.horizontalMm())
        .add(closest.verticalFeet())
        .add(closest.positionOfA().latNanodegrees())
        .add(closest.positionOfA().lngNanodegrees())
        .add(closest.positionOfB().latNanodegrees())
        .add(closest.positionOfB().lngNanodegrees())
        .add(closest.datumsDiffer() ? 1 : 0)
        .build();
  }

  private static CborArray encode(AgreedMinima.Applied applied) {
    CborArray.Builder zones = CborArray.builder();
    applied.zones().forEach(zones::add);
    return CborArray.builder()
        .add(applied.minima().horizontalMm())
        .add(applied.minima().verticalFeet())
        .add(applied.minima().datumMarginFeet())
        .add(zones.build())
        .add(applied.aboveFl410() ? 1 : 0)
        .build();
  }

  /** Returns the decoded value of a column, or null if the column is null or damaged. */
  private static <T> @Nullable T decodeTuple(
      byte @Nullable [] bytes,
      int bytesMax,
      int sizeMin,
      int sizeMax,
      Function<Fields, T> decoder) {
    if (bytes == null) {
      return null;
    }
    Decoded<T> decoded =
        CborReader.read(bytes, bytesMax)
            .then((CborValue value) ->
                Field.decode(value, field -> field.tuple(sizeMin, sizeMax, decoder)));
    return decoded instanceof Decoded.Value<T>(T value) ? value : null;
  }

  private static AgreedMinima.Applied decodeMinima(Fields fields) {
    return new AgreedMinima.Applied(
        new Minima(readLong(fields, 0), readLong(fields, 1), readLong(fields, 2)),
        fields.list(3, 0, ENCODED_MINIMA_BYTES_MAX, title -> title.text(ENCODED_MINIMA_BYTES_MAX)),
        fields.small(4, 0, 1) == 1);
  }

  private static Conflict decodeConflict(
      NoticeRef own,
      NoticeRef other,
      Fields fields,
      AgreedMinima.@Nullable Applied minima,
      boolean marginsOnly) {
    var times = new TimeInterval(readLong(fields, 0), readLong(fields, 1));
    return new Conflict(
        own,
        other,
        times,
        new HeightBand(
            GeometryCodecs.readDatum(fields.at(2)), readLong(fields, 3), readLong(fields, 4)),
        fields.small(5, 0, 1) == 1,
        new Position(readLong(fields, 6), readLong(fields, 7)),
        fields
            .nullable(8, field -> field.tuple(8, ConflictJournal::decodeClosestApproach))
            .orElse(null),
        fields.has(9) ? Long.valueOf(readLong(fields, 9)) : null,
        minima,
        marginsOnly,
        List.of(times));
  }

  private static ClosestApproach decodeClosestApproach(Fields fields) {
    return new ClosestApproach(
        readLong(fields, 0),
        readLong(fields, 1),
        readLong(fields, 2),
        new Position(readLong(fields, 3), readLong(fields, 4)),
        new Position(readLong(fields, 5), readLong(fields, 6)),
        fields.small(7, 0, 1) == 1);
  }

  private static long readLong(Fields fields, long key) {
    return fields.integer(key, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  @Override
  public void close() {
    writerLoop.close();
    writePendingRows();
  }
}
