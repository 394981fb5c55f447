package hotline.node.own;

import hotline.api.request.NoticeRequest.PrivateItem;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * Exports the {@link FlightData} of a flight, and restores it to the flight's copy on another line.
 * It stores which flight each copy replaces, and what has stayed behind. This class is thread-safe.
 */
public final class CopiedFlightStore {
  static final List<String> SCHEMA_SQL =
      List.of(
          "CREATE TABLE IF NOT EXISTS copied_flight (entity BLOB NOT NULL PRIMARY KEY,"
              + " former BLOB NOT NULL, lost TEXT NOT NULL) STRICT",
          "CREATE INDEX IF NOT EXISTS copied_flight_former ON copied_flight (former)");

  private final NodeDatabase database;
  private final PrivateStore store;

  CopiedFlightStore(NodeDatabase database, PrivateStore store) {
    this.database = database;
    this.store = store;
  }

  /** Returns one item for each kind of data that a flight has. */
  public List<PrivateItem> export(NoticeRef flight) throws IOException {
    List<PrivateItem> items = new ArrayList<>();
    for (FlightData kind : FlightData.values()) {
      kind.transfer()
          .exporter()
          .export(store, flight)
          .ifPresent(value -> items.add(new PrivateItem(kind.code(), value)));
    }
    return items;
  }

  /**
   * Restores exported items, unless that has been done for this copy before. An item that is
   * unknown or invalid counts as lost, and does not affect the others. The copy is noted last, so a
   * call that has failed can be repeated.
   *
   * @param items items whose kinds contain no space
   */
  public synchronized void restore(NoticeRef copy, EntityId former, List<PrivateItem> items)
      throws IOException {
    if (copy.entity().equals(former) || findLost(copy.entity()).isPresent()) {
      return;
    }
    List<String> lost = new ArrayList<>();
    for (PrivateItem each : items) {
      if (!restore(copy, each)) {
        lost.add(each.kind());
      }
    }
    int _ =
        database.executeUpdate(
            "INSERT INTO copied_flight VALUES (?, ?, ?)",
            copy.entity().bytes(),
            former.bytes(),
            String.join(" ", lost));
  }

  private boolean restore(NoticeRef copy, PrivateItem item) throws IOException {
    FlightData kind = FlightData.ofCode(item.kind()).orElse(null);
    try {
      return kind != null && kind.transfer().restorer().restore(store, copy, item.value());
    } catch (JacksonException | IllegalArgumentException _) {
      return false;
    }
  }

  /** Returns the codes of the kinds that a copy did not receive, or empty if it is not a copy. */
  public Optional<List<String>> findLost(EntityId copy) throws IOException {
    return database
        .readFirst(
            "SELECT lost FROM copied_flight WHERE entity = ?",
            row -> row.getString(1),
            (Object) copy.bytes())
        .map(codes -> codes.isEmpty() ? List.of() : List.of(codes.split(" ", -1)));
  }

  /** Returns the flight that a copy replaces, or empty if it is not a copy. */
  public Optional<EntityId> findFormer(EntityId copy) throws IOException {
    return database.readFirst(
        "SELECT former FROM copied_flight WHERE entity = ?",
        row -> new EntityId(row.getBytes(1)),
        (Object) copy.bytes());
  }

  /** Returns the latest copy of a flight, or else the flight itself if it is on this line. */
  Optional<EntityId> findSuccessor(EntityId former) throws IOException {
    return database.readFirst(
        "SELECT entity, rowid AS number FROM copied_flight WHERE former = ?1"
            + " UNION ALL SELECT entity, 0 FROM own_notice WHERE entity = ?1"
            + " ORDER BY number DESC LIMIT 1",
        row -> new EntityId(row.getBytes(1)),
        (Object) former.bytes());
  }
}
