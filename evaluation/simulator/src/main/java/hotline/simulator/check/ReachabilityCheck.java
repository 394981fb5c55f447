package hotline.simulator.check;

import hotline.api.view.Views;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Checks that a node warns of an unreachable party after a sustained outage, and clears the warning
 * once the link works again.
 */
final class ReachabilityCheck {
  /**
   * The time within which a node must clear its warning about an unreachable party once the link
   * works again. It allows 2 s between probes, plus simulated network and disk delays.
   */
  private static final Duration WARNING_CLEAR_DEADLINE = Duration.ofSeconds(4);

  /**
   * The time within which a node must warn that a party is unreachable. The node normally warns
   * after 15 s; the margin allows for a slow node, which underestimates the elapsed time.
   */
  private static final Duration WARNING_RAISE_DEADLINE = Duration.ofSeconds(20);

  private final World world;

  ReachabilityCheck(World world) {
    this.world = world;
  }

  /**
   * Checks that the given node warns about exactly those parties that it cannot reach, allowing for
   * the deadlines.
   */
  void checkUnreachablePartyWarnings(
      Machine from, List<Views.Trouble> warnings, Predicate<Machine> isLiar) {
    long nowNs = world.eventQueue().nowNs();
    for (Machine to : world.machinesByParty()) {
      if (to == from || isLiar.test(to)) {
        continue;
      }
      boolean reported =
          warnings.stream().anyMatch(each -> each.code().equals("not-reachable-" + to.party()));
      long reachableSinceNs =
          Math.max(
              world.network().losslessSinceNs(from.party(), to.party()),
              Math.max(from.upSinceNs(), to.upSinceNs()));
      long cutSinceNs =
          Math.max(world.network().cutAtNsByLink(from.party(), to.party()), from.upSinceNs());
      if (reported && reachableSinceNs < nowNs - WARNING_CLEAR_DEADLINE.toNanos()) {
        world.reportViolation(
            from.party() + " still reports as unreachable the reachable party " + to.party());
      } else if (!reported && cutSinceNs < nowNs - WARNING_RAISE_DEADLINE.toNanos()) {
        world.reportViolation(from.party() + " does not report that it cannot reach " + to.party());
      }
    }
  }
}
