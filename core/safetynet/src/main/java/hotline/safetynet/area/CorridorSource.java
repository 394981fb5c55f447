package hotline.safetynet.area;

import hotline.line.base.NoticeRef;
import java.util.Map;

/** Supplies the paths of flights, which the node reads from its storage. */
public interface CorridorSource {
  /** Returns what is known of a flight's path. */
  DeclaredCorridor corridorOf(NoticeRef flight, boolean isOwn);

  /**
   * Returns the flights in conflicts in which only the buffers overlap, and whether each is ours.
   */
  Map<NoticeRef, Boolean> flightsInMarginConflicts();
}
