package hotline.alarms;

import hotline.alarms.AcknowledgedItems.Entry;
import hotline.alarms.ConflictDeadline.Urgency;
import hotline.api.query.TodoItem;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews.Band;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.ConflictPeriod;
import hotline.api.view.FlightViews.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the acknowledgement of a conflict outlasts an amendment of either flight. It does
 * if the conflict is no worse than the officer has seen it, and asks nothing new of this room. It
 * also outlasts a loss of urgency, as when a flight has taken off.
 *
 * <p>This class is not thread-safe.
 */
final class ConflictHandover {
  /** How long the nodes may take to compare the flights again. A longer doubt sounds. */
  private static final Duration GAP_MAX = Duration.ofSeconds(15);

  /** How far the place of a conflict may move, which is 5 NM. */
  private static final long DISPLACEMENT_MAX_MM = 9_260_000;

  /** An acknowledged conflict. */
  private static final class Acknowledged {
    /** The conflict as the officer saw it, so that small amendments cannot add up unnoticed. */
    final Conflict seen;

    final Entry entry;

    /** The conflict when the acknowledgement last covered it. */
    Conflict latest;

    String urgency;

    /** Since when the flights are being compared again; null if they are not. */
    @Nullable Long doubtSinceNs;

    Acknowledged(TodoItem item, Conflict conflict, Entry entry) {
      seen = conflict;
      latest = conflict;
      this.entry = entry;
      urgency = urgencyOf(item.key(), conflict);
    }
  }

  private final Map<List<String>, Acknowledged> byPair = new HashMap<>();

  void onAcknowledged(TodoItem item, Entry entry) {
    if (item.subject() instanceof Conflict conflict) {
      byPair.put(pairOf(conflict), new Acknowledged(item, conflict, entry));
    }
  }

  /** Follows the acknowledgement of an item, which may have been given before a restart. */
  void onCovered(TodoItem item, Entry entry) {
    if (item.subject() instanceof Conflict conflict) {
      byPair.computeIfAbsent(pairOf(conflict), _ -> new Acknowledged(item, conflict, entry));
    }
  }

  /**
   * Follows the acknowledged conflicts to their present items, and forgets those that are absent,
   * because a danger that returns sounds again.
   *
   * @return the items that must sound again even if their keys have not changed
   */
  List<TodoItem> update(List<TodoItem> items, long nowNs) {
    if (byPair.isEmpty()) {
      return List.of();
    }
    Map<List<String>, Acknowledged> before = Map.copyOf(byPair);
    byPair.clear();
    List<TodoItem> lapsed = new ArrayList<>();
    for (TodoItem item : items) {
      if (item.subject() instanceof Conflict conflict && before.containsKey(pairOf(conflict))) {
        Acknowledged known = Objects.requireNonNull(before.get(pairOf(conflict)));
        if (hasLapsed(known, conflict, nowNs)) {
          lapsed.add(item);
        } else if (known.doubtSinceNs != null || follow(known, item, conflict)) {
          byPair.put(pairOf(conflict), known);
        }
      }
    }
    return lapsed;
  }

  private static boolean hasLapsed(Acknowledged known, Conflict now, long nowNs) {
    if (isExact(known.seen) && !isExact(now)) {
      long sinceNs = known.doubtSinceNs == null ? nowNs : known.doubtSinceNs;
      known.doubtSinceNs = sinceNs;
      return nowNs - sinceNs > GAP_MAX.toNanos();
    }
    known.doubtSinceNs = null;
    return isExact(now)
        && (isExact(known.seen) || known.seen.place() != null)
        && isWorse(known, now);
  }

  /**
   * Returns whether a conflict has become worse. Once a request has been answered, the node keeps
   * it for exactly as long as the volumes show no worse a conflict.
   */
  private static boolean isWorse(Acknowledged known, Conflict now) {
    Conflict seen = known.seen;
    if (!ConflictPeriod.areCoveredBy(now.meetings(), seen.meetings())) {
      return true;
    }
    if (known.latest.answered()) {
      return !Objects.equals(now.messageId(), known.latest.messageId());
    }
    return !isWithin(now.overlapBand(), seen.overlapBand())
        || isElsewhere(now.place(), seen.place())
        || (seen.pathsKeepMinima() && !now.pathsKeepMinima());
  }

  private static boolean isWithin(Band inner, Band outer) {
    return inner.datum() == outer.datum()
        && inner.floor() >= outer.floor()
        && inner.ceiling() <= outer.ceiling();
  }

  private static boolean isElsewhere(@Nullable Place now, @Nullable Place seen) {
    return now != null
        && seen != null
        && !now.equals(seen)
        && now.distanceToMm(seen) > DISPLACEMENT_MAX_MM;
  }

  /** Notes the present state of a conflict, and returns false if that is news for this room. */
  private static boolean follow(Acknowledged known, TodoItem item, Conflict now) {
    Conflict latest = known.latest;
    String urgency = urgencyOf(item.key(), now);
    if (!situationOf(now).equals(situationOf(latest))
        || (ConflictItems.isForThisParty(now) && !ConflictItems.isForThisParty(latest))
        || !(urgency.equals(known.urgency) || urgency.equals(distantUrgencyOf(now)))) {
      return false;
    }
    known.latest = now;
    // A delay can put off a conflict that was about to begin, but a second take-off is news.
    if (!known.urgency.startsWith("-" + Urgency.START.token)) {
      known.urgency = urgency;
    }
    return true;
  }

  /** Returns what must stay the same. Nothing shows that a possible conflict is no worse. */
  private static List<Object> situationOf(Conflict conflict) {
    return List.of(
        isExact(conflict) ? "" : ConflictItems.keyOf(conflict, ""),
        conflict.state(),
        conflict.unresolvable(),
        conflict.quiet(),
        conflict.arranged(),
        distantUrgencyOf(conflict));
  }

  /** Returns whether an item stands for an acknowledged conflict that is being compared again. */
  boolean isPending(TodoItem item) {
    Acknowledged known = find(item);
    return known != null
        && known.doubtSinceNs != null
        && known.urgency.equals(urgencyOf(item.key(), item.subjectAs(Conflict.class)));
  }

  /** Returns the acknowledgement that continues to cover an item, or null. */
  @Nullable Entry resume(TodoItem item) {
    Acknowledged known = find(item);
    return known != null && known.doubtSinceNs == null ? known.entry : null;
  }

  private @Nullable Acknowledged find(TodoItem item) {
    Acknowledged known =
        item.subject() instanceof Conflict conflict ? byPair.get(pairOf(conflict)) : null;
    return known != null && known.entry.covers(item) ? known : null;
  }

  private static boolean isExact(Conflict conflict) {
    return conflict.certainty() == Certainty.EXACT;
  }

  private static List<String> pairOf(Conflict conflict) {
    return List.of(conflict.ownEntity(), conflict.otherEntity());
  }

  private static String distantUrgencyOf(Conflict conflict) {
    return urgencyOf(ConflictItems.keyOf(conflict, Urgency.DISTANT.token), conflict);
  }

  /** Returns the end of an item's key, which changes whenever any room has something to learn. */
  private static String urgencyOf(String key, Conflict conflict) {
    String start = conflict.overlapStart().toString();
    return key.substring(key.indexOf(start) + start.length());
  }
}
