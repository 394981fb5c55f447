package hotline.node.own;

import hotline.airspace.TimeInterval;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlownRoute;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import hotline.record.merkle.Merkle;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores which flights are periods of an imported area. The periods of an area that continues form
 * a series, and each holds the request from which further ones can be declared. A period that has
 * no series says that nothing follows from it.
 *
 * <p>A period is stored before its flight is signed, so only the record shows whether it has been
 * declared. This class is thread-safe.
 */
public final class AreaPeriodStore {
  static final List<String> SCHEMA_SQL =
      List.of(
          "CREATE TABLE IF NOT EXISTS area_period (entity BLOB NOT NULL PRIMARY KEY,"
              + " version INTEGER NOT NULL, start_us INTEGER NOT NULL, end_us INTEGER NOT NULL,"
              + " series TEXT, request TEXT) STRICT",
          "CREATE INDEX IF NOT EXISTS area_period_series ON area_period (series)");

  private static final String DETACH_SQL = "UPDATE area_period SET series = NULL, request = NULL";

  /**
   * A period of a series.
   *
   * @param times the times for which it was declared, whatever has become of the flight since
   */
  public record Period(String series, NoticeRef flight, TimeInterval times) {}

  private record Row(long startUs, long endUs, @Nullable String series, @Nullable String request) {}

  private final NodeDatabase database;
  private final EnteredFlightStore enteredFlights;

  AreaPeriodStore(NodeDatabase database, EnteredFlightStore enteredFlights) {
    this.database = database;
    this.enteredFlights = enteredFlights;
  }

  /**
   * Stores a flight that is about to be declared, if it is a period of an imported area. An
   * amendment that states another continuation ends the series of which the flight was a period.
   */
  public void save(NoticeRef flight, NoticeRequest.Declare request, FlownRoute flown)
      throws IOException {
    NoticeRequest.Continuation continuation = request.continuation();
    if (continuation == null && !(flight.version() == 1 && enteredFlights.isReservation(request))) {
      return;
    }
    String series = request.continues() ? seriesOf(request.withoutBlocks()) : null;
    String json =
        series == null ? null : JsonMapper.shared().writeValueAsString(request.withoutBlocks());
    long endUs =
        flown.volumes().stream()
            .mapToLong(each -> each.volume().times().endUs())
            .max()
            .orElseThrow();
    database.inTransaction(() -> {
      int _ =
          database.executeUpdate(
              DETACH_SQL
                  + " WHERE series IS NOT ?"
                  + " AND series = (SELECT series FROM area_period WHERE entity = ?)",
              series,
              flight.entity().bytes());
      write(flight, new Row(flown.startUs(), endUs, series, json));
    });
  }

  /** Omits the ceilings, because another import may measure them from another elevation. */
  private static String seriesOf(NoticeRequest.Declare request) {
    List<?> areas =
        request.volumes().stream()
            .map(each -> Arrays.asList(each.outline(), each.radius(), each.floor()))
            .toList();
    return Merkle.leaf(
            JsonMapper.shared()
                .writeValueAsBytes(Arrays.asList(request.label(), request.continuation(), areas)))
        .hex();
  }

  private void write(NoticeRef flight, Row row) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO area_period VALUES (?, ?, ?, ?, ?, ?)",
            flight.entity().bytes(),
            flight.version(),
            row.startUs(),
            row.endUs(),
            row.series(),
            row.request());
  }

  /** Returns the periods of all series. */
  public List<Period> periods() throws IOException {
    return database.read(
        "SELECT series, entity, version, start_us, end_us FROM area_period WHERE series NOT NULL",
        row ->
            new Period(
                row.getString(1),
                new NoticeRef(new EntityId(row.getBytes(2)), row.getLong(3)),
                new TimeInterval(row.getLong(4), row.getLong(5))));
  }

  /** Returns the request of a period, unless it has left its series. */
  public Optional<NoticeRequest.Declare> requestOf(Period period) throws IOException {
    return findRow(period.flight().entity())
        .map(Row::request)
        .map(json -> JsonMapper.shared().readValue(json, NoticeRequest.Declare.class));
  }

  /** Removes periods from their series, all or none. */
  public void detach(List<Period> periods) throws IOException {
    if (periods.isEmpty()) {
      return;
    }
    database.inTransaction(() -> {
      for (Period each : periods) {
        int _ =
            database.executeUpdate(
                DETACH_SQL + " WHERE entity = ? AND series = ?",
                each.flight().entity().bytes(),
                each.series());
      }
    });
  }

  /** Returns the reservations that release 0.10.0 declared, which did not store their ends. */
  public List<EntityId> reservationsWithoutEnd() throws IOException {
    return database.read(
        "SELECT entity FROM flight_source WHERE reservation"
            + " AND entity NOT IN (SELECT entity FROM area_period)",
        row -> new EntityId(row.getBytes(1)));
  }

  public boolean contains(EntityId flight) throws IOException {
    return findRow(flight).isPresent();
  }

  private Optional<Row> findRow(EntityId flight) throws IOException {
    return database.readFirst(
        "SELECT start_us, end_us, series, request FROM area_period WHERE entity = ?",
        row -> new Row(row.getLong(1), row.getLong(2), row.getString(3), row.getString(4)),
        (Object) flight.bytes());
  }

  Optional<String> export(EntityId flight) throws IOException {
    return findRow(flight).map(ExportedValues::write);
  }

  void restore(NoticeRef copy, String value) throws IOException {
    Row row = ExportedValues.read(value, Row.class);
    String request = row.request();
    if (TimeInterval.check(row.startUs(), row.endUs()).isPresent()
        || (request != null
            && !JsonMapper.shared().readValue(request, NoticeRequest.Declare.class).continues())) {
      throw new IllegalArgumentException("invalid period");
    }
    write(copy, row);
  }
}
