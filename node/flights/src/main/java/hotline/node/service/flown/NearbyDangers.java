package hotline.node.service.flown;

import hotline.airspace.Footprint;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.alarms.TitleNames;
import hotline.api.view.LineMode;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.ChannelState;
import hotline.line.disclosure.Extents;
import hotline.line.message.ArrangementText;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.message.OpenUrgentMessages;
import hotline.node.message.Recalled;
import hotline.node.service.common.FlightTimes;
import hotline.node.service.common.ViewContext;
import hotline.node.service.notice.UntimelyFlight;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.record.statement.Mode;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names what the node knows about the air near a flight, but cannot compare with its volumes. Every
 * answer about a flight has these cautions, which change no result. Every answer also says what
 * becomes of the flight's arrangements. This class sends nothing, and is thread-safe.
 */
public final class NearbyDangers {
  private static final long NEAR_MM = 20 * 1_852_000L;
  private static final long WARNING_LIFETIME_US = 15 * 60_000_000L;
  private static final int CACHED_FLIGHTS_MAX = 2_000;

  private final ViewContext context;
  private final OpenUrgentMessages messages;
  private final TrafficCollector traffic;
  private final Map<NoticeRef, Extents> vicinityByFlight =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));

  public NearbyDangers(ViewContext context, OpenUrgentMessages messages, TrafficCollector traffic) {
    this.context = context;
    this.messages = messages;
    this.traffic = traffic;
  }

  /** Returns the cautions for a flight with the airspace that it would have. */
  public List<Sentence> cautionsFor(FlownFlight flight, Terms terms) {
    return Stream.concat(
            traffic.arranged().cautionsFor(flight.id(), flight.airspace()).stream(),
            describeVicinity(flight, terms).stream())
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /**
   * Names the dangers that last until somebody ends them. Those that pass by themselves are named
   * only for a flight that is under way or starts within 15 minutes.
   */
  private List<Sentence> describeVicinity(FlownFlight flight, Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    boolean isImminent = FlightTimes.isImminent(flight.times().startUs(), nowUs);
    long lateUs = Math.max(0, flight.timing().latestUs());
    List<Footprint> ahead =
        flight.airspace().flown().volumes().stream()
            .filter(each -> each.volume().times().endUs() + lateUs > nowUs)
            .map(each -> each.volume().footprint())
            .toList();
    List<Sentence> cautions = new ArrayList<>();
    if (!ahead.isEmpty()) {
      cautions.addAll(
          describeMessagesNear(ahead, isImminent ? nowUs : flight.times().startUs(), isImminent));
      List<Sentence> entered = traffic.describeSuspensionsAlong(flight, terms);
      cautions.addAll(entered);
      if (isImminent) {
        cautions.add(describeFlightsOffPlan(flight, ahead, terms));
        cautions.addAll(entered.isEmpty() ? describeSuspensions(nowUs) : List.of());
      }
    }
    return cautions;
  }

  /**
   * Names the latest message of each kind and sender, so that a flood is one caution, and each
   * party whose messages may not all have been examined.
   *
   * @param fromUs the time before which a keep-out's period is of no concern
   */
  private List<Sentence> describeMessagesNear(
      List<Footprint> route, long fromUs, boolean withWarnings) {
    Set<String> checkedKeepOuts =
        context.keepOuts().obstacles().stream()
            .map(KeepOutObstacle::id)
            .collect(Collectors.toSet());
    Instant from = Micros.toInstant(fromUs);
    long nowUs = Micros.fromInstant(context.clock().instant());
    Recalled<MessagingViews.Message> recalled =
        messages.dangers(
            new TimeInterval(Math.max(0, nowUs - WARNING_LIFETIME_US), nowUs + WARNING_LIFETIME_US),
            id -> !checkedKeepOuts.contains(id));
    Map<List<Object>, Sentence> latest = new LinkedHashMap<>();
    recalled.messages().stream()
        .filter(each ->
            each.kind() == MessageKind.WARNING
                ? withWarnings && isOfDanger(each)
                : stands(each, from))
        .filter(each ->
            each.mode() == LineMode.LIVE
                || each.mode().name().equals(context.config().mode().name()))
        .filter(each -> mayConcern(each, route))
        .sorted(Comparator.comparing(MessagingViews.Message::signed))
        .forEachOrdered(each ->
            latest.put(
                List.of(each.kind(), each.from()),
                Sentence.of(
                    each.place() == null ? "danger.message.anywhere" : "danger.message.near",
                    each.kind().name(),
                    TitleNames.party(each.from()),
                    each.signed())));
    return Stream.concat(
            latest.values().stream(),
            recalled.floodingParties().stream()
                .map(party -> Sentence.of("danger.flood", TitleNames.party(party))))
        .toList();
  }

  /** Liftings, calls and the ends of arrangements travel as a WARNING too. */
  private static boolean isOfDanger(MessagingViews.Message warning) {
    return warning.understood().lifts() == null
        && warning.understood().call() == null
        && (warning.place() != null || !ArrangementText.isEnd(String.valueOf(warning.text())));
  }

  private static boolean stands(MessagingViews.Message stop, Instant now) {
    return stop.understood().lifted() == null
        && stop.understood().replacedBy() == null
        && !isOver(stop, now);
  }

  /** Returns whether a message is a keep-out whose period has ended. */
  private static boolean isOver(MessagingViews.Message message, Instant now) {
    var area = message.understood().keepOut();
    Instant end = area == null ? null : area.end();
    return end != null && end.isBefore(now);
  }

  /** A keep-out that is not checked has an area, which its place does not describe. */
  private static boolean mayConcern(MessagingViews.Message message, List<Footprint> route) {
    var place = message.place();
    if (place == null || message.understood().keepOut() != null) {
      return true;
    }
    var position = new Position(place.latNanodegrees(), place.lngNanodegrees());
    return route.stream().anyMatch(each -> each.distanceMm(position) <= NEAR_MM);
  }

  private Sentence describeFlightsOffPlan(FlownFlight flight, List<Footprint> route, Terms terms) {
    Map<EntityId, Notice> offPlan = new TreeMap<>();
    Set<EntityId> retimed = new HashSet<>();
    traffic.retimedFlights(terms).stream()
        .filter(it ->
            it.timing()
                .applyTo(new Extents(it.notice().extents()).times())
                .overlaps(flight.times()))
        .forEach(each -> retimed.add(each.notice().entity()));
    UntimelyFlight.findHeld(context).forEach(each -> retimed.add(each.notice().entity()));
    // A flight that is more than an hour late is compared only at its declared time.
    traffic.flown().measurements().byFlight().values().stream()
        .filter(each -> !each.isSeen() && each.us() > FlightDelay.DELAY_MAX_US)
        .forEach(each -> retimed.add(each.flight().entity()));
    Set<EntityId> company = new HashSet<>(Set.of(flight.id()));
    for (FlownFlight each : traffic.flown().recorded(terms)) {
      if (flight.isExemptFrom(each)) {
        company.add(each.id());
      } else if (!each.timing().isAsDeclared() && each.times().overlaps(flight.times())) {
        retimed.add(each.id());
      }
    }
    context
        .read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> each.mode() == Mode.LIVE || each.mode() == context.config().mode())
                .filter(each -> each.state().isDeviating() || retimed.contains(each.entity()))
                .filter(each -> !company.contains(each.entity()))
                .toList())
        .forEach(each -> offPlan.put(each.entity(), each));
    return traffic.nameAll(
        "danger.off-plan",
        offPlan.values().stream()
            .filter(each -> isNear(each, route, terms))
            .sorted(Comparator.comparing(each -> !each.state().isDeviating()))
            .map(each -> KnownTraffic.Source.of(each.party(), each.versionRef())));
  }

  /** A flight that is off its plan may be at any height, and on any part of its way. */
  private boolean isNear(Notice flight, List<Footprint> route, Terms terms) {
    return vicinityByFlight
        .computeIfAbsent(
            flight.versionRef(),
            _ ->
                new Extents(flight.extents())
                    .widenedBy(new Minima(NEAR_MM, 1_000), terms.granularity()))
        .list()
        .stream()
        .anyMatch(extent -> route.stream().anyMatch(extent.cells()::meets));
  }

  private List<Sentence> describeSuspensions(long nowUs) {
    return context.read(state ->
        state.agreement().parties().stream()
            .filter(party ->
                state.statuses().statusesInEffectNow(party, nowUs).stream()
                    .anyMatch(status -> status.state() == ChannelState.SUSPENDED))
            .map(party -> Sentence.of("danger.suspended", TitleNames.party(party)))
            .toList());
  }
}
