package hotline.connectors.tak;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.view.LineMode;
import hotline.testkit.FakeTakServer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Polygon;

class TakOutboxTest {
  private static final Instant NOW = Instant.parse("2027-03-04T10:00:00Z");
  private static final CotEvents EVENT_ENCODER = new CotEvents("north", Position.ofDegrees(47, 7));
  private static final TakItem STOP_EMERGENCY =
      new TakItem.Emergency(
          new TakItem.Identity("hotline.1-9-1-1", "1", LineMode.EXERCISE, "EXERCISE STOP"),
          "EXERCISE STOP",
          null);

  private final TakOutbox outbox = new TakOutbox(EVENT_ENCODER, List.of());

  private static TakItem shape(int number) {
    Polygon square = (Polygon) new GeometryFactory().toGeometry(new Envelope(7, 8, 46, 47));
    var identity = new TakItem.Identity("hotline." + number, null, LineMode.EXERCISE, "");
    return new TakItem.Shape(identity, "label", "", 0, square, NOW.plusSeconds(400));
  }

  private static List<FakeTakServer.Event> takeDueEvents(TakOutbox from, long seconds) {
    List<FakeTakServer.Event> events = new ArrayList<>();
    Stream.generate(() -> from.takeNext(NOW.plusSeconds(seconds), seconds * 1_000_000_000L))
        .takeWhile(Optional::isPresent)
        .flatMap(batch -> batch.orElseThrow().events().stream())
        .forEach(
            xml -> events.add(new FakeTakServer.Event(new String(xml, StandardCharsets.UTF_8))));
    assertThat(events).allMatch(event -> event.get("@opex").equals("e"));
    return events;
  }

  private static List<String> takeDueEventTypes(TakOutbox from, long seconds) {
    return takeDueEvents(from, seconds).stream().map(event -> event.get("@type")).toList();
  }

  @Test
  void emergencyIsSentBeforeShapesAndIsResentWithoutItsChatMessage() {
    outbox.replaceItems(false, List.of(shape(1), shape(2)), _ -> true);
    outbox.replaceItems(true, List.of(STOP_EMERGENCY), _ -> true);
    assertThat(takeDueEventTypes(outbox, 0))
        .containsExactly("b-a-o-tbl", "b-t-f", "u-d-f", "u-d-f");
    outbox.replaceItems(false, List.of(shape(1), shape(2)), _ -> true);
    assertThat(takeDueEventTypes(outbox, 29)).isEmpty();
    assertThat(takeDueEventTypes(outbox, 60)).containsExactly("b-a-o-tbl", "u-d-f", "u-d-f");
  }

  @Test
  void shapeExpiresAfterFiveMinutesOrAtItsEnd() {
    outbox.replaceItems(false, List.of(shape(1)), _ -> true);
    assertThat(takeDueEvents(outbox, 0).getFirst().get("@stale"))
        .isEqualTo("2027-03-04T10:05:00.000Z");
    assertThat(takeDueEvents(outbox, 200).getFirst().get("@stale"))
        .isEqualTo("2027-03-04T10:06:40.000Z");
  }

  @Test
  void cancellationIsRepeatedForFiveMinutesOfOneUninterruptedConnection() {
    outbox.replaceItems(true, List.of(STOP_EMERGENCY), _ -> true);
    outbox.replaceItems(true, List.of(), _ -> true);
    assertThat(takeDueEventTypes(outbox, 0)).containsExactly("b-a-o-can", "b-t-f");
    assertThat(takeDueEventTypes(outbox, 290)).containsExactly("b-a-o-can");
    outbox.resendAll();
    assertThat(takeDueEventTypes(outbox, 90_000)).containsExactly("b-a-o-can", "b-t-f");
    assertThat(takeDueEventTypes(outbox, 90_300)).containsExactly("b-a-o-can");
    assertThat(takeDueEventTypes(outbox, 90_600)).isEmpty();
    assertThat(outbox.itemsPossiblyShownByClients()).isEmpty();
  }

  @Test
  void itemFromBeforeARestartIsWithdrawnOnlyOnceItIsKnownToHaveEnded() {
    TakOutbox restarted =
        new TakOutbox(EVENT_ENCODER, List.of(STOP_EMERGENCY.identity(), shape(1).identity()));
    restarted.replaceItems(true, List.of(), _ -> false);
    assertThat(takeDueEventTypes(restarted, 0)).isEmpty();
    restarted.replaceItems(false, List.of(), _ -> true);
    assertThat(takeDueEventTypes(restarted, 1)).containsExactly("t-x-d-d");
    restarted.replaceItems(true, List.of(), _ -> true);
    assertThat(takeDueEventTypes(restarted, 2)).containsExactly("b-a-o-can", "b-t-f");
  }

  @Test
  void shapeWithdrawalsAreLimitedAndNeverEvictAnEmergencyCancellation() {
    outbox.replaceItems(true, List.of(STOP_EMERGENCY), _ -> true);
    outbox.replaceItems(true, List.of(), _ -> true);
    outbox.replaceItems(
        false, IntStream.range(0, 5_000).mapToObj(TakOutboxTest::shape).toList(), _ -> true);
    outbox.replaceItems(false, List.of(), _ -> true);
    assertThat(outbox.itemsPossiblyShownByClients())
        .hasSize(TakOutbox.PENDING_WITHDRAWALS_MAX + 1)
        .contains(STOP_EMERGENCY.identity());
  }
}
