package hotline.simulator.duty;

import hotline.simulator.world.Machine;
import hotline.simulator.world.SimReceiver;
import hotline.simulator.world.World;
import java.util.function.Predicate;

/** The failures of equipment that each room must show: dead peers and silent receivers. */
final class EquipmentModel {
  /** A dead peer is to be reported after 15 s, counted from a probe that can be 5 s later. */
  private static final int DEAD_PEER_TICKS = 22;

  /** One probe, at most 5 s after the link has returned, ends the report. */
  private static final int LIVE_PEER_TICKS = 7;

  /** An empty sky and a dead receiver look alike, so silence is a fault only after a minute. */
  private static final int DEAD_FEED_TICKS = 63;

  /** The node may have to reconnect before the first report ends the fault. */
  private static final int LIVE_FEED_TICKS = 5;

  private final World world;
  private final TickHistory history;
  private final Propagation propagation;

  EquipmentModel(World world, TickHistory history, Propagation propagation) {
    this.world = world;
    this.history = history;
    this.propagation = propagation;
  }

  void compare(Screen screen, Predicate<Machine> honest) {
    for (Machine peer : world.machines()) {
      if (peer != screen.room() && honest.test(peer)) {
        comparePeer(screen, peer);
      }
    }
    screen.room().receiver().ifPresent(receiver -> compareFeed(screen, receiver));
  }

  private void compareFeed(Screen screen, SimReceiver receiver) {
    int ticks = receiver.isSilent() ? DEAD_FEED_TICKS : LIVE_FEED_TICKS;
    if (!history.hasLasted(ticks, receiver.changedNs(), screen.room().upSinceNs())) {
      return;
    }
    boolean shown = screen.hasDeadFeed(SimReceiver.FEED);
    if (!receiver.isSilent()) {
      screen.forbid(shown, "a working feed as faulty");
    } else if (receiver.hasReported()) {
      screen.require(screen.soundsForFeed(SimReceiver.FEED), "the alarm for the silent feed");
    } else {
      screen.require(shown, "the silent feed");
    }
  }

  private void comparePeer(Screen screen, Machine peer) {
    Machine room = screen.room();
    boolean shown = screen.hasUnreachablePeer(peer.party());
    long deadNs =
        Math.min(peer.downSinceNs(), world.network().cutSinceNs(room.party(), peer.party()));
    if (history.hasLasted(DEAD_PEER_TICKS, deadNs, room.upSinceNs())) {
      screen.require(shown, "the unreachable peer " + peer.party());
    } else if (history.hasLasted(LIVE_PEER_TICKS, propagation.openSinceNs(room, peer))) {
      screen.forbid(shown, "a reachable peer as unreachable: " + peer.party());
    }
  }
}
