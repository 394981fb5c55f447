package hotline.node.service.flown;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedDistance;
import hotline.api.view.EnteredFlight;
import hotline.flight.ChangeOfPlan;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.Itinerary;
import hotline.flight.Itinerary.Progress;
import hotline.flight.Sortie;
import hotline.flight.Timing;
import hotline.flight.life.FlightFact.Seen;
import hotline.flight.life.FlightLife;
import hotline.line.LineState;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.notice.NoticeService;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how late this party's aircraft are, from their tracks or else from the times of their
 * take-offs. This class is thread-safe.
 */
public final class MeasuredDelays {
  /** The delays are measured at most this often, unless the record or a route changes. */
  private static final long REFRESH_US = 5_000_000;

  /** How long a delay is kept while its aircraft is seen off the path, as it is in a turn. */
  private static final long KEPT_US = 180_000_000;

  private static final long SIGHTING_AGE_MAX_US = 20_000_000;

  /** An aircraft that is first seen on its route this near to its origin has left from there. */
  private static final long BASE_RADIUS_MM = 10 * TypedDistance.NAUTICAL_MILE_MM;

  /** How far ahead of its formation an aircraft may be when it is first seen away from the base. */
  private static final long AHEAD_MAX_US = 60_000_000;

  /**
   * The delay of an aircraft on the route of a flight, which includes any local shift.
   *
   * @param sighting the track that has shown it, or null if it follows from the take-off
   * @param foundUs when it was last confirmed
   */
  public record Delay(
      Notice flight, FlownRoute route, Progress progress, @Nullable Seen sighting, long foundUs) {
    public boolean isSeen() {
      return sighting != null;
    }

    /** Returns whether a track is on the route now. */
    public boolean isFresh(long nowUs) {
      return isSeen() && Math.abs(nowUs - foundUs) <= 2 * REFRESH_US;
    }

    /** Returns the number of the stay in which the aircraft has become late, or null. */
    public @Nullable Integer overstayedStay() {
      Sortie sortie = route.sortie();
      return sortie != null && us() > 0 && progress.overstayUs() > 0
          ? sortie.airborneStays().indexOf(progress.leg()) + 1
          : null;
    }

    public long us() {
      return progress.delayUs();
    }

    /**
     * Returns whether the flight needs no amendment yet; see {@link
     * FlightDelay#isWithinGrownMargin}.
     */
    public boolean isWithinGrownMargin(
        long nowUs, ViewContext context, PrivateStore store, NoticeService notices) {
      return isSeen()
          && FlightDelay.isWithinGrownMargin(
              route,
              progress,
              foundUs,
              nowUs,
              () -> !LinkedFlights.followersOf(flight, context, store, notices).isEmpty());
    }

    Timing timing(Terms terms) {
      return timingOf(route, us(), isSeen(), terms);
    }

    /** Returns whether the aircraft is early, and should have reached the end of its flight. */
    boolean hasEndedEarlyBy(long nowUs) {
      return us() < 0 && flight.endUs() + us() <= nowUs;
    }
  }

  /**
   * The delays at one time. A new instance means that they have been measured again.
   *
   * @param byTrack the delay of each aircraft, including the members of formations
   * @param byFlight the delay of each flight's leader, or else of its member that was seen last
   * @param tracked the live flights whose delay a track has ever given
   */
  public record Snapshot(
      long atUs,
      long changeCount,
      Map<String, Delay> byTrack,
      Map<EntityId, Delay> byFlight,
      Set<EntityId> tracked) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final Supplier<TrafficPicture> traffic;
  private volatile Snapshot last = new Snapshot(0, -1, Map.of(), Map.of(), Set.of());

  MeasuredDelays(
      ViewContext context,
      PrivateStore store,
      NoticeService notices,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.traffic = traffic;
  }

  public Snapshot current() {
    long nowUs = Micros.fromInstant(context.clock().instant());
    long changeCount =
        context.read(LineState::appliedEntryCount)
            + store.localShiftCount()
            + store.lives().pressCount();
    Snapshot known = last;
    if (known.changeCount != changeCount || Math.abs(nowUs - known.atUs) >= REFRESH_US) {
      known = context.terms().map(terms -> measureAll(terms, nowUs, changeCount)).orElse(known);
      last = known;
    }
    return known;
  }

  private Snapshot measureAll(Terms terms, long nowUs, long changeCount) {
    TrafficPicture picture = traffic.get();
    Map<EntityId, Notice> live =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each ->
                    each.party().equals(context.party()) && each.mode() == context.config().mode())
                .collect(Collectors.toMap(Notice::entity, each -> each)));
    var tracks = new MeasurableTracks(picture.flights());
    Map<String, Delay> byTrack = findByTrack(tracks, picture.clockOffsetUs(), live, terms, nowUs);
    Map<EntityId, Delay> byFlight = new HashMap<>();
    byTrack
        .values()
        .forEach(each -> byFlight.merge(each.flight.entity(), each, leaderFirst(tracks)));
    Set<EntityId> tracked = new HashSet<>(last.tracked);
    tracked.retainAll(live.keySet());
    tracked.addAll(byFlight.keySet());
    for (Notice each : live.values()) {
      if (notices.lives().lifeOf(each.entity()).seen() != null) {
        tracked.add(each.entity());
      } else if (!tracked.contains(each.entity())) {
        fromTakeOff(each, nowUs).ifPresent(delay -> byFlight.put(each.entity(), delay));
      }
    }
    return new Snapshot(nowUs, changeCount, byTrack, byFlight, tracked);
  }

  /** Returns the delay that was stored for a flight before the node started, if it still holds. */
  private Optional<Delay> restore(Notice flight, long nowUs) {
    FlightLife life = notices.lives().lifeOf(flight.entity());
    Seen seen = life.seen();
    if (seen == null
        || life.tracking() == FlightLife.Tracking.OFF_ROUTE
        || last.tracked.contains(flight.entity())) {
      return Optional.empty();
    }
    FlownRoute route = notices.ownAirspace(new NoticeRef(flight.entity(), seen.version())).flown();
    return Optional.of(route)
        .filter(_ -> !route.volumes().isEmpty())
        .map(_ -> new Progress(seen.realStartUs() - route.startUs(), seen.leg(), seen.overstayUs()))
        // It is not fresh, so that nothing is declared before the track has returned.
        .map(progress -> new Delay(flight, route, progress, seen, nowUs - 3 * REFRESH_US))
        .flatMap(delay -> carriedOver(delay, flight));
  }

  private static BinaryOperator<Delay> leaderFirst(MeasurableTracks tracks) {
    return BinaryOperator.maxBy(
        Comparator.comparing(
                (Delay each) -> tracks.isLeaderInAir(each.flight.entity(), stripOf(each)))
            .thenComparingLong(Delay::foundUs)
            .thenComparingLong(MeasuredDelays::stripOf));
  }

  private static long stripOf(Delay seen) {
    return Objects.requireNonNull(seen.sighting).strip();
  }

  /**
   * Returns the delay of each aircraft. An aircraft whose track is lost or doubtful keeps its last
   * delay, but an early one only until the end of its flight.
   */
  private Map<String, Delay> findByTrack(
      MeasurableTracks tracks,
      long clockOffsetUs,
      Map<EntityId, Notice> live,
      Terms terms,
      long nowUs) {
    Map<String, Delay> earlier = new HashMap<>();
    last.byTrack.forEach((track, delay) ->
        Optional.ofNullable(live.get(delay.flight.entity()))
            .flatMap(flight -> carriedOver(delay, flight))
            .ifPresent(carried -> earlier.put(track, carried)));
    for (Notice each : live.values()) {
      restore(each, nowUs)
          .ifPresent(
              delay -> earlier.putIfAbsent(Objects.requireNonNull(delay.sighting).track(), delay));
    }
    Map<String, Delay> byTrack = new HashMap<>();
    Set<String> compared = new HashSet<>();
    for (MeasurableTracks.Flying each : tracks.flying()) {
      Notice flight = live.get(each.flight());
      String track = each.track().mainId();
      if (flight != null) {
        compared.add(track);
        fixOf(each.track(), clockOffsetUs)
            .flatMap(fix -> measure(flight, each, fix, earlier.get(track), tracks, terms, nowUs))
            .ifPresent(delay -> byTrack.putIfAbsent(track, delay));
      }
    }
    Map<EntityId, Set<Long>> measuredStrips =
        byTrack.values().stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.flight.entity(),
                    Collectors.mapping(MeasuredDelays::stripOf, Collectors.toSet())));
    earlier.forEach((track, delay) -> {
      EntityId flight = delay.flight.entity();
      Set<Long> measured = measuredStrips.get(flight);
      // A new measurement replaces all earlier ones, except those of the flight's other aircraft.
      boolean isReplaced =
          measured != null
              && (measured.contains(stripOf(delay))
                  || !tracks.isAircraftOf(flight, stripOf(delay)));
      if ((!compared.contains(track) || Math.abs(nowUs - delay.foundUs) < KEPT_US)
          && !isReplaced
          && !delay.hasEndedEarlyBy(nowUs)) {
        byTrack.putIfAbsent(track, delay);
      }
    });
    return byTrack;
  }

  /** Returns an earlier delay on the flight's present route, unless that is a different one. */
  private Optional<Delay> carriedOver(Delay delay, Notice flight) {
    FlownRoute route = notices.ownAirspace(flight.versionRef()).flown();
    return FlightDelay.carriedOver(delay.progress, delay.route, route)
        .map(progress -> new Delay(flight, route, progress, delay.sighting, delay.foundUs));
  }

  private static Optional<Itinerary.Fix> fixOf(Track track, long clockOffsetUs) {
    Place place = track.place();
    Integer direction = track.trackMillidegrees();
    return place == null || direction == null
        ? Optional.empty()
        : Optional.of(
            new Itinerary.Fix(
                new Position(place.latNanodegrees(), place.lngNanodegrees()),
                direction,
                track.placeUs() + clockOffsetUs));
  }

  private Optional<Delay> measure(
      Notice flight,
      MeasurableTracks.Flying aircraft,
      Itinerary.Fix fix,
      @Nullable Delay earlier,
      MeasurableTracks tracks,
      Terms terms,
      long nowUs) {
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    Delay known =
        earlier != null && earlier.flight.entity().equals(flight.entity()) ? earlier : null;
    Itinerary itinerary = itineraryOf(flight, airspace);
    // After its route, the aircraft of a broad flight may circle anywhere in its blocks. Passing
    // the last leg again must not shift the route, which the aircraft would then seem to leave.
    if (known != null && airspace.isBroad() && itinerary.isAtEnd(known.progress, known.foundUs)) {
      return Optional.of(known);
    }
    // An aircraft that is first seen in a stay keeps the delay of its take-off.
    Progress last =
        known != null
            ? known.progress
            : fromTakeOff(flight, nowUs)
                .filter(each -> each.timing(terms).earliestUs() > 0)
                .map(Delay::progress)
                .orElse(null);
    boolean hasLanded =
        notices.lives().lifeOf(flight.entity()).tracking() == FlightLife.Tracking.LANDED;
    return itinerary
        .measure(fix, last, terms.separation())
        .filter(next ->
            known == null || !itinerary.mayBeTurning(known.progress, known.foundUs, next, nowUs))
        // An aircraft that takes off again from its landing place is not arriving there late.
        .filter(next -> !hasLanded || !itinerary.isAtEnd(next, fix.atUs()))
        .map(progress -> {
          FlownRoute route = airspace.flown();
          boolean isLeavingBase =
              itinerary.departureUs().isPresent()
                  && !itinerary.isReturning(progress, fix.atUs())
                  && fix.position().distanceMm(route.origin()) <= BASE_RADIUS_MM
                  && itinerary.isSettingOut(progress, BASE_RADIUS_MM);
          var seen =
              new Seen(
                  aircraft.strip(),
                  aircraft.track().mainId(),
                  fix.atUs(),
                  isLeavingBase,
                  flight.version(),
                  route.startUs() + progress.measuredUs(),
                  progress.leg(),
                  progress.overstayUs());
          return new Delay(
              flight, route, progress, withHistory(flight.entity(), seen, known, tracks), nowUs);
        });
  }

  /**
   * Returns a new sighting with the time and the place at which its aircraft was first seen on the
   * route. An aircraft that joins a formation which the node follows takes those of the formation,
   * because a wingman may leave much later, or may transmit only once it has fallen behind.
   */
  private Seen withHistory(
      EntityId flight, Seen next, @Nullable Delay known, MeasurableTracks tracks) {
    FlightLife life = notices.lives().lifeOf(flight);
    Seen stored = life.seen();
    Seen own = known != null ? known.sighting : stored;
    if (own != null && own.strip() == next.strip() && own.leftBase()) {
      return next.withFirstSighting(own);
    }
    if (stored != null
        && life.mayFollow(stored)
        && tracks.isAircraftOf(flight, stored.strip())
        && (next.leftBase() || next.realStartUs() >= stored.realStartUs() - AHEAD_MAX_US)) {
      return next.withFirstSighting(stored);
    }
    // An aircraft that has arrived, or has taken off in the other direction, may set out later.
    return own != null && own.strip() == next.strip() && !next.leftBase()
        ? next.withFirstSighting(own)
        : next;
  }

  /**
   * Returns the itinerary of a flight. A route with a band of levels is declared as blocks, so its
   * centre line is taken from the points that the officer has entered.
   */
  public Itinerary itineraryOf(Notice flight, FlightAirspace airspace) {
    FlownRoute route = airspace.flown();
    EnteredFlight entered =
        route.sortie() != null || route.volumes().stream().anyMatch(each -> each.path() != null)
            ? null
            : notices
                .enteredFlight(flight.entity().hex(), Math.toIntExact(flight.version()))
                .orElse(null);
    if (entered == null || !entered.isRoute()) {
      return Itinerary.of(route);
    }
    List<Long> latLng = entered.routeLatLng();
    return Itinerary.along(
        IntStream.range(0, latLng.size() / 2)
            .mapToObj(i -> new Position(latLng.get(2 * i), latLng.get(2 * i + 1)))
            .toList(),
        new TimeInterval(Micros.fromInstant(entered.start()), Micros.fromInstant(entered.end())));
  }

  private Optional<Delay> fromTakeOff(Notice flight, long nowUs) {
    if (nowUs > flight.endUs() + FlightDelay.DELAY_MAX_US
        || notices.lives().takeOffOf(flight).isEmpty()) {
      return Optional.empty();
    }
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    return takeOffDelayUs(flight, airspace.flown(), itineraryOf(flight, airspace))
        .map(us -> new Delay(flight, airspace.flown(), Progress.lateBy(us), null, nowUs));
  }

  private Optional<Long> takeOffDelayUs(Notice flight, FlownRoute route, Itinerary itinerary) {
    OptionalLong atUs = notices.lives().takeOffAtStartOf(flight, route);
    return itinerary.departureUs().filter(_ -> atUs.isPresent()).map(us -> atUs.getAsLong() - us);
  }

  /** Returns where a flight's aircraft is, if it flies alone and has a recent trusted track. */
  public Optional<ChangeOfPlan.Sighting> sightingOf(EntityId flight) {
    List<ConformanceStatus> statuses =
        traffic.get().flights().statuses().stream()
            .filter(each -> each.track() != null && each.notice().entity().equals(flight))
            .toList();
    return statuses.size() == 1
            && MeasurableTracks.showsInFlight(statuses.getFirst())
            && store.aircraftIdentifiers().membersOf(flight).isEmpty()
        ? sightingOf(Objects.requireNonNull(statuses.getFirst().track()))
        : Optional.empty();
  }

  /** Returns where a track shows its aircraft, if its position is recent and not doubtful. */
  public Optional<ChangeOfPlan.Sighting> sightingOf(Track track) {
    TrafficPicture picture = traffic.get();
    long nowUs = Micros.fromInstant(context.clock().instant());
    Place place = track.place();
    Integer milliknots = track.speedMilliknots();
    long ageUs = Math.max(0, nowUs - track.placeUs() - picture.clockOffsetUs());
    return place == null || milliknots == null || ageUs > SIGHTING_AGE_MAX_US || track.isDoubtful()
        ? Optional.empty()
        : Optional.of(
            new ChangeOfPlan.Sighting(
                new Position(place.latNanodegrees(), place.lngNanodegrees()),
                track.pressureFt(),
                Objects.requireNonNullElse(track.climbFpm(), 0),
                milliknots / 1_000.0,
                track.trackMillidegrees(),
                picture.scene().isTurning(track.id()),
                ageUs));
  }

  /** Returns the timing that a flight has on a route, which need not be its present one. */
  Timing timingOn(EntityId flight, FlownRoute route, Terms terms) {
    Delay delay = current().byFlight.get(flight);
    if (delay == null) {
      return Timing.DECLARED;
    }
    return FlightDelay.carriedOver(delay.progress, delay.route, route)
        .map(Progress::delayUs)
        .or(() ->
            delay.isSeen()
                ? Optional.empty()
                : takeOffDelayUs(delay.flight, route, Itinerary.of(route)))
        .map(us -> timingOf(route, us, delay.isSeen(), terms))
        .orElse(Timing.DECLARED);
  }

  private static Timing timingOf(FlownRoute route, long delayUs, boolean isSeen, Terms terms) {
    long us = FlightDelay.appliedUs(route, delayUs, terms.separation());
    return isSeen ? Timing.exactly(us) : Timing.ofReport(us, us);
  }
}
