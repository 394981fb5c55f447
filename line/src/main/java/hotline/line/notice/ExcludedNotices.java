package hotline.line.notice;

import hotline.line.body.Activity;
import hotline.line.body.ChannelState;
import hotline.line.body.NoticeState;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Statuses;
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
 * The running and imminent notices that a suspension or condition excludes, with the reasons. The
 * same at every node.
 *
 * <p>A notice is outside for a party if that party's status suspends its channel, or is bound to a
 * condition, and no rule of the condition covers the notice. No party decides this for another:
 * each party's reason stands by itself.
 *
 * @param sinceUs when the latest of the parties' words that are in effect took effect, µs since
 *     1970 UTC; empty: there is none
 * @param outside soonest first, at most {@value #LISTED_MAX}
 * @param more how many are outside besides those
 * @param again the notices that were excluded until {@code sinceUs} and are allowed again
 */
public record ExcludedNotices(
    OptionalLong sinceUs, List<Item> outside, long more, List<Item> again) {
  /** A notice that begins within this of a time is told of, as one that runs is. */
  public static final long SOON_US = 2 * 3_600_000_000L;

  /** The most notices in one list. */
  public static final int LISTED_MAX = 1_000;

  private static final Comparator<Notice> SOONEST =
      Comparator.comparingLong(Notice::startUs).thenComparing(Notice::entity);

  public ExcludedNotices {
    outside = List.copyOf(outside);
    again = List.copyOf(again);
  }

  /** A notice and every party's reason. */
  public record Item(Notice notice, List<Reason> reasons) {
    public Item {
      reasons = List.copyOf(reasons);
    }
  }

  /**
   * Why a notice is outside for one party.
   *
   * @param word of that party, that counts for the notice
   * @param why for people
   */
  public record Reason(ChannelStatus word, Sentence why) {}

  /**
   * The excluded notices at a time.
   *
   * @param timeUs µs since 1970 UTC
   * @param terms in force
   * @param mode of the line; statuses do not apply to other modes
   */
  public static ExcludedNotices at(
      long timeUs, Notices notices, Statuses statuses, Terms terms, Mode mode) {
    OptionalLong sinceUs =
        terms.partyNames().stream()
            .flatMap(party -> statuses.said(party).stream())
            .mapToLong(ChannelStatus::effectiveUs)
            .filter(us -> us <= timeUs)
            .max();
    if (sinceUs.isEmpty() && isAnyStanding(timeUs, statuses, terms)) {
      // This happens for a party whose clock is ahead.
      sinceUs = OptionalLong.of(timeUs);
    }
    if (sinceUs.isEmpty()) {
      return new ExcludedNotices(sinceUs, List.of(), 0, List.of());
    }
    long beforeUs = sinceUs.getAsLong() - 1;
    boolean now = restricts(party -> statuses.standingNow(party, timeUs), terms);
    boolean before = restricts(party -> statuses.standing(party, beforeUs), terms);
    if (!now && !before) {
      return new ExcludedNotices(sinceUs, List.of(), 0, List.of());
    }
    List<Item> outside = new ArrayList<>();
    List<Item> again = new ArrayList<>();
    for (Notice notice : runningOrImminent(timeUs, notices, mode)) {
      List<Activity> about = List.of(notice.activity());
      List<Reason> reasons =
          now
              ? reasons(notice, party -> statuses.now(party, timeUs, about, terms), terms)
              : List.of();
      if (!reasons.isEmpty()) {
        outside.add(new Item(notice, reasons));
      } else if (before && notice.saidUs() < sinceUs.getAsLong()) {
        List<Reason> then =
            reasons(notice, party -> statuses.at(party, beforeUs, about, terms), terms);
        if (!then.isEmpty()) {
          again.add(new Item(notice, then));
        }
      }
    }
    int listed = Math.min(LISTED_MAX, outside.size());
    return new ExcludedNotices(
        sinceUs,
        outside.subList(0, listed),
        outside.size() - listed,
        again.subList(0, Math.min(LISTED_MAX, again.size())));
  }

  private static boolean isAnyStanding(long timeUs, Statuses statuses, Terms terms) {
    return terms.partyNames().stream()
        .anyMatch(party -> !statuses.standingNow(party, timeUs).isEmpty());
  }

  /** Whether any party's current status is suspended or conditional. */
  private static boolean restricts(Function<String, List<ChannelStatus>> standing, Terms terms) {
    return terms.partyNames().stream()
        .flatMap(party -> standing.apply(party).stream())
        .anyMatch(word -> word.state() == ChannelState.SUSPENDED || word.condition() != null);
  }

  /** The notices that run or begin soon. An activated notice runs until it is ended. */
  private static List<Notice> runningOrImminent(long timeUs, Notices notices, Mode mode) {
    return notices.live().stream()
        .filter(notice -> notice.mode() == mode)
        .filter(notice ->
            notice.state() != NoticeState.ACCEPTED
                || (notice.startUs() <= timeUs + SOON_US && notice.endUs() > timeUs))
        .sorted(SOONEST)
        .toList();
  }

  private static List<Reason> reasons(
      Notice notice, Function<String, Optional<ChannelStatus>> words, Terms terms) {
    List<Reason> reasons = new ArrayList<>();
    for (String party : terms.partyNames()) {
      words.apply(party).flatMap(each -> reason(notice, each, terms)).ifPresent(reasons::add);
    }
    return reasons;
  }

  private static Optional<Reason> reason(Notice notice, ChannelStatus word, Terms terms) {
    Optional<Coverage> coverage =
        Optional.ofNullable(word.condition())
            .map(condition -> Coverage.of(notice, condition, terms));
    if (coverage.filter(Coverage::covered).isPresent()) {
      return Optional.empty();
    }
    boolean suspended = word.state() == ChannelState.SUSPENDED;
    if (!suspended && coverage.isEmpty()) {
      return Optional.empty();
    }
    List<Sentence> parts = new ArrayList<>();
    if (suspended) {
      parts.add(Sentence.of("coverage.suspended", word.scope().words()));
    }
    coverage.ifPresent(each -> parts.add(each.why()));
    return Optional.of(new Reason(word, Sentence.join("; ", parts)));
  }
}
