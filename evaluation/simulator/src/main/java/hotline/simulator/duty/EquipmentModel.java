package hotline.simulator.duty;

import hotline.simulator.world.Machine;
import hotline.simulator.world.SimReceiver;
import hotline.simulator.world.World;
import java.util.function.Predicate;

/**
 * Models the equipment failures that each party's to-do list must show: unreachable peers and
 * silent traffic feeds.
 */
final class EquipmentModel {
  /**
   * The number of simulated seconds (ticks) within which a node must report an unreachable peer.
   * The node waits 15 s after a failed probe, and that probe can come 5 s after the link fails.
   */
  private static final int UNREACHABLE_PEER_WARNING_GRACE_TICKS = 22;

  /**
   * The number of simulated seconds (ticks) within which a node must clear its warning about an
   * unreachable peer after the link is restored. The node probes the peer at least every 5 s.
   */
  private static final int PEER_RECOVERY_GRACE_TICKS = 7;

  /**
   * The number of simulated seconds (ticks) within which a node must report a silent traffic feed.
   * The node waits a minute, because a working feed is also silent when there is no traffic.
   */
  private static final int SILENT_FEED_WARNING_GRACE_TICKS = 63;

  /**
   * The number of simulated seconds (ticks) within which a node must clear its warning after a
   * silent traffic feed resumes. It includes the time to reconnect.
   */
  private static final int FEED_RECOVERY_GRACE_TICKS = 5;

  private final World world;
  private final TickHistory tickHistory;
  private final PropagationModel propagation;

  EquipmentModel(World world, TickHistory tickHistory, PropagationModel propagation) {
    this.world = world;
    this.tickHistory = tickHistory;
    this.propagation = propagation;
  }

  void checkTodoList(TodoListSnapshot todoList, Predicate<Machine> isHonest) {
    for (Machine peer : world.machinesByParty()) {
      if (peer != todoList.machine() && isHonest.test(peer)) {
        checkUnreachablePeerItem(todoList, peer);
      }
    }
    todoList.machine().receiver().ifPresent(receiver -> checkSilentFeedItem(todoList, receiver));
  }

  private void checkSilentFeedItem(TodoListSnapshot todoList, SimReceiver receiver) {
    int ticks = receiver.isSilent() ? SILENT_FEED_WARNING_GRACE_TICKS : FEED_RECOVERY_GRACE_TICKS;
    if (!tickHistory.haveTicksElapsedSince(
        ticks, receiver.lastStoppedOrResumedAtNs(), todoList.machine().upSinceNs())) {
      return;
    }
    boolean shown = todoList.hasSilentFeedItem(SimReceiver.FEED_NAME);
    if (!receiver.isSilent()) {
      todoList.assertNotShown(shown, "a working feed as faulty");
    } else if (receiver.hasReportedSinceNodeStart()) {
      todoList.assertShown(
          todoList.hasAlarmForFeed(SimReceiver.FEED_NAME), "the alarm for the silent feed");
    } else {
      todoList.assertShown(shown, "the silent feed");
    }
  }

  private void checkUnreachablePeerItem(TodoListSnapshot todoList, Machine peer) {
    Machine machine = todoList.machine();
    boolean shown = todoList.hasUnreachablePeerItem(peer.party());
    long unreachableSinceNs =
        Math.min(peer.downSinceNs(), world.network().cutAtNsByLink(machine.party(), peer.party()));
    if (tickHistory.haveTicksElapsedSince(
        UNREACHABLE_PEER_WARNING_GRACE_TICKS, unreachableSinceNs, machine.upSinceNs())) {
      todoList.assertShown(shown, "the unreachable peer " + peer.party());
    } else if (tickHistory.haveTicksElapsedSince(
        PEER_RECOVERY_GRACE_TICKS, propagation.linkWorkingSinceNs(machine, peer))) {
      todoList.assertNotShown(shown, "a reachable peer as unreachable: " + peer.party());
    }
  }
}
