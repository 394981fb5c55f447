package hotline.node.details;

import hotline.line.base.EntityId;
import hotline.line.disclosure.Telemetry;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the last reported positions of other parties' deviating aircraft, in memory only. This
 * class is thread-safe.
 */
final class TelemetryStore {
  /**
   * The maximum number of aircraft whose positions are stored for one party. It is far more than
   * are expected to deviate at once. When it is exceeded, the party's least recently reported
   * aircraft is evicted.
   */
  static final int MAX_AIRCRAFT_PER_PARTY = 1_000;

  /**
   * The latest position report for each notice, grouped by party. Each party's reports are in order
   * of arrival. Guarded by this object's lock.
   */
  private final Map<String, Map<EntityId, ReceivedReport>> reportsByParty = new HashMap<>();

  /** A position report and its arrival time according to this node's clock. */
  private record ReceivedReport(Telemetry telemetry, Instant receivedAt) {}

  /** Stores a report, unless a newer one for the same notice has already arrived. */
  synchronized void put(String party, Telemetry telemetry, Instant receivedAt) {
    Map<EntityId, ReceivedReport> latest =
        reportsByParty.computeIfAbsent(party, _ -> new LinkedHashMap<>());
    EntityId entity = telemetry.notice().entity();
    ReceivedReport previous = latest.remove(entity);
    boolean older = previous != null && previous.telemetry().atUs() > telemetry.atUs();
    latest.put(entity, older ? previous : new ReceivedReport(telemetry, receivedAt));
    if (latest.size() > MAX_AIRCRAFT_PER_PARTY) {
      latest.remove(latest.keySet().iterator().next());
    }
  }

  /** Returns the latest report for a notice, if it had arrived by the given time. */
  synchronized Optional<Telemetry> latestReport(String party, EntityId entity, Instant at) {
    return Optional.ofNullable(reportsByParty.getOrDefault(party, Map.of()).get(entity))
        .filter(report -> !report.receivedAt().isAfter(at))
        .map(ReceivedReport::telemetry);
  }
}
