package hotline.line.status;

import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.body.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * An immutable list of one party's statuses that may still apply, oldest first.
 *
 * <p>The status that applies to an activity is the last one that is in effect and whose scope
 * contains the activity. A status for a zone does not affect the rest of the line, a later status
 * for the whole line overrides it, and a later status cancels one that was announced for a still
 * later time.
 *
 * <p>At most {@value #KEPT_MAX} statuses are retained. Those that can never apply again are dropped
 * first, then the oldest replaced ones. A status that still applies is never dropped; the new one
 * is refused instead.
 */
record StatusHistory(List<ChannelStatus> said) {
  /** The maximum number of statuses that are retained. */
  static final int KEPT_MAX = 64;

  static final StatusHistory EMPTY = new StatusHistory(List.of());

  StatusHistory {
    said = List.copyOf(said);
  }

  /** Returns this history with a status added, or empty if there is no room for it. */
  Optional<StatusHistory> with(ChannelStatus next, RulesVersion rules) {
    List<ChannelStatus> kept = new ArrayList<>();
    for (ChannelStatus earlier : said) {
      if (!next.scope().includes(earlier.scope())
          || earlier.effectiveUs() < next.effectiveUs()
          || (rules.has(Correction.SUSPENSION_FROM_ENTRY)
              && next.isAnnounced()
              && !earlier.isAnnounced())) {
        kept.add(earlier);
      }
    }
    kept.add(next);
    for (int i = 0; kept.size() > KEPT_MAX && i < kept.size() - 1; ) {
      if (endUs(kept, i) <= next.saidUs()) {
        kept.remove(i);
      } else {
        i++;
      }
    }
    return kept.size() > KEPT_MAX ? Optional.empty() : Optional.of(new StatusHistory(kept));
  }

  /**
   * Returns whether a new status changes nothing. That is so if the last status with an overlapping
   * scope includes its scope, agrees with it and starts no later.
   *
   * @param meet tests whether two scopes overlap
   */
  boolean isRepeatedBy(ChannelStatus next, BiPredicate<Scope, Scope> meet) {
    return said.reversed().stream()
        .filter(earlier -> meet.test(earlier.scope(), next.scope()))
        .findFirst()
        .filter(last -> last.scope().includes(next.scope()))
        .filter(last -> last.agreesWith(next) && last.effectiveUs() <= next.effectiveUs())
        .isPresent();
  }

  /**
   * Returns when a status stops applying to its entire scope, or {@link Long#MAX_VALUE} if it never
   * does.
   */
  private static long endUs(List<ChannelStatus> said, int place) {
    Scope scope = said.get(place).scope();
    return endUs(said, place, later -> later.includes(scope));
  }

  /**
   * Returns when the status at the given index is replaced by a later one with a matching scope.
   */
  private static long endUs(List<ChannelStatus> said, int place, Predicate<Scope> covers) {
    return LongStream.concat(
            LongStream.of(Long.MAX_VALUE),
            said.subList(place + 1, said.size()).stream()
                .filter(later -> covers.test(later.scope()))
                .mapToLong(ChannelStatus::effectiveUs))
        .min()
        .orElseThrow();
  }

  /** Returns the status in effect at the given time, among those with a matching scope. */
  Optional<ChannelStatus> at(long timeUs, Predicate<Scope> isIn) {
    return last(each -> each.effectiveUs() <= timeUs && isIn.test(each.scope()));
  }

  /** Returns the last status that matches the predicate. */
  Optional<ChannelStatus> last(Predicate<ChannelStatus> counts) {
    return said.reversed().stream().filter(counts).findFirst();
  }

  /** Returns the statuses of all scopes that are in effect at the given time. */
  List<ChannelStatus> standing(long timeUs) {
    return standing(each -> each.effectiveUs() <= timeUs);
  }

  /** Returns the matching statuses that no later one has replaced. */
  List<ChannelStatus> standing(Predicate<ChannelStatus> counts) {
    List<ChannelStatus> counting = said.stream().filter(counts).toList();
    List<ChannelStatus> standing = new ArrayList<>();
    for (int i = 0; i < counting.size(); i++) {
      Scope scope = counting.get(i).scope();
      if (counting.subList(i + 1, counting.size()).stream()
          .noneMatch(later -> later.scope().includes(scope))) {
        standing.add(counting.get(i));
      }
    }
    return standing;
  }

  /**
   * Returns the contradictions between a new status and earlier ones. A status covers the period
   * from its declared start until it is replaced. A change for the future is not a contradiction,
   * but a claim about the past or a cancelled announcement is.
   *
   * @param begun tests whether a status has begun
   * @param meet tests whether two scopes overlap
   */
  List<Contradiction> contradictedBy(
      ChannelStatus next, Predicate<ChannelStatus> begun, BiPredicate<Scope, Scope> meet) {
    List<Contradiction> found = new ArrayList<>();
    for (int i = 0; i < said.size(); i++) {
      ChannelStatus earlier = said.get(i);
      if (earlier.agreesWith(next) || !meet.test(earlier.scope(), next.scope())) {
        continue;
      }
      // A later status for either scope ends the time that both cover.
      long endUs =
          endUs(said, i, later -> later.includes(earlier.scope()) || later.includes(next.scope()));
      boolean announced = earlier.effectiveUs() > next.saidUs() && !begun.test(earlier);
      long fromUs = Math.max(next.claimedUs(), earlier.speaksFromUs());
      if (announced
          && next.effectiveUs() <= earlier.effectiveUs()
          && earlier.effectiveUs() < endUs) {
        found.add(
            new Contradiction(
                earlier, next, earlier.effectiveUs(), endUs == Long.MAX_VALUE ? null : endUs));
      } else if (!announced && fromUs < Math.min(next.saidUs(), endUs)) {
        found.add(new Contradiction(earlier, next, fromUs, Math.min(next.saidUs(), endUs)));
      }
    }
    return found;
  }
}
