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
  private static final CotEvents EVENTS = new CotEvents("north", Position.ofDegrees(47, 7));
  private static final TakItem STOP =
      new TakItem.Emergency(
          new TakItem.Identity("hotline.1-9-1-1", "1", LineMode.EXERCISE, "EXERCISE STOP"),
          "EXERCISE STOP",
          null);

  private final TakOutbox outbox = new TakOutbox(EVENTS, List.of());

  private static TakItem shape(int number) {
    Polygon square = (Polygon) new GeometryFactory().toGeometry(new Envelope(7, 8, 46, 47));
    var identity = new TakItem.Identity("hotline." + number, null, LineMode.EXERCISE, "");
    return new TakItem.Shape(identity, "label", "", 0, square, NOW.plusSeconds(400));
  }

  private static List<FakeTakServer.Event> drain(TakOutbox from, long seconds) {
    List<FakeTakServer.Event> events = new ArrayList<>();
    Stream.generate(() -> from.takeNext(NOW.plusSeconds(seconds), seconds * 1_000_000_000L))
        .takeWhile(Optional::isPresent)
        .flatMap(batch -> batch.orElseThrow().events().stream())
        .forEach(
            xml -> events.add(new FakeTakServer.Event(new String(xml, StandardCharsets.UTF_8))));
    assertThat(events).allMatch(event -> event.get("@opex").equals("e"));
    return events;
  }

  private static List<String> types(TakOutbox from, long seconds) {
    return drain(from, seconds).stream().map(event -> event.get("@type")).toList();
  }

  @Test
  void emergencyPrecedesShapesAndIsRenewedWithoutItsChatMessage() {
    outbox.replace(false, List.of(shape(1), shape(2)), _ -> true);
    outbox.replace(true, List.of(STOP), _ -> true);
    assertThat(types(outbox, 0)).containsExactly("b-a-o-tbl", "b-t-f", "u-d-f", "u-d-f");
    outbox.replace(false, List.of(shape(1), shape(2)), _ -> true);
    assertThat(types(outbox, 29)).isEmpty();
    assertThat(types(outbox, 60)).containsExactly("b-a-o-tbl", "u-d-f", "u-d-f");
  }

  @Test
  void shapeExpiresAfterFiveMinutesOrAtItsEnd() {
    outbox.replace(false, List.of(shape(1)), _ -> true);
    assertThat(drain(outbox, 0).getFirst().get("@stale")).isEqualTo("2027-03-04T10:05:00.000Z");
    assertThat(drain(outbox, 200).getFirst().get("@stale")).isEqualTo("2027-03-04T10:06:40.000Z");
  }

  @Test
  void cancellationIsRepeatedUntilOneConnectionHasCarriedItForFiveMinutes() {
    outbox.replace(true, List.of(STOP), _ -> true);
    outbox.replace(true, List.of(), _ -> true);
    assertThat(types(outbox, 0)).containsExactly("b-a-o-can", "b-t-f");
    assertThat(types(outbox, 290)).containsExactly("b-a-o-can");
    outbox.resendAll();
    assertThat(types(outbox, 90_000)).containsExactly("b-a-o-can", "b-t-f");
    assertThat(types(outbox, 90_300)).containsExactly("b-a-o-can");
    assertThat(types(outbox, 90_600)).isEmpty();
    assertThat(outbox.possiblyShown()).isEmpty();
  }

  @Test
  void itemFromBeforeARestartIsWithdrawnOnlyOnceItIsKnownToHaveEnded() {
    TakOutbox restarted = new TakOutbox(EVENTS, List.of(STOP.identity(), shape(1).identity()));
    restarted.replace(true, List.of(), _ -> false);
    assertThat(types(restarted, 0)).isEmpty();
    restarted.replace(false, List.of(), _ -> true);
    assertThat(types(restarted, 1)).containsExactly("t-x-d-d");
    restarted.replace(true, List.of(), _ -> true);
    assertThat(types(restarted, 2)).containsExactly("b-a-o-can", "b-t-f");
  }

  @Test
  void withdrawnShapesAreBoundedAndNeverDisplaceACancellation() {
    outbox.replace(true, List.of(STOP), _ -> true);
    outbox.replace(true, List.of(), _ -> true);
    outbox.replace(
        false, IntStream.range(0, 5_000).mapToObj(TakOutboxTest::shape).toList(), _ -> true);
    outbox.replace(false, List.of(), _ -> true);
    assertThat(outbox.possiblyShown())
        .hasSize(TakOutbox.WITHDRAWALS_MAX + 1)
        .contains(STOP.identity());
  }
}
