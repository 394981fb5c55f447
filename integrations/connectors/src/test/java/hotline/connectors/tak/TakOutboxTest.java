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
import java.util.function.Predicate;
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
          null,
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

  private static TakItem emergency(String id, String text) {
    var identity = new TakItem.Identity("hotline." + id, id, LineMode.EXERCISE, "STOP " + id);
    return new TakItem.Emergency(identity, "Summary.", text, null);
  }

  /**
   * Simulates connections to a server that closes on the rejected events, until one connection
   * survives. Returns the accepted events, with "closed" for each lost connection.
   */
  private List<String> runConnections(long seconds, Predicate<String> rejected) {
    List<String> log = new ArrayList<>();
    long nowNs = seconds * 1_000_000_000L;
    while (log.size() < 1_000) {
      List<TakOutbox.Batch> burst =
          Stream.generate(() -> outbox.takeNext(NOW, nowNs))
              .takeWhile(Optional::isPresent)
              .map(Optional::orElseThrow)
              .toList();
      if (burst.isEmpty()) {
        return log;
      }
      List<String> events =
          burst.stream()
              .map(each -> new String(each.events().getFirst(), StandardCharsets.UTF_8))
              .toList();
      events.stream().takeWhile(rejected.negate()).forEach(log::add);
      if (events.stream().anyMatch(rejected)) {
        // The responses to the pings of this burst are lost with the connection.
        var _ = outbox.suspectUnconfirmedItems(nowNs);
        outbox.resendAll();
        log.add("closed");
      } else {
        outbox.confirmThrough(burst.getLast().number());
      }
    }
    throw new AssertionError("the outbox reconnects without end");
  }

  @Test
  void rejectedItemsAreSetAsideAndRetriedRarelyWhileAllOthersAreSent() {
    outbox.replaceItems(true, List.of(emergency("bad", "a"), emergency("good", "b")), _ -> true);
    outbox.replaceItems(false, List.of(shape(1), shape(2), shape(3)), _ -> true);
    Predicate<String> rejected = xml -> xml.contains("hotline.bad") || xml.contains("hotline.2");
    List<String> log = runConnections(0, rejected);
    assertThat(log.get(2)).as("after the burst and one failed trial").contains("STOP good");
    assertThat(String.join("", log.subList(log.lastIndexOf("closed"), log.size())))
        .contains("STOP good", "hotline.1", "hotline.3");
    assertThat(outbox.setAsideItems()).containsExactly("STOP bad", "label");
    assertThat(runConnections(119, rejected)).doesNotContain("closed");
    assertThat(runConnections(120, rejected)).containsOnlyOnce("closed");
    var _ = runConnections(240, _ -> false);
    var _ = runConnections(360, _ -> false);
    assertThat(outbox.setAsideItems()).isEmpty();
  }

  @Test
  void emergencyWhoseTextIsRejectedIsSentWithoutIt() {
    outbox.replaceItems(true, List.of(emergency("1", "forbidden")), _ -> true);
    assertThat(runConnections(0, xml -> xml.contains("forbidden")).getLast())
        .contains("Summary. Text: see Hotline.");
    assertThat(outbox.setAsideItems()).isEmpty();
    assertThat(runConnections(60, xml -> xml.contains("forbidden"))).hasSize(1);
  }

  @Test
  void newEmergencyDoesNotWaitForATrial() {
    outbox.replaceItems(false, List.of(shape(1), shape(2)), _ -> true);
    assertThat(takeDueEventTypes(outbox, 0)).hasSize(2);
    assertThat(outbox.suspectUnconfirmedItems(0)).isFalse();
    outbox.resendAll();
    assertThat(takeDueEventTypes(outbox, 1)).containsExactly("u-d-f");
    outbox.replaceItems(true, List.of(STOP_EMERGENCY), _ -> true);
    assertThat(takeDueEventTypes(outbox, 1)).containsExactly("b-a-o-tbl", "b-t-f");
    assertThat(takeDueEventTypes(outbox, 5)).as("without a confirmation").containsExactly("u-d-f");
  }

  @Test
  void shapeThatCannotBeEncodedIsSetAside() {
    var identity = new TakItem.Identity("hotline.0", null, LineMode.EXERCISE, "");
    Polygon empty = new GeometryFactory().createPolygon();
    TakItem broken = new TakItem.Shape(identity, "broken", "", 0, empty, NOW);
    outbox.replaceItems(false, List.of(broken, shape(1)), _ -> true);
    assertThat(takeDueEventTypes(outbox, 0)).containsExactly("u-d-f");
    assertThat(outbox.setAsideItems()).containsExactly("broken");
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
