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
 * <p>The status that applies to a flight is the last one that is in effect and whose scope contains
 * the flight. A status for a zone does not affect the rest of the line, and a later status for the
 * whole line overrides it. A new status also cancels an earlier announcement of a status that would
 * have begun after it.
 *
 * <p>At most {@value #RETAINED_STATUSES_MAX} statuses are retained. Those that can never apply
 * again are dropped first, then the oldest replaced ones. A status that still applies is never
 * dropped; the new one is refused instead.
 */
record StatusHistory(List<ChannelStatus> said) {
  /** The maximum number of one party's statuses that are held in memory. */
  static final int RETAINED_STATUSES_MAX = 64;

  static final StatusHistory EMPTY = new StatusHistory(List.of());

  StatusHistory {
    said = List.copyOf(said);
  }

  /**
   * Returns a copy of this history with the status added, or empty if it would then exceed {@value
   * #RETAINED_STATUSES_MAX} statuses.
   */
  Optional<StatusHistory> withStatus(ChannelStatus newStatus, RulesVersion rules) {
    List<ChannelStatus> retained = new ArrayList<>();
    for (ChannelStatus earlier : said) {
      if (!newStatus.scope().includes(earlier.scope())
          || earlier.effectiveUs() < newStatus.effectiveUs()
          || (rules.has(Correction.SUSPENSION_FROM_ENTRY)
              && newStatus.isAnnouncedInAdvance()
              && !earlier.isAnnouncedInAdvance())) {
        retained.add(earlier);
      }
    }
    retained.add(newStatus);
    for (int i = 0; retained.size() > RETAINED_STATUSES_MAX && i < retained.size() - 1; ) {
      if (replacedAtUs(retained, i) <= newStatus.saidUs()) {
        retained.remove(i);
      } else {
        i++;
      }
    }
    return retained.size() > RETAINED_STATUSES_MAX
        ? Optional.empty()
        : Optional.of(new StatusHistory(retained));
  }

  /**
   * Returns whether a new status would change nothing, because an equivalent status already
   * applies. That is the case if the party's latest status with an overlapping scope covers the
   * whole new scope, has the same state and condition, and starts no later than the new one.
   *
   * @param overlaps tests whether two scopes overlap
   */
  boolean isUnchangedBy(ChannelStatus newStatus, BiPredicate<Scope, Scope> overlaps) {
    return said.reversed().stream()
        .filter(earlier -> overlaps.test(earlier.scope(), newStatus.scope()))
        .findFirst()
        .filter(last -> last.scope().includes(newStatus.scope()))
        .filter(last ->
            last.hasSameStateAndCondition(newStatus)
                && last.effectiveUs() <= newStatus.effectiveUs())
        .isPresent();
  }

  /**
   * Returns when the status at the given index is replaced by a later status that covers its entire
   * scope, or {@link Long#MAX_VALUE} if there is none.
   */
  private static long replacedAtUs(List<ChannelStatus> statuses, int index) {
    Scope scope = statuses.get(index).scope();
    return replacedAtUs(statuses, index, later -> later.includes(scope));
  }

  /**
   * Returns when the status at the given index is replaced by a later status whose scope passes
   * {@code replacesScope}, or {@link Long#MAX_VALUE} if there is none.
   */
  private static long replacedAtUs(
      List<ChannelStatus> statuses, int index, Predicate<Scope> replacesScope) {
    return LongStream.concat(
            LongStream.of(Long.MAX_VALUE),
            statuses.subList(index + 1, statuses.size()).stream()
                .filter(later -> replacesScope.test(later.scope()))
                .mapToLong(ChannelStatus::effectiveUs))
        .min()
        .orElseThrow();
  }

  /**
   * Returns the status in effect at the given time, considering only statuses whose scope passes
   * the filter.
   */
  Optional<ChannelStatus> statusAt(long timeUs, Predicate<Scope> scopeFilter) {
    return lastMatchingStatus(
        each -> each.effectiveUs() <= timeUs && scopeFilter.test(each.scope()));
  }

  /** Returns the last status that matches the predicate. */
  Optional<ChannelStatus> lastMatchingStatus(Predicate<ChannelStatus> filter) {
    return said.reversed().stream().filter(filter).findFirst();
  }

  /** Returns the statuses that are in effect at the given time, whatever their zone or category. */
  List<ChannelStatus> statusesInEffect(long timeUs) {
    return statusesInEffect(each -> each.effectiveUs() <= timeUs);
  }

  /**
   * Returns the statuses that pass the filter, except those whose scope is fully covered by a later
   * status that also passes it.
   */
  List<ChannelStatus> statusesInEffect(Predicate<ChannelStatus> filter) {
    List<ChannelStatus> matching = said.stream().filter(filter).toList();
    List<ChannelStatus> inEffect = new ArrayList<>();
    for (int i = 0; i < matching.size(); i++) {
      Scope scope = matching.get(i).scope();
      if (matching.subList(i + 1, matching.size()).stream()
          .noneMatch(later -> later.scope().includes(scope))) {
        inEffect.add(matching.get(i));
      }
    }
    return inEffect;
  }

  /**
   * Returns the contradictions between a new status and the party's earlier ones. A status
   * describes the period from its declared start until it is replaced. Changing the status from now
   * on is not a contradiction. Declaring a different status for a past period is one, and so is
   * cancelling a status that was announced for the future.
   *
   * @param hasBegun tests whether a status has begun
   * @param overlaps tests whether two scopes overlap
   */
  List<Contradiction> findContradictions(
      ChannelStatus newStatus,
      Predicate<ChannelStatus> hasBegun,
      BiPredicate<Scope, Scope> overlaps) {
    List<Contradiction> found = new ArrayList<>();
    for (int i = 0; i < said.size(); i++) {
      ChannelStatus earlier = said.get(i);
      if (earlier.hasSameStateAndCondition(newStatus)
          || !overlaps.test(earlier.scope(), newStatus.scope())) {
        continue;
      }
      // The period in which the earlier and the new status can contradict each other ends when
      // another status replaces either of them.
      long endUs =
          replacedAtUs(
              said,
              i,
              later -> later.includes(earlier.scope()) || later.includes(newStatus.scope()));
      boolean announced = earlier.effectiveUs() > newStatus.saidUs() && !hasBegun.test(earlier);
      long fromUs = Math.max(newStatus.claimedUs(), earlier.describedPeriodStartUs());
      if (announced
          && newStatus.effectiveUs() <= earlier.effectiveUs()
          && earlier.effectiveUs() < endUs) {
        found.add(
            new Contradiction(
                earlier, newStatus, earlier.effectiveUs(), endUs == Long.MAX_VALUE ? null : endUs));
      } else if (!announced && fromUs < Math.min(newStatus.saidUs(), endUs)) {
        found.add(
            new Contradiction(earlier, newStatus, fromUs, Math.min(newStatus.saidUs(), endUs)));
      }
    }
    return found;
  }
}
