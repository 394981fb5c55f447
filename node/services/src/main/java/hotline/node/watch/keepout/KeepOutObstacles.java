package hotline.node.watch.keepout;

import hotline.alarms.TitleNames;
import hotline.api.view.KeepOutViews;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/** Supplies the keep-outs that obstruct. Implementations are thread-safe. */
@FunctionalInterface
public interface KeepOutObstacles {
  KeepOutObstacles NONE = () -> new Checked(List.of(), List.of());

  /**
   * The keep-outs that obstruct, and whether there may be others.
   *
   * @param partiesOverLimit the parties that have further keep-outs, which are not checked
   */
  record Checked(List<KeepOutObstacle> obstacles, List<String> partiesOverLimit) {}

  /**
   * Returns the keep-outs of the node's mode that are checked and whose period is not over,
   * including this party's own. Each call scans the messages in memory, so call it once for each
   * search.
   */
  Checked checked();

  /** Returns the obstacles of {@link #checked}, for a caller that never calls anything clear. */
  default List<KeepOutObstacle> obstacles() {
    return checked().obstacles();
  }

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
