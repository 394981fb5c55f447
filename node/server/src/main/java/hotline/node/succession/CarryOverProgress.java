package hotline.node.succession;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which steps of a {@link CarryOver} are done. A step stays done in memory if the disk
 * fails, so that a full disk does not make the node repeat a STOP. This class is not thread-safe.
 */
final class CarryOverProgress {
  private static final Logger LOG = LoggerFactory.getLogger(CarryOverProgress.class);

  private final CarryOverFolder folder;
  private final Set<String> doneCodes = new HashSet<>();

  CarryOverProgress(CarryOverFolder folder) {
    this.folder = folder;
  }

  /**
   * Reloads the completed steps from disk, to learn which warnings an administrator has dismissed.
   */
  void refresh() throws IOException {
    doneCodes.addAll(folder.readDone());
  }

  boolean isDone(String code) {
    return doneCodes.contains(code);
  }

  /** Returns the rest of each code that is done and has a prefix. */
  List<String> doneAfter(String prefix) {
    return doneCodes.stream()
        .filter(each -> each.startsWith(prefix))
        .map(each -> each.substring(prefix.length()))
        .sorted()
        .toList();
  }

  void markDone(String code) {
    markDone(List.of(code));
  }

  void markDone(List<String> codes) {
    if (doneCodes.addAll(codes)) {
      try {
        folder.markDone(codes);
      } catch (IOException e) {
        LOG.atError().setCause(e).log("cannot save the progress of the change of line");
      }
    }
  }
}
