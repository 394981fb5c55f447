package hotline.node.message;

import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.line.message.KeepOutArea;
import hotline.line.message.StopNotes;
import hotline.node.base.BoundedMap;
import hotline.record.statement.StatementId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the labels of keep-outs that {@code KeepOutLabels} has looked up, so that alarms can show
 * them without a lookup. This class is thread-safe.
 */
public final class KnownKeepOutLabels {
  private static final int LABELS_MAX = 4_096;

  /** A label, with the oldest version that was reached and the named points that were in force. */
  public record Lookup(KeepOutLabel label, MessageStatus oldest, List<?> points) {}

  public final Map<StatementId, Lookup> lookups =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(LABELS_MAX));

  /** Returns the result of the latest lookup or, if there was none, what the message states. */
  public KeepOutLabel of(MessageStatus keepOut) {
    Lookup lookup = lookups.get(keepOut.id());
    return lookup != null
        ? lookup.label()
        : KeepOutWording.WITHOUT_LOOKUPS.label(areaOf(keepOut), nameIfFirst(keepOut), null);
  }

  /**
   * Derives a name from the id of a first version. It has no letter, unlike the name of a conflict.
   * The derivation must not change, because the parties can run different releases.
   */
  public static String nameOf(String firstId) {
    return String.format(Locale.ROOT, "%04d", Long.parseLong(firstId.substring(0, 8), 16) % 10_000);
  }

  /** Returns the name that a version gives to its successors, or null if an earlier one does. */
  public static @Nullable String nameIfFirst(MessageStatus version) {
    Optional<StatementId> replaces = StandingStops.keepOutOf(version).orElseThrow().replaces();
    Optional<StatementId> repeats = StopNotes.repetitionOf(version.body());
    // After a change of host, the earlier versions are on the former line.
    return replaces.isPresent() && repeats.isEmpty()
        ? null
        : nameOf(replaces.or(() -> repeats).orElse(version.id()).toString());
  }

  public static KeepOutArea areaOf(MessageStatus version) {
    return StandingStops.keepOutOf(version).orElseThrow().area();
  }
}
