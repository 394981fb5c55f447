package hotline.node.service.check;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.FlightCheck;
import hotline.api.query.NodeQueries;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightObstacle;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.line.base.EntityId;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.line.terms.Terms;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningKeyCheck;
import hotline.node.service.common.ViewContext;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.guidance.GuidanceService;
import hotline.node.service.notice.DraftedFlight;
import hotline.node.service.plan.FlightAdvisor;
import hotline.record.statement.Mode;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks a flight for conflicts before it is declared. This class is thread-safe. */
public final class FlightCheckService implements NodeQueries.FlightCheckQueries {

  private final ViewContext context;

  private final PlanningService planning;
  private final FlightAdvisor advisor;
  private final GuidanceService guidance;

  public FlightCheckService(
      ViewContext context,
      PlanningService planning,
      FlightAdvisor advisor,
      GuidanceService guidance) {
    this.context = context;

    this.planning = planning;
    this.advisor = advisor;
    this.guidance = guidance;
  }

  @Override
  public FlightCheck checkFlight(NoticeRequest.Declare request) {
    if (!context.isParty()) {
      throw new RefusedException(
          SigningKeyCheck.notAPartyRefusal(context.keyring(), context.party()));
    }
    DraftedFlight flight = planning.parseDraftFlight(request);
    FlightAdvisor.Advice advice = findConflictsAndAlternative(flight, request);
    Map<Notice, Conflict> conflicts =
        advice.conflicts().stream()
            .collect(
                Collectors.toMap(
                    FlightAdvisor.FoundConflict::other, FlightAdvisor.FoundConflict::conflict));

    Function<FlightAdvisor.Alternative, FlightCheck.FreeAlternative> describer =
        move ->
            AlternativeRequests.toFreeAlternative(
                request.withoutBlocks(), move, context.inputReader());
    NoticePreview preview = guidance.complete(planning.preview(flight, conflicts), flight, request);
    // The urgent profile is permanent, so it does not refuse every check, as other gaps do.
    List<Sentence> gaps = new ArrayList<>(advice.gaps());
    context.config().urgentProfile().ifPresent(profile -> gaps.remove(profile.sentence()));
    boolean isKnown = gaps.isEmpty() && preview.gaps().isEmpty();
    // A move of a flight in the air would need another way, which has not been checked.
    boolean offersMoves = isKnown && !flight.hasWay();
    Optional<FlightCheck.FreeAlternative> alternative =
        advice.alternative().filter(_ -> offersMoves).map(describer);
    Sentence summary =
        conflicts.isEmpty()
            ? Sentence.of("notice.check.free")
            : alternative
                .map(each -> Sentence.of("notice.check.alternative", each.words()))
                .or(() ->
                    flight.hasWay()
                        ? Optional.of(Sentence.of("change.no-alternative"))
                        : isKnown
                            ? advice.lastResort()
                            : Optional.of(Sentence.of("notice.check.no-known-alternative")))
                .orElseGet(() -> Sentence.of("notice.check.no-alternative"));
    for (FlightObstacle each : preview.obstacles()) {
      if (each.keepOut() || alternative.isEmpty()) {
        summary = withCaution(summary, each.describe());
      }
    }
    Sentence terrain = preview.terrain();
    if (terrain != null) {
      summary = withCaution(summary, terrain);
    }
    List<String> untimely =
        preview.conflicts().stream()
            .filter(each -> each.certainty() == Certainty.POSSIBLE)
            .map(FlightViews.Conflict::otherReference)
            .toList();
    if (!untimely.isEmpty()) {
      summary = withCaution(summary, Sentence.of("notice.check.untimely", untimely));
    }
    Set<Sentence> allGaps = new LinkedHashSet<>(advice.gaps());
    allGaps.addAll(preview.gaps());
    for (Sentence each : advice.cautions()) {
      summary = allGaps.contains(each) ? summary : withCaution(summary, each);
    }
    List<String> live = liveFlightsNear(flight);
    if (!live.isEmpty()) {
      summary = withCaution(summary, Sentence.of("notice.check.live-flights", live));
    }
    boolean meetsNothing =
        preview.conflicts().isEmpty()
            && preview.obstacles().isEmpty()
            && advice.ownFlights().isEmpty();
    if (meetsNothing && !gaps.isEmpty()) {
      throw incompleteCheckException(Sentence.join(" ", gaps));
    }
    for (Sentence each : allGaps) {
      summary = withCaution(summary, each);
    }
    return new FlightCheck(
        meetsNothing && allGaps.isEmpty(),
        summary,
        preview,
        alternative.orElse(null),
        advice.ownLevel().filter(_ -> offersMoves).map(describer).orElse(null),
        advice.ownFlights());
  }

  /** Adds a caution to a summary, and drops the statement that the flight is clear. */
  private static Sentence withCaution(Sentence summary, Sentence caution) {
    return summary.key().equals("notice.check.free") ? caution : summary.followedBy(caution);
  }

  /**
   * Returns the references of the first live flights that are near a flight of an exercise or a
   * test, and the number of the others. They are not conflicts, but an aircraft on an exercise can
   * be real.
   */
  private List<String> liveFlightsNear(DraftedFlight flight) {
    if (flight.notice().mode() == Mode.LIVE) {
      return List.of();
    }
    Terms terms = flight.terms();
    Extents surroundings =
        Extents.enclosingWithMinima(flight.volumes(), terms.minima(), terms.granularity());
    long marginFt = terms.separation().datumMarginFt();
    List<String> all =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> each.mode() == Mode.LIVE)
                .filter(each -> surroundings.overlaps(new Extents(each.extents()), marginFt))
                .map(each -> NoticeText.shortReference(each.entity()))
                .toList());
    List<String> named = new ArrayList<>(all.stream().limit(context.limits().names()).toList());
    if (all.size() > named.size()) {
      named.add("+" + (all.size() - named.size()));
    }
    return named;
  }

  private FlightAdvisor.Advice findConflictsAndAlternative(
      DraftedFlight flight, NoticeRequest.Declare request) {
    Set<EntityId> intended = planning.intendedPartnersOf(request, flight.notice().entity());
    try {
      return advisor.checkDraft(
          request.entity() == null ? null : flight.notice().entity(),
          request.withoutBlocks(),
          flight.airspace(),
          intended);
    } catch (RefusedException e) {
      throw incompleteCheckException(e.reply().sentence());
    }
  }

  private static RefusedException incompleteCheckException(Sentence reason) {
    return new RefusedException(
        RefusalCodes.NOT_KNOWN, Sentence.of("notice.check.incomplete", reason));
  }
}
