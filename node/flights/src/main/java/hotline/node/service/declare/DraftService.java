package hotline.node.service.declare;

import hotline.airspace.Extent;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.details.DetailLoop;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.conflict.ConflictViews;
import hotline.node.service.flown.TrafficCollector;
import hotline.node.service.notice.DraftedFlight;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.UntimelyFlight;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Previews a notice from what this node already knows, using the same code that declares it. It
 * sends nothing and stores nothing.
 */
final class DraftService {
  private static final long MICROS_PER_SECOND = 1_000_000;

  private final ViewContext context;
  private final PrivateStore store;
  private final NoticeService noticeService;
  private final ConflictViews conflictViews;
  private final TrafficCollector traffic;

  DraftService(
      ViewContext context,
      PrivateStore store,
      NoticeService noticeService,
      ConflictViews conflictViews,
      TrafficCollector traffic) {
    this.traffic = traffic;
    this.context = context;
    this.store = store;
    this.noticeService = noticeService;
    this.conflictViews = conflictViews;
  }

  /** Returns the preview of a draft notice. */
  NoticePreview preview(DraftedFlight flight) {
    Notice draftNotice = flight.notice();
    List<ExactVolume> volumes = flight.volumes();
    Terms terms = flight.terms();
    List<Notice> nearbyNotices =
        findOverlappingNotices(draftNotice, extentsExpandedByMinima(volumes, terms).list(), terms)
            .stream()
            .sorted(Comparator.comparingLong(Notice::startUs).thenComparing(Notice::entity))
            .toList();
    // The preview counts the others as possible conflicts.
    List<Notice> compared = nearbyNotices.stream().limit(context.limits().nearbyFlights()).toList();
    List<FlightViews.Conflict> found = new ArrayList<>();
    for (Notice other : compared) {
      ConflictAssessment known = compareWithDisclosedVolumes(draftNotice, volumes, other, terms);
      found.add(
          conflictViews.draftConflictView(
              draftPairState(draftNotice, other, known), draftNotice, other));
    }
    addUntimelyFlights(flight, found);
    found.sort(ConflictViews.SOONEST_FIRST);
    return new NoticePreview(
            noticeService.agreedLineCrossings(
                draftNotice.versionRef(), flight.airspace().flown().volumes(), terms),
            found,
            nearbyNotices.size() - compared.size(),
            noticeService.viewForOtherParties(flight, found.size()),
            expectedDisclosuresByParty(nearbyNotices, volumes, terms),
            terms.times().noticeLeadUs() / MICROS_PER_SECOND,
            Stream.concat(
                    traffic.temporaryBlindSpots().stream(),
                    traffic.suspensionGapsOf(flight).stream())
                .toList())
        .withRoute(flight.readBack());
  }

  /**
   * Adds a possible conflict for each flight that a draft may meet because either is off its time.
   */
  private void addUntimelyFlights(DraftedFlight flight, List<FlightViews.Conflict> found) {
    Notice draft = flight.notice();
    FlownFlight flown =
        traffic.flown().flightOf(draft.versionRef(), flight.airspace(), null, flight.terms());
    for (KnownTraffic.Finding each : traffic.untimelyFindingsOf(flown, flight.terms())) {
      Notice other = noticeService.findLiveNotice(each.source().id()).orElse(null);
      if (other != null
          && found.stream().noneMatch(known -> known.otherEntity().equals(each.source().id()))) {
        Notice real = UntimelyFlight.asFlown(other, each, context);
        PairState pair = draftPairState(draft, real, ConflictAssessment.NOT_ASKED);
        found.add(conflictViews.draftConflictView(pair, draft, real));
      }
    }
  }

  private static Extents extentsExpandedByMinima(List<ExactVolume> volumes, Terms terms) {
    return Extents.enclosingWithMinima(volumes, terms.minima(), terms.granularity());
  }

  private List<Notice> findOverlappingNotices(
      Notice draftNotice, List<Extent> extents, Terms terms) {
    long marginFt = terms.separation().datumMarginFt();
    return context.read(state ->
        state
            .notices()
            .findOverlapping(draftNotice.party(), draftNotice.mode(), extents, marginFt));
  }

  /**
   * Returns the preview of a draft flight, showing the given exact conflicts in place of the
   * conflicts that this node could infer by itself.
   */
  NoticePreview previewWithConflicts(
      DraftedFlight flight, Map<Notice, Conflict> exactConflictsByNotice) {
    Notice own = flight.notice();
    List<FlightViews.Conflict> found = new ArrayList<>();
    exactConflictsByNotice.forEach((other, conflict) ->
        found.add(
            conflictViews.draftConflictView(
                draftPairState(own, other, new ConflictAssessment.Exact(conflict)), own, other)));
    addUntimelyFlights(flight, found);
    found.sort(ConflictViews.SOONEST_FIRST);
    NoticePreview known = preview(flight);
    return new NoticePreview(
            known.crossings(),
            found,
            0,
            noticeService.viewForOtherParties(flight, found.size()),
            known.opens(),
            known.leadSeconds(),
            known.gaps())
        .withRoute(flight.readBack());
  }

  /**
   * Returns the state that a draft notice and another party's notice would have as a pair once the
   * draft is declared. The notice that is recorded later is the one that has to move.
   */
  private static PairState draftPairState(Notice own, Notice other, ConflictAssessment assessment) {
    return new PairState(
        own.versionRef(),
        own.index(),
        other.versionRef(),
        other.index(),
        other.party(),
        assessment,
        null,
        false);
  }

  /**
   * Compares a draft notice with those volumes of another party's notice that have already been
   * disclosed to this node. Because other volumes may be undisclosed, this can prove a conflict,
   * but not its absence.
   */
  private ConflictAssessment compareWithDisclosedVolumes(
      Notice own, List<ExactVolume> volumes, Notice other, Terms terms) {
    try {
      List<ExactVolume> otherVolumes =
          List.copyOf(store.exchanges().disclosedVolumes(other.versionRef()).values());
      return DetailLoop.findConflict(
              own.versionRef(), volumes, other.versionRef(), otherVolumes, terms)
          .map(Conflict::withUnknownVolumes)
          .<ConflictAssessment>map(ConflictAssessment.Exact::new)
          .orElse(ConflictAssessment.NOT_ASKED);
    } catch (IOException e) {
      return new ConflictAssessment.Possible("what was opened cannot be read");
    }
  }

  /**
   * Returns, for each other party, how many of the draft's volumes lie within the separation minima
   * of that party's notices. The party will ask for those volumes to be disclosed.
   */
  private static List<NoticePreview.Opens> expectedDisclosuresByParty(
      List<Notice> nearbyNotices, List<ExactVolume> volumes, Terms terms) {
    Map<String, List<Extents>> extentsByParty = new TreeMap<>();
    for (Notice each : nearbyNotices) {
      extentsByParty
          .computeIfAbsent(each.party(), _ -> new ArrayList<>())
          .add(new Extents(each.extents()));
    }
    if (extentsByParty.isEmpty()) {
      return List.of();
    }
    long marginFt = terms.separation().datumMarginFt();
    List<Extents> surroundings =
        volumes.stream().map(each -> extentsExpandedByMinima(List.of(each), terms)).toList();
    List<NoticePreview.Opens> disclosures = new ArrayList<>();
    extentsByParty.forEach((party, partyExtents) -> {
      long count =
          surroundings.stream()
              .filter(
                  around -> partyExtents.stream().anyMatch(each -> each.overlaps(around, marginFt)))
              .count();
      if (count > 0) {
        disclosures.add(new NoticePreview.Opens(party, Math.toIntExact(count)));
      }
    });
    return disclosures;
  }

  /** Returns the current time, in µs since 1970 UTC. */
  long nowUs() {
    return Micros.fromInstant(context.clock().instant());
  }
}
