package hotline.node.keepout;

import java.util.List;

/** Supplies the keep-outs that obstruct. Implementations are thread-safe. */
@FunctionalInterface
public interface KeepOutObstacles {
  KeepOutObstacles NONE = List::of;

  /**
   * Returns the keep-outs of the node's mode that are checked and whose period is not over,
   * including this party's own. Each call scans the messages in memory, so call it once for each
   * search.
   */
  List<KeepOutObstacle> obstacles();
}
