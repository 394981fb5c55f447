package hotline.node.service.message;

import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.node.base.BoundedMap;
import hotline.record.statement.StatementId;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Holds the labels of keep-outs that {@link KeepOutLabels} has looked up, so that alarms can show
 * them without a lookup. This class is thread-safe.
 */
final class KnownKeepOutLabels {
  private static final int LABELS_MAX = 4_096;

  /** A label, with the oldest version that was reached and the named points that were in force. */
  record Lookup(KeepOutLabel label, MessageStatus oldest, List<?> points) {}

  final Map<StatementId, Lookup> lookups =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(LABELS_MAX));

  /** Returns the result of the latest lookup or, if there was none, what the message states. */
  KeepOutLabel of(MessageStatus keepOut) {
    Lookup lookup = lookups.get(keepOut.id());
    return lookup != null
        ? lookup.label()
        : KeepOutWording.WITHOUT_LOOKUPS.label(
            KeepOutLabels.areaOf(keepOut), KeepOutLabels.nameIfFirst(keepOut), null);
  }
}
