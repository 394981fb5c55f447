package hotline.node.own;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Provides this party's flights as they were entered, and stores where each came from. The volumes
 * of a notice do not show whether a floor is the ground, or whether the airspace was published.
 *
 * <p>Every release stores the request of each version of a notice. The source is in a table of its
 * own. This class is thread-safe.
 */
public final class EnteredFlightStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS flight_source (entity BLOB NOT NULL PRIMARY KEY,"
          + " reservation INTEGER NOT NULL, moves_permitted INTEGER NOT NULL) STRICT";

  /** The member of a stored request which says that the node has changed only the times. */
  public static final String RETIMED = "retimed";

  private final NodeDatabase database;
  private final ReviewedAreaStore reviewedAreas;

  EnteredFlightStore(NodeDatabase database) {
    this.database = database;
    reviewedAreas = new ReviewedAreaStore(database);
  }

  /**
   * Stores that some drafts describe published reservations, in case they are declared.
   *
   * @throws RefusedException if that fails, because they could then be declared without locks
   */
  public void rememberReservations(List<NoticeRequest.Declare> drafts) {
    try {
      reviewedAreas.addAll(drafts);
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
  }

  /**
   * Returns whether a request continues, or contains an area of a recently reviewed reservation.
   */
  public boolean isReservation(NoticeRequest.Declare request) throws IOException {
    return request.continues() || reviewedAreas.containsAreaOf(request);
  }

  /**
   * Stores the source of a flight that is about to be declared. An amendment keeps the flight's
   * source, unless it is itself a reservation.
   */
  public void saveSource(NoticeRef notice, NoticeRequest.Declare request) throws IOException {
    boolean isReservation = isReservation(request);
    if (isReservation || notice.version() == 1) {
      writeSource(notice.entity(), isReservation, !isReservation);
    }
  }

  /** Records that an officer has decided how the planner may move a flight. */
  public void permitMoves(EntityId entity) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT INTO flight_source VALUES (?, 0, 1)"
                + " ON CONFLICT (entity) DO UPDATE SET moves_permitted = 1",
            entity.bytes());
  }

  /**
   * Returns whether the planner needs an officer's permission to move a flight. It does for a
   * reservation, and for a flight of unknown source that could be one, because it consists of
   * blocks.
   */
  public boolean awaitsPermission(NoticeRef notice) throws IOException {
    Optional<Boolean> permitted =
        database.readFirst(
            "SELECT moves_permitted FROM flight_source WHERE entity = ?",
            row -> row.getBoolean(1),
            notice.entity().bytes());
    if (permitted.isPresent()) {
      return !permitted.get();
    }
    return findRequest(notice)
        .filter(request ->
            request.route() != null
                || request.volumes().stream()
                    .anyMatch(volume -> volume.path() != null && !volume.path().isEmpty()))
        .isEmpty();
  }

  /**
   * Returns the request with which an officer last entered a flight, up to the given version. Moves
   * since then are not reflected, and the continuation is omitted, so that a copy of a period is a
   * single flight. The result is empty if the request is missing or unreadable.
   */
  public Optional<NoticeRequest.Declare> findRequest(NoticeRef notice) throws IOException {
    return findEntry(notice).map(Entry::request);
  }

  /**
   * A request that an officer entered, and the version of the notice that it declared.
   *
   * @param addedCount how many volumes the node has added, because the flight was in the air
   */
  public record Entry(NoticeRef notice, NoticeRequest.Declare request, int addedCount) {}

  /** Returns a request in the form in which it is stored. */
  public static String toJson(NoticeRequest.Declare request, int addedCount) {
    ObjectNode members = JsonMapper.shared().valueToTree(request);
    return (addedCount == 0 ? members : members.put("added", addedCount)).toString();
  }

  /** Returns the request that {@link #findRequest} finds, together with its version. */
  public Optional<Entry> findEntry(NoticeRef notice) throws IOException {
    Optional<Map.Entry<Long, String>> stored =
        database.readFirst(
            "SELECT version, typed FROM "
                + OwnAirspaceStore.REQUESTS_SQL
                + " WHERE entity = ? AND version <= ?"
                + " AND CASE WHEN json_valid(typed) THEN json_type(typed, '$.verticalFeet') END IS NULL"
                + " ORDER BY version DESC LIMIT 1",
            row -> Map.entry(row.getLong(1), row.getString(2)),
            notice.entity().bytes(),
            notice.version());
    try {
      return stored.map(row ->
          new Entry(
              new NoticeRef(notice.entity(), row.getKey()),
              JsonMapper.shared()
                  .readValue(row.getValue(), NoticeRequest.Declare.class)
                  .withoutBlocks()
                  .toBuilder()
                  .continuation(null)
                  .build(),
              JsonMapper.shared().readTree(row.getValue()).path("added").asInt(0)));
    } catch (JacksonException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the latest version, up to the given one, that is not marked as {@link #RETIMED}. */
  public Optional<NoticeRef> findVersionBeforeRetiming(NoticeRef notice) throws IOException {
    return database.readFirst(
        "SELECT version FROM "
            + OwnAirspaceStore.REQUESTS_SQL
            + " WHERE entity = ? AND version <= ?"
            + " AND CASE WHEN json_valid(typed) THEN json_type(typed, ?) END IS NULL"
            + " ORDER BY version DESC LIMIT 1",
        row -> new NoticeRef(notice.entity(), row.getLong(1)),
        notice.entity().bytes(),
        notice.version(),
        "$." + RETIMED);
  }

  private record ExportedSource(boolean reservation, boolean movesPermitted) {}

  /** Exports the source of a flight, unless it is that of any newly declared one. */
  Optional<String> exportSource(NoticeRef flight) throws IOException {
    boolean isReservation =
        database
            .readFirst(
                "SELECT reservation FROM flight_source WHERE entity = ?",
                row -> row.getBoolean(1),
                (Object) flight.entity().bytes())
            .orElse(false);
    return Optional.of(new ExportedSource(isReservation, !awaitsPermission(flight)))
        .filter(source -> source.reservation() || !source.movesPermitted())
        .map(ExportedValues::write);
  }

  void restoreSource(EntityId copy, String value) throws IOException {
    ExportedSource source = ExportedValues.read(value, ExportedSource.class);
    writeSource(copy, source.reservation(), source.movesPermitted());
  }

  private void writeSource(EntityId flight, boolean isReservation, boolean areMovesPermitted)
      throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO flight_source VALUES (?, ?, ?)",
            flight.bytes(),
            isReservation ? 1L : 0L,
            areMovesPermitted ? 1L : 0L);
  }
}
