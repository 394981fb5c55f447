package hotline.node.service.follow;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.GridBlocks;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.Timing;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.FlownFlights;
import hotline.node.service.flown.LinkedFlights;
import hotline.node.service.flown.MeasuredDelays;
import hotline.node.service.flown.NearbyDangers;
import hotline.node.service.flown.TrafficCollector;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.UndeclaredFlights;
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
import org.jspecify.annotations.Nullable;

/**
 * Lists this party's flights that are flown at another time than declared, and checks each at the
 * time that it flies. It sends nothing. This class is thread-safe.
 */
public final class LateFlights {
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
  private final TrafficCollector traffic;
  private final NearbyDangers dangers;
  private final FlownFlights flown;
  private final FlightFollower follower;
  private volatile Result last = new Result(null, Map.of(), List.of());

  public LateFlights(
      ViewContext context,
      PrivateStore store,
      NoticeService notices,
      TrafficCollector traffic,
      NearbyDangers dangers,
      FlightFollower follower) {
    this.follower = follower;
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.traffic = traffic;
    this.dangers = dangers;
    flown = traffic.flown();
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

  FlownFlights flown() {
    return flown;
  }

  private Result find(MeasuredDelays.Snapshot delays, Terms terms) {
    Map<NoticeRef, Set<Object>> warnings = new HashMap<>();
    List<LateFlight> offers =
        delays.byFlight().values().stream()
            .sorted(Comparator.comparing(each -> each.flight().versionRef()))
            .flatMap(each -> toOffer(each, terms, delays.atUs(), warnings).stream())
            .toList();
    return new Result(delays, warnings, offers);
  }

  /** Returns the offer that a delay calls for, and notes its warnings. */
  private Optional<LateFlight> toOffer(
      MeasuredDelays.Delay delay, Terms terms, long nowUs, Map<NoticeRef, Set<Object>> warnings) {
    Notice flight = delay.flight();
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    long lateUs = FlightDelay.shiftUs(airspace, delay.us(), nowUs, terms.separation());
    if (lateUs == 0
        || delay.isWithinGrownMargin(nowUs, context, store, notices)
        || follower.isAmending(flight, terms)) {
      return Optional.empty();
    }
    Integer stay = delay.overstayedStay();
    long shiftUs = stay == null ? lateUs : FlightDelay.longerStayUs(lateUs);
    var found = new Findings(terms, nowUs);
    if (!found.check(
        flight,
        stay == null ? airspace.retimed(shiftUs) : airspace.withLongerStay(stay, shiftUs))) {
      return Optional.empty();
    }
    List<Notice> followers = LinkedFlights.followersOf(flight, context, store, notices);
    for (Notice each : followers) {
      FlightAirspace next = notices.ownAirspace(each.versionRef());
      var _ =
          found.check(
              each,
              next.staysInBlocks(shiftUs, nowUs)
                  ? Optional.of(next.shiftedLocally(shiftUs))
                  : next.retimed(shiftUs));
    }
    // An aircraft that is reported early may be taxiing, so it is listed only if that matters.
    if (!delay.isSeen() && lateUs < 0 && !found.isAnyNew) {
      return Optional.empty();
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
            stay,
            List.copyOf(found.cautions)));
  }

  /** What the flights of one offer would meet after it has been accepted. */
  private final class Findings {
    final Set<String> conflicts = new LinkedHashSet<>();
    final Set<Sentence> keepOuts = new LinkedHashSet<>();
    final Set<String> ownFlights = new LinkedHashSet<>();
    final Set<Sentence> cautions = new LinkedHashSet<>();

    /** Whether they would meet anything that they do not meet at their declared times. */
    boolean isAnyNew;

    private final Terms terms;
    private final long nowUs;

    Findings(Terms terms, long nowUs) {
      this.terms = terms;
      this.nowUs = nowUs;
    }

    /** Checks an amended flight, and returns false if no part of it has yet to be flown. */
    boolean check(Notice flight, Optional<FlightAirspace> amended) {
      if (amended.isEmpty()
          || GridBlocks.spanOf(amended.get().flown().volumes()).endUs() <= nowUs) {
        return false;
      }
      FlightAirspace present = notices.ownAirspace(flight.versionRef());
      FlownFlight real = flown.flightOf(flight.versionRef(), present, null, terms);
      FlownFlight next = real.with(amended.get(), Timing.DECLARED);
      FlownFlight declared = real.with(present, Timing.DECLARED);
      List<Finding> before = traffic.around(declared, terms).findingsOf(declared);
      boolean amends = !next.airspace().declared().equals(present.declared());
      for (Finding each : traffic.around(next, terms).findingsOf(next)) {
        boolean isNew = !before.contains(each);
        isAnyNew |= isNew && each.kind() != Kind.INTENDED;
        if (each.kind() == Kind.KEEP_OUT && isNew) {
          keepOuts.add(Sentence.of("obstacle.crosses", traffic.nameOf(each.source())));
        } else if (each.kind() != Kind.KEEP_OUT && each.kind() != Kind.INTENDED) {
          String reference = NoticeText.shortReference(each.source().flight().entity());
          if (each.source().party().equals(context.party())) {
            ownFlights.add(reference);
          } else if (amends || isNew) {
            conflicts.add(reference);
          }
        }
      }
      cautions.addAll(dangers.cautionsFor(next, terms));
      return true;
    }
  }
}
