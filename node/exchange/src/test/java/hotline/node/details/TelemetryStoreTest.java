package hotline.node.details;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.disclosure.Telemetry;
import hotline.node.base.Micros;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TelemetryStoreTest {
  private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
  private static final EntityId NOTICE_ID = new EntityId(new byte[EntityId.LENGTH_BYTES]);

  private final TelemetryStore store = new TelemetryStore();

  private static Telemetry telemetry(Instant senderTime) {
    return telemetry(NOTICE_ID, senderTime);
  }

  private static Telemetry telemetry(EntityId noticeId, Instant senderTime) {
    return new Telemetry(
        new NoticeRef(noticeId, 1),
        Micros.fromInstant(senderTime),
        new Position(0, 0),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Checks that a position report is visible from the time at which it was received, not from the
   * time that its sender states. A sender whose clock is ahead must not hide its aircraft, and a
   * query about the past must not show later reports.
   */
  @Test
  void telemetryIsVisibleFromItsTimeOfReceipt() {
    Telemetry ahead = telemetry(NOW.plusSeconds(600));
    store.put("south", ahead, NOW);
    assertThat(store.latestReport("south", NOTICE_ID, NOW)).contains(ahead);
    assertThat(store.latestReport("south", NOTICE_ID, NOW.minusSeconds(1))).isEmpty();
  }

  @Test
  void outOfOrderTelemetryIsIgnored() {
    Telemetry later = telemetry(NOW);
    store.put("south", later, NOW);
    store.put("south", telemetry(NOW.minusSeconds(10)), NOW.plusSeconds(1));
    assertThat(store.latestReport("south", NOTICE_ID, NOW.plusSeconds(1))).contains(later);
  }

  @Test
  void floodFromOnePartyDoesNotEvictOthers() {
    Telemetry fromEast = telemetry(NOW);
    store.put("east", fromEast, NOW);
    for (int i = 0; i <= TelemetryStore.MAX_AIRCRAFT_PER_PARTY; i++) {
      byte[] id = new byte[EntityId.LENGTH_BYTES];
      ByteBuffer.wrap(id).putInt(i);
      store.put("south", telemetry(new EntityId(id), NOW), NOW);
    }
    assertThat(store.latestReport("east", NOTICE_ID, NOW)).contains(fromEast);
    assertThat(store.latestReport("south", NOTICE_ID, NOW))
        .as("the flooding party's oldest report")
        .isEmpty();
  }
}
