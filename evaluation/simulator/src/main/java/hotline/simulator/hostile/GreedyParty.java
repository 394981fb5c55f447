package hotline.simulator.hostile;

import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.node.base.Micros;
import hotline.record.statement.Incarnation;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.World;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A party that does not lie, but submits as much as the other nodes admit. It sends bursts of
 * STOPs, and declares very large notices.
 */
final class GreedyParty extends DishonestParty {
  private static final int BURST_PAUSE_MAX_S = 120;
  private static final int STOPS_PER_BURST_MAX = 20;
  private static final int NOTICES_PER_BURST_MAX = 5;

  GreedyParty(World world, LineSetup lineSetup, String party) {
    super(world, lineSetup, party);
  }

  @Override
  public void startMisbehaving() {
    repeatAtRandomIntervals(BURST_PAUSE_MAX_S, party() + " floods", this::sendStopBurst);
    repeatAtRandomIntervals(BURST_PAUSE_MAX_S, party() + " plans", this::declareLargeNotices);
  }

  private void sendStopBurst() {
    Incarnation incarnation = randomIncarnation();
    int count = 1 + random.nextIntBelow(STOPS_PER_BURST_MAX);
    world.eventQueue().appendToTrace(party() + " says STOP " + count + " times");
    for (int i = 0; i < count; i++) {
      broadcast(
          Forgeries.signStop(
              genesis.lineId(),
              party(),
              incarnation,
              i,
              Micros.fromInstant(machine.clock().instant()),
              keys.node()));
    }
  }

  private void declareLargeNotices() {
    Instant start = machine.clock().instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(300);
    NoticeRequest.Volume largeVolume =
        new NoticeRequest.Volume(
            List.of("47.25N 8.25E"),
            "60 NM",
            "0 ft STD",
            "60000 ft STD",
            start.toString(),
            start.plusSeconds(36_000).toString(),
            null);
    for (int i = random.nextIntBelow(NOTICES_PER_BURST_MAX); i >= 0 && machine.isUp(); i--) {
      Reply reply =
          machine
              .api()
              .submit(
                  NoticeRequest.Declare.builder("transit").volumes(List.of(largeVolume)).build());
      world
          .eventQueue()
          .appendToTrace(party() + " declares: " + reply.state() + " " + reply.code());
    }
  }
}
