package hotline.line.statistics;

import hotline.line.base.EntityId;
import hotline.line.body.BreachBody;
import hotline.line.casefile.breach.Breach;
import hotline.line.notice.Notice;
import hotline.line.planning.Crossings;
import hotline.line.planning.LineCrossing;
import hotline.record.statement.StatementId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts notices, flights and breach claims by week, place and party. It tracks each notice until
 * it is activated or ended. It also tracks each party's latest {@value
 * #TRACKED_CLAIMS_PER_PARTY_MAX} breach claims; answers to older claims are not counted.
 */
final class ActivityStatistics {
  /**
   * The maximum number of distinct zones and reference points by which statistics are grouped.
   * Further ones are counted as {@code NOWHERE}. Without a limit, successive terms could add names
   * indefinitely.
   */
  private static final int DISTINCT_PLACES_MAX = 1_024;

  private static final int TRACKED_CLAIMS_PER_PARTY_MAX = 10_000;

  private record Key(Week week, CountedPlace place, String party) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::week).thenComparing(Key::place).thenComparing(Key::party);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /** A claimed breach with its latest answer. */
  private static final class TrackedBreach {
    private final Tally tally;
    private BreachBody.@Nullable Reply reply;

    private TrackedBreach(Tally tally) {
      this.tally = tally;
    }
  }

  private final Map<Key, Tally> talliesByWeekPlaceAndParty = new TreeMap<>();
  private final Map<CountedPlace, CountedPlace> canonicalPlaces = new TreeMap<>();
  private final Map<EntityId, Tally> talliesOfUnactivatedNotices = new HashMap<>();
  private final Map<StatementId, TrackedBreach> breaches = new HashMap<>();

  /**
   * The ids of the most recent breach claims that each party has made, in the order of the record.
   */
  private final Map<String, Deque<StatementId>> recentClaimsByClaimant = new HashMap<>();

  private Tally tallyFor(Week week, CountedPlace place, String party) {
    CountedPlace canonicalPlace = canonicalPlaces.get(place);
    if (canonicalPlace == null) {
      canonicalPlace = canonicalPlaces.size() < DISTINCT_PLACES_MAX ? place : CountedPlace.NOWHERE;
      canonicalPlaces.put(canonicalPlace, canonicalPlace);
    }
    return talliesByWeekPlaceAndParty.computeIfAbsent(
        new Key(week, canonicalPlace, party), _ -> new Tally());
  }

  /**
   * Adds a newly declared notice to the counts for its week, place and party. Must be called only
   * for the notice's first version.
   */
  void countDeclaredNotice(
      Notice notice,
      Gazetteer gazetteer,
      Crossings crossingDetector,
      long requiredLeadTimeUs,
      CountedWeeks countedWeeks) {
    Tally tally =
        tallyFor(
            countedWeeks.countedWeekOf(notice.startUs()),
            gazetteer.placeOf(notice.extents().getFirst().cells()),
            notice.party());
    tally.noticeCount++;
    if (notice.saidUs() > notice.startUs() - requiredLeadTimeUs) {
      tally.lateNoticeCount++;
    }
    List<LineCrossing> crossings =
        crossingDetector.findPossibleCrossings(notice.extents(), notice.saidUs());
    if (!crossings.isEmpty()) {
      tally.crossingCount++;
    }
    if (crossings.stream().anyMatch(LineCrossing::isDeclaredTooLate)) {
      tally.lateCrossingCount++;
    }
    talliesOfUnactivatedNotices.put(notice.entity(), tally);
  }

  void countActivatedFlight(EntityId entity) {
    Tally tally = talliesOfUnactivatedNotices.remove(entity);
    if (tally != null) {
      tally.flightCount++;
    }
  }

  void forgetEndedNotice(EntityId entity) {
    talliesOfUnactivatedNotices.remove(entity);
  }

  void countBreachClaim(Breach breach, @Nullable Gazetteer gazetteer, CountedWeeks countedWeeks) {
    BreachBody.Claim claim = breach.claim();
    CountedPlace place =
        claim
            .zone()
            .map(zone -> new CountedPlace(CountedPlace.Sort.ZONE, zone))
            .or(() ->
                gazetteer == null ? Optional.empty() : claim.position().map(gazetteer::placeOf))
            .orElse(CountedPlace.NOWHERE);
    Tally tally = tallyFor(countedWeeks.countedWeekOf(claim.time().fromUs()), place, claim.party());
    tally.claimedBreachCount++;
    breaches.put(breach.id(), new TrackedBreach(tally));
    Deque<StatementId> claimantBreaches =
        recentClaimsByClaimant.computeIfAbsent(breach.said().party(), _ -> new ArrayDeque<>());
    claimantBreaches.add(breach.id());
    if (claimantBreaches.size() > TRACKED_CLAIMS_PER_PARTY_MAX) {
      breaches.remove(claimantBreaches.remove());
    }
  }

  void countBreachAnswer(StatementId breach, BreachBody.Reply reply) {
    TrackedBreach claimed = breaches.get(breach);
    if (claimed != null) {
      adjustAnswerCounts(claimed, -1);
      claimed.reply = reply;
      adjustAnswerCounts(claimed, 1);
    }
  }

  private static void adjustAnswerCounts(TrackedBreach claimed, int delta) {
    if (claimed.reply == null) {
      return;
    }
    switch (claimed.reply) {
      case NEEDS_TIME -> {}
      case NO_COMMENT -> claimed.tally.answeredBreachCount += delta;
      case ACCEPTS -> {
        claimed.tally.answeredBreachCount += delta;
        claimed.tally.acceptedBreachCount += delta;
      }
      case DISPUTES -> {
        claimed.tally.answeredBreachCount += delta;
        claimed.tally.disputedBreachCount += delta;
      }
    }
  }

  void countBreachWithdrawal(StatementId breach) {
    TrackedBreach claimed = breaches.get(breach);
    if (claimed != null) {
      claimed.tally.withdrawnBreachCount++;
    }
  }

  List<Report.Activity> report(Week firstWeek, Week lastWeek) {
    List<Report.Activity> report = new ArrayList<>();
    talliesByWeekPlaceAndParty.forEach((key, tally) -> {
      if (Statistics.isInReportRange(key.week(), firstWeek, lastWeek)) {
        report.add(new Report.Activity(key.week(), key.place(), key.party(), tally.toCounts()));
      }
    });
    return report;
  }
}
