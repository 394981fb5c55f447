package hotline.alarms;

import hotline.alarms.AcknowledgedItems.Entry;
import hotline.api.query.TodoApi.Acknowledgement;
import hotline.api.query.TodoItem;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews.Band;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.ConflictPeriod;
import hotline.api.view.FlightViews.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what the room has acknowledged of each pair of flights, whatever their versions. A
 * conflict sounds again only for {@linkplain ConflictNews news}, if it is worse, or if it has left
 * the list and returns. A conflict that an officer has {@linkplain Conflict#justAccepted accepted}
 * with a change in flight counts as acknowledged.
 *
 * <p>This class is not thread-safe.
 */
final class ConflictMemory {
  /** How long the nodes may take to compare two flights. A longer doubt sounds. */
  private static final long DOUBT_MAX_NS = Duration.ofSeconds(15).toNanos();

  /** The conflicts with one party that have become worse share one sound in this time. */
  private static final long RATION_NS = Duration.ofMinutes(1).toNanos();

  /** How far the place of a conflict may move, which is 5 NM. */
  private static final long DISPLACEMENT_MAX_MM = 9_260_000;

  /** How far amendments may put off a conflict before its new start has to sound. */
  private static final Duration DELAY_MAX = Duration.ofMinutes(15);

  /** The acknowledgement of a pair. */
  private static final class Acknowledged {
    final Entry entry;

    /** The conflict as the officer saw it, so that small amendments cannot add up unnoticed. */
    final Conflict seen;

    /** The conflict when it was last found to be no worse. */
    Conflict latest;

    Acknowledged(Entry entry, Conflict seen) {
      this.entry = entry;
      this.seen = seen;
      latest = seen;
    }
  }

  /** What is remembered of one pair. */
  private static final class Pair {
    /** The reasons that have been acknowledged. */
    final Set<String> told = new HashSet<>();

    @Nullable Acknowledged acknowledged;

    /** Since when the flights are being compared; null if they have been. */
    @Nullable Long doubtSinceNs;

    /** Whether the item sounded when the list was last read. A doubt does not interrupt that. */
    boolean isSounding;
  }

  private Map<List<String>, Pair> byPair = Map.of();
  private final Map<String, Long> worsenedNsByParty = new HashMap<>();

  void onAcknowledged(TodoItem item, Entry entry) {
    Pair pair = find(item);
    if (pair != null) {
      pair.acknowledged = new Acknowledged(entry, item.subjectAs(Conflict.class));
      pair.told.addAll(ConflictNews.in(item.key()));
      pair.isSounding = false;
    }
  }

  /** Takes over an acknowledgement that was given before a restart. */
  void onCovered(TodoItem item, Entry entry) {
    Pair pair = find(item);
    if (pair != null && pair.acknowledged == null) {
      onAcknowledged(item, entry);
    }
  }

  /**
   * Follows the pairs to their present items, and forgets those that are absent.
   *
   * @return the items that must sound again even if their keys have not changed
   */
  List<TodoItem> update(List<TodoItem> items, Instant now, long nowNs) {
    worsenedNsByParty.values().removeIf(each -> nowNs - each >= RATION_NS);
    Set<String> rationed = Set.copyOf(worsenedNsByParty.keySet());
    Map<List<String>, Pair> next = new HashMap<>();
    List<TodoItem> lapsed = new ArrayList<>();
    for (TodoItem item : items) {
      // A conflict of buffers that has fallen silent sounds again when an aircraft strays.
      if (item.subject() instanceof Conflict conflict && (item.sounds() || !conflict.quiet())) {
        Pair pair = Objects.requireNonNullElseGet(byPair.get(pairOf(conflict)), Pair::new);
        next.put(pairOf(conflict), pair);
        pair.isSounding &= item.sounds();
        if (isExact(conflict)) {
          pair.doubtSinceNs = null;
        } else if (pair.doubtSinceNs == null) {
          pair.doubtSinceNs = nowNs;
        }
        if (isBeingCompared(pair, nowNs)) {
          continue;
        }
        List<String> news = ConflictNews.in(item.key());
        boolean isPutOff = isPutOff(pair.acknowledged, conflict);
        pair.told.removeIf(each -> !ConflictNews.lasts(each, isPutOff) && !news.contains(each));
        if (conflict.justAccepted() && isExact(conflict) && item.sounds()) {
          accept(pair, item, now);
        }
        Acknowledged known = pair.acknowledged;
        if (known == null) {
          continue;
        }
        if (!isWorse(known, conflict)) {
          known.latest = conflict;
        } else if (item.sounds() && !rationed.contains(conflict.otherParty())) {
          worsenedNsByParty.put(conflict.otherParty(), nowNs);
          pair.acknowledged = null;
          // The conflict has become worse, so an answer such as UNABLE must sound again.
          pair.told.clear();
          lapsed.add(item);
        }
      }
    }
    byPair = next;
    return lapsed;
  }

  /** Acknowledges what an accepted change has made of a conflict, but no later answer to it. */
  private static void accept(Pair pair, TodoItem item, Instant now) {
    Conflict conflict = item.subjectAs(Conflict.class);
    if (pair.acknowledged != null && isWorse(pair.acknowledged, conflict)) {
      pair.told.clear();
    }
    var by = new Acknowledgement(null, now);
    pair.acknowledged =
        new Acknowledged(new Entry(item.occurrenceId(), item.severity(), true, by), conflict);
    ConflictNews.in(item.key()).stream()
        .filter(ConflictNews::followsFromOwnChange)
        .forEach(pair.told::add);
  }

  /** Returns the acknowledgement that covers an item although its key has changed, or null. */
  @Nullable Entry resume(TodoItem item) {
    Pair pair = find(item);
    Acknowledged known = pair == null ? null : pair.acknowledged;
    return pair != null
            && known != null
            && known.entry.covers(item)
            && ConflictNews.areAllTold(item.key(), pair.told)
        ? known.entry
        : null;
  }

  /**
   * Returns an item that no acknowledgement covers. It is silent while its flights are being
   * compared, as they are after every amendment, unless the other node has found the conflict or
   * there is news of an arrangement.
   */
  TodoItem unlessInDoubt(TodoItem item, long nowNs) {
    Pair pair = find(item);
    if (pair == null || !item.sounds()) {
      return item;
    }
    Conflict conflict = item.subjectAs(Conflict.class);
    pair.isSounding |=
        !isBeingCompared(pair, nowNs)
            || (conflict.messageId() != null && !conflict.justAccepted())
            || !ConflictNews.ofArrangement(conflict).isEmpty();
    return pair.isSounding ? item : item.withState(TodoItem.State.QUIET);
  }

  private static boolean isPutOff(@Nullable Acknowledged known, Conflict now) {
    return known != null && now.overlapStart().isAfter(known.seen.overlapStart().plus(DELAY_MAX));
  }

  private static boolean isBeingCompared(Pair pair, long nowNs) {
    return pair.doubtSinceNs != null && nowNs - pair.doubtSinceNs <= DOUBT_MAX_NS;
  }

  /**
   * Returns whether a conflict has become worse. Once a request has been answered, the node keeps
   * it for exactly as long as the volumes show no worse a conflict.
   */
  private static boolean isWorse(Acknowledged known, Conflict now) {
    Conflict seen = known.seen;
    if (now.certainty() != seen.certainty()
        || !ConflictPeriod.areCoveredBy(now.meetings(), seen.meetings())) {
      return true;
    }
    if (known.latest.answered()) {
      return !Objects.equals(now.messageId(), known.latest.messageId());
    }
    return !isWithin(now.overlapBand(), seen.overlapBand())
        || isElsewhere(now.place(), seen.place())
        || now.isMuchCloserThan(seen);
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

  private @Nullable Pair find(TodoItem item) {
    return item.subject() instanceof Conflict conflict ? byPair.get(pairOf(conflict)) : null;
  }

  private static boolean isExact(Conflict conflict) {
    return conflict.certainty() == Certainty.EXACT;
  }

  private static List<String> pairOf(Conflict conflict) {
    return List.of(conflict.ownEntity(), conflict.otherEntity());
  }
}
