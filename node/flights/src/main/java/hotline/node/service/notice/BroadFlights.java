package hotline.node.service.notice;

import hotline.airspace.TimeInterval;
import hotline.alarms.TitleNames;
import hotline.api.input.RoundedLevels;
import hotline.api.view.BroadViews;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.notice.Notice;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.config.AlertConfig;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.details.DetailExchange;
import hotline.node.details.DetailLoop;
import hotline.node.message.PlaceText;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.conflict.ConflictViews;
import hotline.node.service.sortie.VolumeViews;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells an officer what a broad flight hides and costs, from what this node already knows. It sends
 * nothing, because a question about the route would reveal it.
 */
public final class BroadFlights {
  private enum RouteResult {
    CLEAR,
    CONFLICT,
    UNKNOWN
  }

  private final ViewContext context;
  private final DetailExchange detailExchange;
  private final PrivateStore store;
  private final NoticeService notices;

  public BroadFlights(
      ViewContext context,
      DetailExchange detailExchange,
      PrivateStore store,
      NoticeService notices) {
    this.context = context;
    this.detailExchange = detailExchange;
    this.store = store;
    this.notices = notices;
  }

  static BroadViews.BroadFlight toView(FlightAirspace airspace, @Nullable Instant tookOff) {
    List<String> squares = GridBlocks.designatorsOf(airspace.declared());
    TimeInterval times = GridBlocks.spanOf(airspace.declared());
    return new BroadViews.BroadFlight(
        VolumeViews.toVolumeViews(
            airspace.privateRoute().map(FlownRoute::volumes).orElse(List.of())),
        squares,
        Sentence.of(
            "broad.learns",
            squares.size(),
            airspace.declared().stream()
                .map(
                    each -> RoundedLevels.anywhere(PlaceText.describeBand(each.volume().heights())))
                .distinct()
                .toList(),
            Micros.toInstant(times.startUs()),
            Micros.toInstant(times.endUs())),
        tookOff);
  }

  /** Says that a flight is broad, and names the rules that it fails for that reason. */
  public Sentence describe(DraftedFlight flight) {
    return Sentence.of("broad.declared", toView(flight.airspace(), null).words())
        .followedBy(Sentence.join(" ", caveatsOf(flight)));
  }

  /** Adds to a preview what applies only to a broad flight. */
  public NoticePreview complete(NoticePreview preview, DraftedFlight flight) {
    FlightAirspace airspace = flight.airspace();
    return !airspace.isBroad()
        ? preview
        : preview.withBlocks(
            new BroadViews.BroadPreview(
                VolumeViews.toVolumeViews(airspace.declared()),
                toView(airspace, null),
                caveatsOf(flight),
                exceptionsFor(flight.notice().category(), flight.terms()),
                compareRoute(
                        flight.notice().versionRef(), airspace, preview.conflicts(), flight.terms())
                    .getOrDefault(RouteResult.CLEAR, List.of())
                    .size()));
  }

  /** Returns the rules that only the blocks fail, and a warning if the flight has been exact. */
  private List<Sentence> caveatsOf(DraftedFlight flight) {
    List<Sentence> caveats = new ArrayList<>(BlockRules.brokenBy(flight, context, notices));
    NoticeRef next = flight.notice().versionRef();
    if (next.version() > 1) {
      FlightAirspace earlier =
          notices.ownAirspace(new NoticeRef(next.entity(), next.version() - 1));
      if (!earlier.isBroad() && !earlier.declared().isEmpty()) {
        caveats.add(Sentence.of("broad.was-exact"));
      }
    }
    return caveats;
  }

  private List<Sentence> exceptionsFor(String category, Terms terms) {
    List<Sentence> exceptions = new ArrayList<>();
    for (PositionSharing each : terms.get(PositionSharing.CLAUSE)) {
      if (each.from().equals(context.party()) && each.categories().contains(category)) {
        exceptions.add(Sentence.of("broad.except.positions", TitleNames.party(each.to())));
      }
    }
    TrafficConfig traffic = context.config().traffic();
    if (traffic.alerts().warn() == AlertConfig.WarningSender.AUTOMATIC) {
      exceptions.add(Sentence.of("broad.except.warning"));
    }
    if (traffic.conformance().raise() == ConformanceConfig.ReportingMode.SAY) {
      exceptions.add(Sentence.of("broad.except.reported"));
    }
    if (terms.times().telemetryEveryUs() > 0 && !traffic.feeds().isEmpty()) {
      exceptions.add(Sentence.of("broad.except.telemetry"));
    }
    return exceptions;
  }

  /** Previews making a flight exact. The result is empty unless it is broad and has its route. */
  public Optional<BroadViews.ExactPreview> previewExact(Notice flight, ConflictViews conflicts) {
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    Terms terms = context.terms().orElse(null);
    if (terms == null || airspace.privateRoute().isEmpty()) {
      return Optional.empty();
    }
    List<FlightViews.Conflict> open =
        conflicts.conflicts(false).stream()
            .filter(each -> each.ownEntity().equals(flight.entity().hex()))
            .toList();
    var results = compareRoute(flight.versionRef(), airspace, open, terms);
    List<String> cleared = results.getOrDefault(RouteResult.CLEAR, List.of());
    List<String> remaining = results.getOrDefault(RouteResult.CONFLICT, List.of());
    List<String> unknown = results.getOrDefault(RouteResult.UNKNOWN, List.of());
    Sentence outcome =
        describe("broad.exact.cleared", cleared)
            .followedBy(describe("broad.exact.remaining", remaining))
            .followedBy(describe("broad.exact.unknown", unknown));
    return Optional.of(
        new BroadViews.ExactPreview(
            Math.toIntExact(flight.version()),
            cleared,
            remaining,
            unknown,
            outcome.isEmpty() ? Sentence.of("broad.exact.needless") : outcome,
            Sentence.of("broad.exact.discloses")));
  }

  private static Sentence describe(String key, List<String> references) {
    return references.isEmpty()
        ? Sentence.EMPTY
        : Sentence.of(key, references.stream().map(TitleNames::flightCode).toList());
  }

  /**
   * Returns the references of the other flights in some conflicts, grouped by whether the route
   * would conflict with them.
   */
  private Map<RouteResult, List<String>> compareRoute(
      NoticeRef own, FlightAirspace airspace, List<FlightViews.Conflict> conflicts, Terms terms) {
    Map<RouteResult, List<String>> results = new EnumMap<>(RouteResult.class);
    if (conflicts.isEmpty()) {
      return results;
    }
    List<Extents> surroundings =
        Stream.of(airspace.flown().volumes(), airspace.declared())
            .map(each -> Extents.enclosingWithMinima(each, terms.minima(), terms.granularity()))
            .toList();
    for (FlightViews.Conflict each : conflicts) {
      RouteResult result =
          notices
              .findLiveNotice(each.otherEntity())
              .map(other ->
                  compareRoute(own, airspace.flown().volumes(), surroundings, other, terms))
              .orElse(RouteResult.UNKNOWN);
      results.computeIfAbsent(result, _ -> new ArrayList<>()).add(each.otherReference());
    }
    return results;
  }

  /**
   * Compares a route with another party's flight. The route counts as clear only if that party has
   * answered an enquiry for the whole of one of the {@code surroundings}. Each of those contains
   * all airspace within the minima of the route.
   */
  private RouteResult compareRoute(
      NoticeRef own,
      List<ExactVolume> route,
      List<Extents> surroundings,
      Notice other,
      Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    try {
      List<ExactVolume> disclosed =
          List.copyOf(store.exchanges().disclosedVolumes(other.versionRef()).values());
      if (DetailLoop.findConflict(own, route, other.versionRef(), disclosed, terms).isPresent()) {
        return RouteResult.CONFLICT;
      }
      boolean isUntimely =
          other.state() != NoticeState.ACCEPTED
              && UntimelyFlight.findHeld(context).stream()
                  .anyMatch(each -> each.notice().entity().equals(other.entity()));
      RecordedNotice recorded = DetailExchange.toRecordedNotice(other, nowUs);
      for (Extents each : surroundings) {
        if (!isUntimely && detailExchange.unansweredExtents(each, recorded, terms).isEmpty()) {
          return RouteResult.CLEAR;
        }
      }
      return RouteResult.UNKNOWN;
    } catch (IOException _) {
      return RouteResult.UNKNOWN;
    }
  }
}
