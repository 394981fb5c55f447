package hotline.node.service.notice;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.view.FlightViews;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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

  /** Returns the offer that a delay calls for, and notes its warnings. */
  private Optional<LateFlight> toOffer(
      MeasuredDelays.Delay delay, Terms terms, long nowUs, Map<NoticeRef, Set<Object>> warnings) {
    Notice flight = delay.flight();
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    long lateUs = FlightDelay.shiftUs(airspace, delay.us(), nowUs, terms.separation());
    if (lateUs == 0) {
      return Optional.empty();
    }
    Sortie sortie = delay.route().sortie();
    Integer stay =
        sortie != null && lateUs > 0 && delay.progress().overstayUs() > 0
            ? sortie.airborneStays().indexOf(delay.progress().leg()) + 1
            : null;
    long shiftUs = stay == null ? lateUs : FlightDelay.longerStayUs(lateUs);
    var found = new Findings(terms, nowUs, flown.all(terms));
    if (!found.check(
        flight,
        stay == null ? airspace.retimed(shiftUs) : airspace.withLongerStay(stay, shiftUs))) {
      return Optional.empty();
    }
    List<Notice> followers = LinkedFlights.followersOf(flight, context, store);
    for (Notice each : followers) {
      FlightAirspace next = notices.ownAirspace(each.versionRef());
      var _ =
          found.check(
              each,
              next.staysInBlocks(shiftUs, nowUs)
                  ? Optional.of(next.shiftedLocally(shiftUs))
                  : next.retimed(shiftUs));
    }
    Set<Object> named = new HashSet<>(last.warnings.getOrDefault(flight.versionRef(), Set.of()));
    named.addAll(found.conflicts);
    named.addAll(found.keepOuts);
    warnings.put(flight.versionRef(), named);
    return Optional.of(
        new LateFlight(
            flight.entity().hex(),
            UndeclaredFlights.displayName(store, flight.entity()),
            Math.toIntExact(flight.version()),
            TimeUnit.MICROSECONDS.toSeconds(shiftUs),
            delay.isSeen(),
            airspace.isBroad(),
            found.conflicts.stream().limit(CONFLICTS_NAMED_MAX).toList(),
            List.copyOf(found.keepOuts),
            named.size(),
            followers.stream().map(each -> NoticeText.shortReference(each.entity())).toList(),
            found.ownFlights.stream().limit(CONFLICTS_NAMED_MAX).toList(),
            stay));
  }

  /** What the flights of one offer would meet after it has been accepted. */
  private final class Findings {
    final Set<String> conflicts = new LinkedHashSet<>();
    final Set<Sentence> keepOuts = new LinkedHashSet<>();
    final Set<String> ownFlights = new LinkedHashSet<>();
    private final Terms terms;
    private final long nowUs;
    private final List<FlownFlight> others;

    Findings(Terms terms, long nowUs, List<FlownFlight> others) {
      this.others = others;
      this.terms = terms;
      this.nowUs = nowUs;
    }

    /** Checks the part of an amended flight that has yet to be flown; returns false if none has. */
    boolean check(Notice flight, Optional<FlightAirspace> amended) {
      List<ExactVolume> ahead =
          amended.stream()
              .flatMap(each -> each.flown().volumes().stream())
              .filter(each -> each.volume().times().endUs() > nowUs)
              .toList();
      if (ahead.isEmpty()) {
        return false;
      }
      FlightAirspace present = notices.ownAirspace(flight.versionRef());
      FlightAirspace next =
          amended.filter(FlightAirspace::isBroad).orElse(FlightAirspace.exact(ahead));
      if (!next.declared().equals(present.declared())) {
        planning.previewAmendment(flight, next, terms).conflicts().stream()
            .map(FlightViews.Conflict::otherReference)
            .forEach(conflicts::add);
      }
      planning.keepOutWarnings(ahead, terms).stream()
          .filter(
              Predicate.not(planning.keepOutWarnings(present.flown().volumes(), terms)::contains))
          .forEach(keepOuts::add);
      flown
          .along(flight.entity(), ahead, terms)
          .meetingsWith(others, nowUs)
          .forEach(each -> ownFlights.add(NoticeText.shortReference(each.other())));
      return true;
    }
  }
}
