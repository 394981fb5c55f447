package hotline.simulator.check;

import hotline.node.api.Views;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** A node says that a party is not reachable if that is so for long enough, and only then. */
final class ReachabilityCheck {
  /** The wait between two calls, 2 s, and the time that simulated calls and disks take. */
  private static final Duration ENDS_WITHIN = Duration.ofSeconds(4);

  /** 15 s where all goes well; a node that is slow itself counts less time than there was. */
  private static final Duration TOLD_WITHIN = Duration.ofSeconds(20);

  private final World world;

  ReachabilityCheck(World world) {
    this.world = world;
  }

  /** Checks the warnings that {@code from} shows now. */
  void look(Machine from, List<Views.Trouble> troubles, Predicate<Machine> liar) {
    long nowNs = world.agenda().nowNs();
    for (Machine to : world.machines()) {
      if (to == from || liar.test(to)) {
        continue;
      }
      boolean told =
          troubles.stream().anyMatch(each -> each.code().equals("not-reachable-" + to.party()));
      long cleanNs =
          Math.max(
              world.network().cleanSinceNs(from.party(), to.party()),
              Math.max(from.upSinceNs(), to.upSinceNs()));
      long cutNs = Math.max(world.network().cutSinceNs(from.party(), to.party()), from.upSinceNs());
      if (told && cleanNs < nowNs - ENDS_WITHIN.toNanos()) {
        world.violated(from.party() + " does not see that it reaches " + to.party());
      } else if (!told && cutNs < nowNs - TOLD_WITHIN.toNanos()) {
        world.violated(from.party() + " does not say that it cannot reach " + to.party());
      }
    }
  }
}
