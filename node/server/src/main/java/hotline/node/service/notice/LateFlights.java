package hotline.node.service.notice;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.view.FlightViews;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists this party's flights that are flown at another time than declared, and checks each at the
 * time that it flies. It sends nothing. This class is thread-safe.
 */
public final class LateFlights {
  private static final int LISTED_MAX = 100;
  private static final int CONFLICTS_NAMED_MAX = 5;

  /**
   * The offers for one measurement.
   *
   * @param warnings the conflicts and keep-outs that each offer has named since it appeared
   */
  private record Result(
      MeasuredDelays.@Nullable Snapshot delays,
      Map<NoticeRef, Set<Object>> warnings,
      List<LateFlight> flights) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;
  private final FlownFlights flown;
  private volatile Result last = new Result(null, Map.of(), List.of());

  public LateFlights(
      ViewContext context,
      PrivateStore store,
      NoticeService notices,
      PlanningService planning,
      FlownFlights flown) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
    this.flown = flown;
  }

  List<LateFlight> list() {
    MeasuredDelays.Snapshot delays = flown.measurements();
    Result known = last;
    if (!delays.equals(known.delays)) {
      known = context.terms().map(terms -> find(delays, terms)).orElse(known);
      last = known;
    }
    return known.flights;
  }

  private Result find(MeasuredDelays.Snapshot delays, Terms terms) {
    Map<NoticeRef, Set<Object>> warnings = new HashMap<>();
    List<LateFlight> offers =
        delays.byFlight().values().stream()
            .sorted(Comparator.comparing(each -> each.flight().versionRef()))
            .flatMap(each -> toOffer(each, terms, delays.atUs(), warnings).stream())
            .limit(LISTED_MAX)
            .toList();
    return new Result(delays, warnings, offers);
  }

  private boolean isOwn(Notice notice) {
    return notice.party().equals(context.party()) && notice.mode() == context.config().mode();
  }

  /** Checks the part of a shifted flight that has yet to be flown, and notes its warnings. */
  private Optional<LateFlight> toOffer(
      MeasuredDelays.Delay delay, Terms terms, long nowUs, Map<NoticeRef, Set<Object>> warnings) {
    Notice flight = delay.flight();
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    long shiftUs = FlightDelay.shiftUs(airspace, delay.us(), nowUs, terms.separation());
    FlightAirspace retimed = shiftUs == 0 ? null : airspace.retimed(shiftUs).orElse(null);
    if (retimed == null) {
      return Optional.empty();
    }
    List<ExactVolume> ahead =
        retimed.flown().volumes().stream()
            .filter(each -> each.volume().times().endUs() > nowUs)
            .toList();
    if (ahead.isEmpty()) {
      return Optional.empty();
    }
    List<String> conflicts =
        planning
            .previewAmendment(
                flight, retimed.isBroad() ? retimed : FlightAirspace.exact(ahead), terms)
            .conflicts()
            .stream()
            .map(FlightViews.Conflict::otherReference)
            .toList();
    List<Sentence> keepOuts =
        planning.keepOutWarnings(ahead, terms).stream()
            .filter(
                Predicate.not(
                    planning.keepOutWarnings(airspace.flown().volumes(), terms)::contains))
            .toList();
    Set<Object> named = new HashSet<>(last.warnings.getOrDefault(flight.versionRef(), Set.of()));
    named.addAll(conflicts);
    named.addAll(keepOuts);
    warnings.put(flight.versionRef(), named);
    return Optional.of(
        new LateFlight(
            flight.entity().hex(),
            UndeclaredFlights.displayName(store, flight.entity()),
            Math.toIntExact(flight.version()),
            TimeUnit.MICROSECONDS.toSeconds(shiftUs),
            delay.isSeen(),
            airspace.isBroad(),
            conflicts.stream().limit(CONFLICTS_NAMED_MAX).toList(),
            keepOuts,
            named.size(),
            followersOf(flight)));
  }

  /** Returns the references of the linked flights from which a shift would tear a flight. */
  private List<String> followersOf(Notice flight) {
    Map<NoticeRef, Extents> own =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(this::isOwn)
                .filter(each -> each.startUs() >= flight.startUs() || each.endUs() > flight.endUs())
                .collect(
                    Collectors.toMap(Notice::versionRef, each -> new Extents(each.extents()))));
    return LinkedFlights.among(own, each -> store.label(each.entity())).stream()
        .filter(group -> group.contains(flight.versionRef()))
        .flatMap(List::stream)
        .filter(each -> !each.equals(flight.versionRef()))
        .map(each -> NoticeText.shortReference(each.entity()))
        .limit(LISTED_MAX)
        .toList();
  }
}
