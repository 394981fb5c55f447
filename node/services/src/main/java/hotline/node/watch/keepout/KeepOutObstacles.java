package hotline.node.watch.keepout;

import hotline.alarms.TitleNames;
import hotline.api.view.KeepOutViews;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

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

  /** Names a keep-out with its sender and place, for use in a sentence. It may have been lifted. */
  default Sentence nameOf(String id, String sender) {
    return Sentence.of("obstacle.keep-out", TitleNames.party(sender));
  }

  /**
   * Returns what {@link #nameOf} would, if that is known without a lookup. Alarms use this method.
   */
  default Optional<Sentence> knownNameOf(String id) {
    return Optional.empty();
  }

  /** Returns the name, place and levels of a keep-out, or empty if it is unknown. */
  default Optional<KeepOutViews.KeepOutLabel> labelOf(String id) {
    return Optional.empty();
  }
}
