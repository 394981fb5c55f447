package hotline.node.own;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.flight.life.FlightFact;
import hotline.flight.life.FlightFact.DidNotTakeOff;
import hotline.flight.life.FlightFact.Press;
import hotline.flight.life.FlightFact.RealTimeDeclared;
import hotline.flight.life.FlightFact.ReleaseAccepted;
import hotline.flight.life.FlightFact.Retracted;
import hotline.flight.life.FlightFact.TimeUnknown;
import hotline.flight.life.FlightFact.TookOff;
import hotline.flight.life.FlightFact.WaitAccepted;
import hotline.flight.life.FlightLife;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import hotline.text.json.JsonMappers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the {@link FlightLife} of each of this party's flights. A life belongs to the flight and
 * not to a version, so no amendment changes it.
 *
 * <p>This class is thread-safe. Reading never waits for the disk.
 */
public final class FlightLifeStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS flight_life (entity BLOB NOT NULL PRIMARY KEY, life TEXT NOT"
          + " NULL) STRICT";

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
  private interface NamedByKind {}

  private static final JsonMapper JSON =
      JsonMappers.builder()
          .addMixIn(Press.class, NamedByKind.class)
          .registerSubtypes(Press.class.getPermittedSubclasses())
          .registerSubtypes(FlightFact.OnGroundPress.class.getPermittedSubclasses())
          .build();

  /** An accepted option as it is exported. It says whether it belongs to the exported version. */
  private record ExportedOption(long takeOffUs, boolean waits, boolean current) {}

  /** A report about the take-off as it is exported. */
  private record ExportedReport(Press press, boolean owesAmendment) {}

  /** The time of a take-off as releases up to 0.10.0 have stored and exported it. */
  record ReleasedTime(long atUs, long lat, long lng, boolean retracted) {}

  private final NodeDatabase database;
  private final Map<EntityId, FlightLife> livesByFlight = new ConcurrentHashMap<>();
  private final AtomicLong pressCount = new AtomicLong();

  FlightLifeStore(NodeDatabase database) throws IOException {
    this.database = database;
    for (var row :
        database.read(
            "SELECT entity, life FROM flight_life",
            it -> Map.entry(new EntityId(it.getBytes(1)), it.getString(2)))) {
      livesByFlight.put(row.getKey(), parse(row.getValue()));
    }
  }

  /** A damaged life may have held a take-off, so it leaves the flight in doubt. */
  private static FlightLife parse(String json) {
    try {
      return JSON.readValue(json, FlightLife.class);
    } catch (JacksonException e) {
      LoggerFactory.getLogger(FlightLifeStore.class).warn("a flight's life is damaged", e);
      return FlightLife.NEW.after(new Retracted(0));
    }
  }

  static Press toPress(long version, long takeOffUs, boolean waits) {
    return waits
        ? new WaitAccepted(0, version, takeOffUs)
        : new ReleaseAccepted(0, version, takeOffUs);
  }

  /** A time that is retracted beside an accepted option was retracted by that option. */
  void adopt(EntityId flight, ReleasedTime time) throws IOException {
    update(
        flight,
        life ->
            !time.retracted
                ? life.after(new TookOff(0, time.atUs, new Position(time.lat, time.lng), true))
                    .after(new RealTimeDeclared())
                : life.press() == null ? life.after(new Retracted(0)) : life);
  }

  public FlightLife of(EntityId flight) {
    return livesByFlight.getOrDefault(flight, FlightLife.NEW);
  }

  public Map<EntityId, FlightLife> all() {
    return Map.copyOf(livesByFlight);
  }

  /** Returns a number that increases whenever the press of a flight changes. */
  public long pressCount() {
    return pressCount.get();
  }

  /** Changes a flight's life. The change is durable when this method returns. */
  public synchronized void update(EntityId flight, UnaryOperator<FlightLife> change)
      throws IOException {
    FlightLife earlier = of(flight);
    FlightLife next = change.apply(earlier);
    if (!next.equals(earlier)) {
      int _ =
          database.executeUpdate(
              "INSERT OR REPLACE INTO flight_life VALUES (?, ?)",
              flight.bytes(),
              JSON.writeValueAsString(next));
      livesByFlight.put(flight, next);
      pressCount.addAndGet(Objects.equals(next.press(), earlier.press()) ? 0 : 1);
    }
  }

  /** Removes the lives of all flights that can no longer be flown. */
  void retain(Predicate<EntityId> isInUse) throws IOException {
    for (EntityId each : List.copyOf(livesByFlight.keySet())) {
      if (!isInUse.test(each)) {
        int _ =
            database.executeUpdate(
                "DELETE FROM flight_life WHERE entity = ?", (Object) each.bytes());
        livesByFlight.remove(each);
      }
    }
  }

  Optional<String> exportOption(NoticeRef flight) {
    ExportedOption option =
        switch (of(flight.entity()).press()) {
          case WaitAccepted it ->
              new ExportedOption(it.takeOffUs(), true, it.version() == flight.version());
          case ReleaseAccepted it ->
              new ExportedOption(it.takeOffUs(), false, it.version() == flight.version());
          case null, default -> null;
        };
    return Optional.ofNullable(option).map(ExportedValues::write);
  }

  void restoreOption(NoticeRef copy, String value) throws IOException {
    ExportedOption saved = ExportedValues.read(value, ExportedOption.class);
    Press press = toPress(saved.current ? copy.version() : 0, saved.takeOffUs, saved.waits);
    update(copy.entity(), life -> life.after(press));
  }

  Optional<String> exportReport(EntityId flight) {
    FlightLife life = of(flight);
    return Optional.ofNullable(life.press())
        .filter(FlightLifeStore::isReport)
        .map(press -> JSON.writeValueAsString(new ExportedReport(press, life.owesAmendment())));
  }

  private static boolean isReport(@Nullable Press press) {
    return switch (press) {
      case TookOff _, TimeUnknown _, Retracted _, DidNotTakeOff _ -> true;
      case null, default -> false;
    };
  }

  /** Restores a report, or throws an unchecked exception if it is invalid. */
  void restoreReport(EntityId copy, String value) throws IOException {
    if (!JSON.readTree(value).has("press")) {
      ReleasedTime saved = ExportedValues.read(value, ReleasedTime.class);
      requireInRange(saved.atUs);
      adopt(copy, saved);
      return;
    }
    ExportedReport saved = JSON.readValue(value, ExportedReport.class);
    if (!isReport(saved.press) || (saved.press instanceof TookOff it && it.origin() == null)) {
      throw new IllegalArgumentException("the value is not a report about a take-off");
    }
    requireInRange(saved.press instanceof TookOff it ? it.atUs() : saved.press.madeUs());
    update(
        copy,
        life ->
            saved.owesAmendment
                ? life.after(saved.press)
                : life.after(saved.press).after(new RealTimeDeclared()));
  }

  private static void requireInRange(long atUs) {
    var _ = new TimeInterval(atUs, atUs + 1);
  }
}
