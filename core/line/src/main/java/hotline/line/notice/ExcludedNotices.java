package hotline.line.notice;

import hotline.line.body.Activity;
import hotline.line.body.ChannelState;
import hotline.line.body.NoticeState;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Statuses;
import hotline.line.status.Suspensions;
import hotline.line.terms.Terms;
import hotline.record.statement.Mode;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Lists the flights that are under way or about to begin although a party's status does not allow
 * them, with the reasons. Every node computes the same result.
 *
 * <p>A status excludes a flight if it is suspended or has a condition, unless a rule of its
 * condition allows the flight. A suspension also excludes a flight that only enters its zone,
 * although the rules accept such a flight. Each party sets its own status, so the reason is listed
 * separately for each party.
 *
 * @param sinceUs when the most recent status took effect, in µs since 1970 UTC, or empty if there
 *     is none
 * @param outside the excluded notices, earliest first, at most {@value #LISTED_NOTICES_MAX}
 * @param unlistedCount the number of excluded notices that are not listed
 * @param again the notices that were excluded until {@code sinceUs} and are now allowed again
 */
public record ExcludedNotices(
    OptionalLong sinceUs, List<Item> outside, long unlistedCount, List<Item> again) {
  /**
   * The look-ahead time in microseconds. Flights that begin within this time are checked against
   * the parties' statuses, like those that are already under way.
   */
  public static final long IMMINENT_FLIGHT_WINDOW_US = 2 * 3_600_000_000L;

  /**
   * The maximum length of each of the two lists: the notices that a status does not allow, and the
   * notices that are allowed again.
   */
  public static final int LISTED_NOTICES_MAX = 1_000;

  private static final Comparator<Notice> BY_START_TIME =
      Comparator.comparingLong(Notice::startUs).thenComparing(Notice::entity);

  public ExcludedNotices {
    outside = List.copyOf(outside);
    again = List.copyOf(again);
  }

  /**
   * A notice that is not allowed by the status of one or more parties, with the reason for each of
   * those parties.
   */
  public record Item(Notice notice, List<Reason> reasons) {
    public Item {
      reasons = List.copyOf(reasons);
    }
  }

  /**
   * The reason why one party's status does not allow a notice.
   *
   * @param status the party's status that applies to the notice
   * @param explanation an explanation for users
   */
  public record Reason(ChannelStatus status, Sentence explanation) {}

  /**
   * Returns the notices that a party's suspension or condition does not allow at the given time.
   *
   * @param timeUs the time in µs since 1970 UTC
   * @param terms the terms in force
   * @param mode the line's mode; statuses do not apply to other modes
   */
  public static ExcludedNotices computeAt(
      long timeUs, Notices notices, Statuses statuses, Terms terms, Mode mode) {
    OptionalLong sinceUs =
        terms.partyNames().stream()
            .flatMap(party -> statuses.statusesDeclaredBy(party).stream())
            .mapToLong(ChannelStatus::effectiveUs)
            .filter(us -> us <= timeUs)
            .max();
    if (sinceUs.isEmpty() && isAnyStatusInEffect(timeUs, statuses, terms)) {
      // A status can already be in effect although its effective time is in the future, if the
      // declaring party's clock is ahead.
      sinceUs = OptionalLong.of(timeUs);
    }
    if (sinceUs.isEmpty()) {
      return new ExcludedNotices(sinceUs, List.of(), 0, List.of());
    }
    long beforeUs = sinceUs.getAsLong() - 1;
    boolean isRestrictedNow =
        isAnyStatusRestrictive(party -> statuses.statusesInEffectNow(party, timeUs), terms);
    boolean wasRestricted =
        isAnyStatusRestrictive(party -> statuses.statusesInEffectAt(party, beforeUs), terms);
    if (!isRestrictedNow && !wasRestricted) {
      return new ExcludedNotices(sinceUs, List.of(), 0, List.of());
    }
    List<Item> excluded = new ArrayList<>();
    List<Item> allowedAgain = new ArrayList<>();
    for (Notice notice : findActiveOrImminentNotices(timeUs, notices, mode)) {
      List<Activity> activities = List.of(notice.activity());
      List<Reason> reasons =
          isRestrictedNow
              ? findExclusionReasons(
                  notice,
                  party -> statuses.currentStatus(party, timeUs, activities, terms),
                  party -> statuses.statusesInEffectNow(party, timeUs),
                  terms)
              : List.of();
      if (!reasons.isEmpty()) {
        excluded.add(new Item(notice, reasons));
      } else if (wasRestricted && notice.saidUs() < sinceUs.getAsLong()) {
        List<Reason> earlierReasons =
            findExclusionReasons(
                notice,
                party -> statuses.statusAt(party, beforeUs, activities, terms),
                party -> statuses.statusesInEffectAt(party, beforeUs),
                terms);
        if (!earlierReasons.isEmpty()) {
          allowedAgain.add(new Item(notice, earlierReasons));
        }
      }
    }
    int listed = Math.min(LISTED_NOTICES_MAX, excluded.size());
    return new ExcludedNotices(
        sinceUs,
        excluded.subList(0, listed),
        excluded.size() - listed,
        allowedAgain.subList(0, Math.min(LISTED_NOTICES_MAX, allowedAgain.size())));
  }

  private static boolean isAnyStatusInEffect(long timeUs, Statuses statuses, Terms terms) {
    return terms.partyNames().stream()
        .anyMatch(party -> !statuses.statusesInEffectNow(party, timeUs).isEmpty());
  }

  /** Returns whether any party has a status in effect that is suspended or conditional. */
  private static boolean isAnyStatusRestrictive(
      Function<String, List<ChannelStatus>> statusesInEffect, Terms terms) {
    return terms.partyNames().stream()
        .flatMap(party -> statusesInEffect.apply(party).stream())
        .anyMatch(status -> status.state() == ChannelState.SUSPENDED || status.condition() != null);
  }

  /**
   * Returns the notices of flights that are under way or begin soon. An activated flight counts as
   * under way until its notice is ended, even after its declared times.
   */
  private static List<Notice> findActiveOrImminentNotices(long timeUs, Notices notices, Mode mode) {
    return notices.liveNotices().stream()
        .filter(notice -> notice.mode() == mode)
        .filter(notice ->
            notice.state() != NoticeState.ACCEPTED
                || (notice.startUs() <= timeUs + IMMINENT_FLIGHT_WINDOW_US
                    && notice.endUs() > timeUs))
        .sorted(BY_START_TIME)
        .toList();
  }

  private static List<Reason> findExclusionReasons(
      Notice notice,
      Function<String, Optional<ChannelStatus>> statusOfParty,
      Function<String, List<ChannelStatus>> statusesInEffect,
      Terms terms) {
    List<Reason> reasons = new ArrayList<>();
    for (String party : terms.partyNames()) {
      statusOfParty
          .apply(party)
          .flatMap(each -> findExclusionReason(notice, each, "coverage.suspended", terms))
          .or(() ->
              Suspensions.findEntered(notice.activity(), statusesInEffect.apply(party), terms)
                  .flatMap(each ->
                      findExclusionReason(notice, each, "coverage.suspended.partly", terms)))
          .ifPresent(reasons::add);
    }
    return reasons;
  }

  private static Optional<Reason> findExclusionReason(
      Notice notice, ChannelStatus status, String suspensionKey, Terms terms) {
    Optional<Coverage> coverage =
        Optional.ofNullable(status.condition())
            .map(condition -> Coverage.of(notice, condition, terms));
    if (coverage.filter(Coverage::covered).isPresent()) {
      return Optional.empty();
    }
    boolean suspended = status.state() == ChannelState.SUSPENDED;
    if (!suspended && coverage.isEmpty()) {
      return Optional.empty();
    }
    List<Sentence> parts = new ArrayList<>();
    if (suspended) {
      parts.add(Sentence.of(suspensionKey, status.scope().describe()));
    }
    coverage.ifPresent(each -> parts.add(each.explanation()));
    return Optional.of(new Reason(status, Sentence.join("; ", parts)));
  }
}
