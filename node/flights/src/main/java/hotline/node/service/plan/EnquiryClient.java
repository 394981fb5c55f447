package hotline.node.service.plan;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Extent;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.flight.FlightAirspace;
import hotline.flight.PlannerFlights;
import hotline.flight.Timing;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.Enquiries;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.disclosure.WithholdReason;
import hotline.line.notice.Notice;
import hotline.line.terms.Granularity;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.details.DetailExchange;
import hotline.node.details.RateLimitedException;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.TrafficCollector;
import hotline.planner.Displacement;
import hotline.planner.MoveLimits;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other parties for the exact volumes with which a flight could conflict, either where it
 * is or after any allowed move.
 *
 * <p>The volumes of a notice's version never change, so each stored answer is reused until that
 * notice is amended. An enquiry is centred on the flight as its officer entered it. Moving the
 * flight therefore needs no new enquiry, and discloses no further airspace. For a broad flight, it
 * depends only on the blocks.
 *
 * <p>This class is thread-safe.
 */
final class EnquiryClient {
  /**
   * The maximum number of times that an enquiry is sent if it names notices that have since been
   * amended or ended. That happens when this node's copy of the record lags behind the other
   * node's.
   */
  private static final int ENQUIRY_ATTEMPTS_MAX = 5;

  private static final Duration RECORD_CATCH_UP_DELAY = Duration.ofMillis(200);

  private static final String ANSWER_SIZE_LIMIT_CODE = WithholdReason.ANSWER_FULL.code();
  private static final Set<String> SUPERSEDED_NOTICE_CODES =
      Set.of(WithholdReason.NOT_LIVE.code(), WithholdReason.UNKNOWN_NOTICE.code());

  private static final int CACHED_FLIGHTS_MAX = 2_000;

  private record Surroundings(
      List<ExactVolume> volumes, AgreedMinima minima, long climbFt, Granularity granularity) {}

  /** A flight is surveyed for the search, for the check of the plan, and before its own move. */
  private final Map<Surroundings, Extents> cachedSurroundings =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));

  private final ViewContext context;
  private final Function<String, Duration> roundTripByParty;
  private final Threads threads;
  private final DetailExchange detailExchange;

  EnquiryClient(
      ViewContext context,
      Threads threads,
      DetailExchange detailExchange,
      Function<String, Duration> roundTripByParty) {
    this.context = context;
    this.roundTripByParty = roundTripByParty;
    this.threads = threads;
    this.detailExchange = detailExchange;
  }

  /**
   * Returns the extents that cover everywhere a flight could be moved to, with one element for each
   * enquiry. Several enquiries are needed if a single one would exceed the size limits in the
   * terms.
   *
   * @throws RefusedException if the flight is too large for the enquiries that the terms allow
   */
  List<Extents> extentsReachableByMoves(MovableFlight flight, MoveLimits limits, Terms terms) {
    Displacement offset = flight.offset();
    boolean canChangeLevel = !flight.locks().level();
    boolean canChangeTime = !flight.locks().time() && !flight.isReportedAirborne();
    long levelChangeFt = canChangeLevel ? Math.max(limits.limitFeet(), Math.abs(offset.feet())) : 0;
    List<ExactVolume> centre =
        PlannerFlights.centreOfReach(
                flight.airspace(),
                new Displacement(
                    canChangeLevel ? -offset.feet() : 0, canChangeTime ? -offset.us() : 0),
                levelChangeFt,
                flight.movesFromUs())
            .orElseThrow(MovableFlight::volumesMissingException);
    Extents reach =
        surroundingsOf(new Surroundings(centre, terms.minima(), levelChangeFt, terms.granularity()))
            .widenedForShifts(
                levelChangeFt,
                canChangeTime ? Math.max(limits.limitUs(), Math.abs(offset.us())) : 0,
                terms.granularity());
    return enquiriesCovering(reach.list(), terms);
  }

  /**
   * Returns the extents around other routes of a flight, with one element for each enquiry.
   *
   * @param shifts the largest changes of level and time that the routes may still undergo
   */
  List<Extents> extentsAround(List<FlightAirspace> routes, Displacement shifts, Terms terms) {
    List<ExactVolume> volumes =
        routes.stream().flatMap(each -> each.declared().stream()).distinct().toList();
    return enquiriesCovering(
        Extents.enclosingWithMinima(volumes, terms.minima(), shifts.feet(), terms.granularity())
            .widenedForShifts(shifts.feet(), shifts.us(), terms.granularity())
            .list(),
        terms);
  }

  private static List<Extents> enquiriesCovering(List<Extent> extents, Terms terms) {
    return Enquiries.planEnquiriesCovering(extents, terms.granularity(), terms.limits())
        .orElseThrow(() ->
            new RefusedException(
                WithholdReason.ENQUIRY_TOO_WIDE.code(), Sentence.of("notice.shift-too-large")));
  }

  private Extents surroundingsOf(Surroundings key) {
    Extents extents = cachedSurroundings.get(key);
    if (extents == null) {
      extents =
          Extents.enclosingWithMinima(
              key.volumes(), key.minima(), key.climbFt(), key.granularity());
      cachedSurroundings.put(key, extents);
    }
    return extents;
  }

  /**
   * Returns the other parties' notices within the extents. All of their volumes within the extents
   * are in the private database when this method returns.
   *
   * @param failuresByParty the parties that have failed to answer, with the reason. They are not
   *     asked again, and a party that fails now is added
   * @throws RateLimitedException if a party's rate limit has been reached
   * @throws RefusedException if the volumes cannot be obtained
   */
  List<Notice> fetchNearbyVolumes(
      Extents extents, Terms terms, Map<String, Sentence> failuresByParty)
      throws RateLimitedException {
    return fetchVolumes(extents, _ -> true, terms, failuresByParty);
  }

  /**
   * Obtains the volumes that a flight can meet only because it, or the other flight, is early or
   * late. Each enquiry names only the notices for which it is needed.
   *
   * @param timing the flight's timing, as far as other parties may learn it
   */
  void fetchVolumesAtRealTimes(
      List<Extent> reach,
      Timing timing,
      List<TrafficCollector.Retimed> retimed,
      Terms terms,
      Map<String, Sentence> failuresByParty)
      throws RateLimitedException {
    if (!timing.isAsDeclared()) {
      for (Extents each : enquiriesAt(timing, reach, terms)) {
        var _ = fetchNearbyVolumes(each, terms, failuresByParty);
      }
    }
    for (Timing own : timing.withDeclared()) {
      for (TrafficCollector.Retimed other : retimed) {
        if (TrafficCollector.isWithin(other, own.applyTo(reach), terms)) {
          for (Extents each : enquiriesAt(own.relativeTo(other.timing()), reach, terms)) {
            var _ =
                fetchVolumes(
                    each,
                    it -> it.entity().equals(other.notice().entity()),
                    terms,
                    failuresByParty);
          }
        }
      }
    }
  }

  private static List<Extents> enquiriesAt(Timing timing, List<Extent> reach, Terms terms) {
    long stepUs = terms.granularity().timeUs();
    var rounded =
        new Timing(
            stepUs * Math.floorDiv(timing.earliestUs(), stepUs),
            stepUs * Math.ceilDiv(timing.latestUs(), stepUs));
    return enquiriesCovering(rounded.applyTo(reach), terms);
  }

  private List<Notice> fetchVolumes(
      Extents extents,
      Predicate<Notice> isWanted,
      Terms terms,
      Map<String, Sentence> failuresByParty)
      throws RateLimitedException {
    for (int tries = 1; ; tries++) {
      List<Notice> nearby = findNearbyNotices(extents, terms).stream().filter(isWanted).toList();
      var noticesToRequest = findUnansweredByParty(nearby, extents, terms);
      boolean noticesStillCurrent = true;
      for (var party : noticesToRequest.entrySet()) {
        if (!failuresByParty.containsKey(party.getKey())) {
          try {
            noticesStillCurrent &=
                requestVolumes(
                    party.getKey(), extents, party.getValue(), tries < ENQUIRY_ATTEMPTS_MAX);
          } catch (RateLimitedException e) {
            throw e;
          } catch (IOException e) {
            failuresByParty.put(party.getKey(), noAnswerMessage(party.getKey(), e.getMessage()));
          }
        }
        Sentence failure = failuresByParty.get(party.getKey());
        if (failure != null) {
          throw new RefusedException(RefusalCodes.NOT_KNOWN, failure);
        }
      }
      if (noticesStillCurrent) {
        return nearby;
      }
      // The local copy of the record needs several round trips to the host to catch up.
      sleepFor(
          RECORD_CATCH_UP_DELAY.plus(
              roundTripByParty.apply(context.keyring().host()).multipliedBy(2)));
    }
  }

  List<Notice> findNearbyNotices(Extents extents, Terms terms) {
    long marginFt = terms.separation().datumMarginFt();
    long nowUs = Micros.fromInstant(context.clock().instant());
    return context
        .read(state ->
            state
                .notices()
                .findOverlapping(
                    context.party(), context.config().mode(), extents.list(), marginFt))
        .stream()
        .filter(each -> each.endUs() >= nowUs)
        .toList();
  }

  private Map<String, SortedMap<NoticeRef, RecordedNotice>> findUnansweredByParty(
      List<Notice> notices, Extents extents, Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    Map<String, SortedMap<NoticeRef, RecordedNotice>> unanswered = new TreeMap<>();
    for (Notice each : notices) {
      RecordedNotice recorded = DetailExchange.toRecordedNotice(each, nowUs);
      if (!hasStoredAnswerFor(extents, recorded, terms)) {
        unanswered
            .computeIfAbsent(each.party(), _ -> new TreeMap<>())
            .put(each.versionRef(), recorded);
      }
    }
    return unanswered;
  }

  /** Returns how many enquiries are worth passing to {@link #prefetch} at once. */
  int windowSize(Terms terms) {
    return terms.partyNames().stream()
        .mapToInt(detailExchange.client()::windowSize)
        .max()
        .orElse(1);
  }

  /**
   * Sends several enquiries together, so that {@link #fetchNearbyVolumes} finds their answers
   * stored. That method asks again for whatever is still missing, and reports any failure.
   */
  void prefetch(List<Extents> enquiries, Terms terms, Map<String, Sentence> failuresByParty) {
    Map<String, List<DetailRequest>> requestsByParty = new TreeMap<>();
    Map<NoticeRef, RecordedNotice> notices = new HashMap<>();
    for (Extents extents : enquiries) {
      findUnansweredByParty(findNearbyNotices(extents, terms), extents, terms)
          .forEach((party, wanted) -> {
            notices.putAll(wanted);
            requestsByParty
                .computeIfAbsent(party, _ -> new ArrayList<>())
                .addAll(
                    DetailRequest.covering(
                        new DetailRequest.OnBehalfOf.Enquiry(extents), wanted.keySet()));
          });
    }
    requestsByParty.keySet().removeAll(failuresByParty.keySet());
    requestsByParty.forEach((party, requests) -> {
      try {
        detailExchange
            .client()
            .requestAll(
                party,
                requests,
                notices,
                (_, result) -> {
                  if (result instanceof DetailAnswer.DisclosureResult.Invalid invalid) {
                    failuresByParty.put(party, noAnswerMessage(party, invalid.code()));
                  }
                });
      } catch (RateLimitedException _) {
        // The next single enquiry meets the limit again, and its caller waits.
      } catch (IOException e) {
        failuresByParty.put(party, noAnswerMessage(party, e.getMessage()));
      }
    });
  }

  private boolean hasStoredAnswerFor(Extents extents, RecordedNotice notice, Terms terms) {
    try {
      return detailExchange.unansweredExtents(extents, notice, terms).isEmpty();
    } catch (IOException e) {
      throw MovableFlight.diskFailureException(e);
    }
  }

  /**
   * Requests the exact volumes of the wanted notices from a party. Returns false if one of the
   * notices has been amended or ended in the meantime, in which case the caller should retry.
   */
  private boolean requestVolumes(
      String party,
      Extents extents,
      SortedMap<NoticeRef, RecordedNotice> noticesToRequest,
      boolean mayRetry)
      throws IOException {
    SortedMap<NoticeRef, RecordedNotice> remaining = new TreeMap<>(noticesToRequest);
    boolean noticesStillCurrent = true;
    while (!remaining.isEmpty()) {
      int before = remaining.size();
      List<NoticeRef> batch = remaining.keySet().stream().limit(DetailRequest.NOTICES_MAX).toList();
      var request = new DetailRequest(new DetailRequest.OnBehalfOf.Enquiry(extents), batch);
      for (var each : detailExchange.requestVolumes(party, request, noticesToRequest).entrySet()) {
        switch (each.getValue()) {
          case DetailAnswer.DisclosureResult.Volumes _ -> remaining.remove(each.getKey());
          case DetailAnswer.DisclosureResult.Withheld(String code)
              when code.equals(ANSWER_SIZE_LIMIT_CODE) -> {}
          case DetailAnswer.DisclosureResult.Withheld(String code)
              when SUPERSEDED_NOTICE_CODES.contains(code) -> {
            if (!mayRetry) {
              throw new IOException(code);
            }
            noticesStillCurrent = false;
            remaining.remove(each.getKey());
          }
          case DetailAnswer.DisclosureResult.Withheld(String code) ->
              throw new RefusedException(RefusalCodes.NOT_KNOWN, noAnswerMessage(party, code));
          case DetailAnswer.DisclosureResult.Invalid(String code, String _) ->
              throw new IOException(code);
        }
      }
      if (remaining.size() == before) {
        throw new IOException(ANSWER_SIZE_LIMIT_CODE);
      }
    }
    return noticesStillCurrent;
  }

  private static Sentence noAnswerMessage(String party, @Nullable String cause) {
    return Sentence.of("plan.no-answer", party, cause);
  }

  /** Sleeps for the given duration, as far as {@link Threads} allows the caller to block. */
  void sleepFor(Duration duration) {
    try {
      Thread.sleep(threads.allowedBlockingTimeUntil(() -> false, duration));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
