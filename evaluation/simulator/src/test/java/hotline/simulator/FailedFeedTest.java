package hotline.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TodoRequest;
import hotline.api.view.NoticeStatus;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.SimReceiver;
import hotline.simulator.world.World;
import hotline.testkit.GateTest;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what sounds at a whole node when its feed fails during several alerts. */
@GateTest
class FailedFeedTest {
  private static final int LEVEL_FT = 25_000;
  private static final int MEETING_S = 155;

  private final World world = new World(new Seed(0), 2);
  private final Machine north = world.machine("north");
  private int second;

  @Test
  void failedFeedSoundsOnceAndTheDangerSoundsAgainWhenItReturns() {
    try (world) {
      SimReceiver receiver = north.installReceiver();
      receiver.setMessages(this::messages);
      new LineSetup(world).createLine();
      declareAndActivate();
      assertThat(acknowledgeWhatSoundsFor(55)).contains(ItemKind.PREDICTED_SEPARATION_LOSS);

      receiver.setSilent(true);
      assertThat(acknowledgeWhatSoundsFor(75)).hasSize(1);
      assertThat(items())
          .extracting(TodoItem::kind)
          .contains(ItemKind.CONTACT_LOST)
          .doesNotContain(ItemKind.PAST_SEPARATION_LOSS, ItemKind.PAST_PROXIMITY);

      receiver.setSilent(false);
      assertThat(acknowledgeWhatSoundsFor(10))
          .filteredOn(ItemKind.SEPARATION_LOSS::equals)
          .hasSize(2);
      assertThat(items()).extracting(TodoItem::kind).doesNotContain(ItemKind.CONTACT_LOST);
    }
  }

  private List<TodoItem> items() {
    return north.api().todo().readList(TodoApi.Patience.LONG).items();
  }

  private List<ItemKind> acknowledgeWhatSoundsFor(int seconds) {
    List<ItemKind> sounded = new ArrayList<>();
    for (int end = second + seconds; second < end; second++) {
      boolean _ = world.runUntil(Duration.ofSeconds(1), () -> false, _ -> {});
      for (TodoItem item : items().stream().filter(TodoItem::sounds).toList()) {
        sounded.add(item.kind());
        var request = new TodoRequest.AcknowledgeItems(List.of(item.key()), "duty", "Ann");
        assertThat(north.api().submit(request).done()).isTrue();
      }
    }
    return sounded;
  }

  private void declareAndActivate() {
    LineApi api = north.api();
    var start = north.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    var circle =
        new NoticeRequest.Volume(
            List.of("47 N 8 E"),
            "15 NM",
            "FL240",
            "FL260",
            start.toString(),
            start.plusSeconds(900).toString(),
            null);
    assertThat(
            api.submit(
                    NoticeRequest.Declare.builder("transit")
                        .label("OURS")
                        .volumes(List.of(circle))
                        .build())
                .done())
        .isTrue();
    boolean _ = world.runUntil(Duration.ofSeconds(3), () -> false, _ -> {});
    String flight = api.notices().notices(false).getFirst().entity();
    assertThat(api.submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED)).done())
        .isTrue();
  }

  /** Returns the reports of two pairs that fly head-on, one of them in North's airspace. */
  private List<String> messages() {
    return Stream.of(
            messagesOf("4B0001", "OURS", 47, 90),
            messagesOf("4B0002", "THEIRS", 47, 270),
            messagesOf("4B0003", "CIVIL1", 49, 90),
            messagesOf("4B0004", "CIVIL2", 49, 270))
        .flatMap(List::stream)
        .toList();
  }

  private List<String> messagesOf(String address, String callsign, int lat, int track) {
    long distanceMm = 1_852_000L * 240 * (MEETING_S - second) / 3_600;
    Position at = Position.ofDegrees(lat, 8).toward((track + 180) % 360 * 1_000L, distanceMm);
    return List.of(
        "MSG,1,,,%s,,,,,,%s,,,,,,,,,,,".formatted(address, callsign),
        "MSG,4,,,%s,,,,,,,,240,%d,,,0,,,,,".formatted(address, track),
        String.format(
            Locale.ROOT,
            "MSG,3,,,%s,,,,,,,%d,,,%.5f,%.5f,,,0,0,0,0",
            address,
            LEVEL_FT,
            at.latNanodegrees() * 1e-9,
            at.lngNanodegrees() * 1e-9));
  }
}
