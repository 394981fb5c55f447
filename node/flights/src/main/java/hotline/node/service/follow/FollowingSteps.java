package hotline.node.service.follow;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.flight.Timing;
import hotline.flight.life.FlightFact.Seen;
import hotline.flight.life.FlightFact.TimeUnknown;
import hotline.flight.life.FlightFact.TookOff;
import hotline.flight.life.FlightLife;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.MeasuredDelays;
import hotline.node.service.life.FlightLives;
import hotline.node.service.notice.NoticeService;
import hotline.positions.ReportedTracks;
import hotline.safetynet.flight.MatchedFlights;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the record lacks of what this node knows about an exact flight. It changes nothing,
 * and is thread-safe.
 */
final class FollowingSteps {
  /** How often the node amends one flight because of its track. */
  static final int AMENDMENTS_MAX = 12;

  private static final long MINUTE_US = 60_000_000;

  /** How long every aircraft must be reported on the ground before its flight is ended. */
  private static final long ON_GROUND_US = 180_000_000;

  /** How far from its declared place a landing may be. */
  private static final long LANDING_DISTANCE_MAX_MM = 3 * TypedDistance.NAUTICAL_MILE_MM;

  /** How much earlier than its measured delay suggests an aircraft may land. */
  private static final long LANDING_EARLY_MAX_US = 300_000_000;

  /** How far from its leader a member may be, and still share the leader's delay. */
  private static final long FORMATION_MM = TypedDistance.NAUTICAL_MILE_MM;

  /** The kinds of statement that the node signs for a flight. */
  enum Kind {
    /** The amendment that follows from a press. */
    DECLARE_PRESS,
    ACTIVATE,
    AMEND,
    END
  }

  /**
   * One statement.
   *
   * @param timing the delays that the amended flight must cover
   * @param stay the number of the stay that is lengthened instead, or null
   */
  record Step(Kind kind, Timing timing, @Nullable Integer stay) {
    Step(Kind kind) {
      this(kind, Timing.DECLARED, null);
    }
  }

  private final ViewContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final FlightLives lives;
  private final MeasuredDelays delays;
  private final Supplier<TrafficPicture> traffic;

  FollowingSteps(
      ViewContext context,
      PrivateStore store,
      NoticeService notices,
      MeasuredDelays delays,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.delays = delays;
    this.traffic = traffic;
    lives = notices.lives();
  }

  /** Returns the next step for a flight. A broad flight has none, and nor has one that deviates. */
  Optional<Step> next(Notice flight, Terms terms) throws IOException {
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    if (airspace.isBroad() || airspace.declared().isEmpty() || flight.state().isDeviating()) {
      return Optional.empty();
    }
    FlightLife life = lives.lifeOf(flight.entity());
    Optional<Step> ofPress =
        life.owesAmendment()
            ? afterPress(flight, life, airspace, terms)
            : afterLaterAmendment(flight, life, airspace, terms);
    return ofPress.isPresent() || !context.config().traffic().conformance().follows()
        ? ofPress
        : afterTrack(flight, life, airspace, terms);
  }

  private Optional<Step> afterPress(
      Notice flight, FlightLife life, FlightAirspace airspace, Terms terms) throws IOException {
    FlownRoute route = airspace.flown();
    Long departureUs = delays.itineraryOf(flight, airspace).departureUs().orElse(null);
    if (departureUs == null) {
      return Optional.empty();
    }
    Timing timing = Timing.DECLARED;
    if (life.press() instanceof TimeUnknown unknown) {
      timing =
          FlightDelay.ofUnknownTakeOff(
              route, unknown.madeUs() - departureUs, shiftSinceReportUs(flight, route));
    } else if (lives.takeOffAtStartOf(flight, route).isPresent()) {
      timing = Timing.exactly(lives.takeOffAtStartOf(flight, route).getAsLong() - departureUs);
    }
    timing = FlightDelay.amendmentFor(route, timing, terms.separation());
    // The same times are declared again if the other parties take the flight to be late.
    return timing.isAsDeclared() && lives.activations().timingOf(flight, terms).latestUs() <= 0
        ? Optional.empty()
        : Optional.of(new Step(Kind.DECLARE_PRESS, timing, null));
  }

  /**
   * Returns the step for a flight that has been amended to begin before its known take-off, as it
   * is when a program sends its first plan again. Either time may be meant, so the step covers
   * both.
   */
  private Optional<Step> afterLaterAmendment(
      Notice flight, FlightLife life, FlightAirspace airspace, Terms terms) {
    FlownRoute route = airspace.flown();
    OptionalLong atUs = lives.takeOffAtStartOf(flight, route);
    if (!(life.press() instanceof TookOff takeOff && takeOff.isCertain())
        || life.seen() != null
        || life.automaticAmendments() >= AMENDMENTS_MAX
        || atUs.isEmpty()) {
      return Optional.empty();
    }
    return delays
        .itineraryOf(flight, airspace)
        .departureUs()
        .map(us ->
            FlightDelay.amendmentFor(
                route, Timing.exactly(atUs.getAsLong() - us), terms.separation()))
        .filter(late -> late.latestUs() > 0)
        .flatMap(
            late -> FlightDelay.keepingDeclaredTimes(route, late.latestUs(), terms.separation()))
        .map(timing -> new Step(Kind.AMEND, timing, null));
  }

  /** Returns how much later a flight begins than when it was first reported as flying. */
  private long shiftSinceReportUs(Notice flight, FlownRoute route) throws IOException {
    FlightEvent report =
        flight.state() == NoticeState.ACCEPTED
            ? null
            : lives.activations().reportsOf(flight).first();
    FlownRoute reported =
        report == null
            ? route
            : notices.ownAirspace(new NoticeRef(flight.entity(), report.version())).flown();
    return reported.volumes().isEmpty() ? 0 : route.startUs() - reported.startUs();
  }

  private Optional<Step> afterTrack(
      Notice flight, FlightLife life, FlightAirspace airspace, Terms terms) {
    MeasuredDelays.Delay delay = delays.current().byFlight().get(flight.entity());
    Seen seen = delay != null && delay.sighting() != null ? delay.sighting() : life.seen();
    Strips.Followed leader = seen == null ? null : soleAircraftOf(flight, seen).orElse(null);
    if (seen == null || leader == null || !life.mayFollow(seen)) {
      return Optional.empty();
    }
    Track track = Objects.requireNonNull(leader.track());
    // Anybody can broadcast a call sign, so such a track may only add to what is declared.
    boolean isConfirmed =
        (life.press() instanceof TookOff takeOff && takeOff.isCertain()) || track.isMeasured();
    long nowUs = Micros.fromInstant(context.clock().instant());
    if (life.tracking() == FlightLife.Tracking.LANDED) {
      return Optional.of(new Step(Kind.END))
          .filter(_ -> isConfirmed || nowUs >= GridBlocks.spanOf(airspace.declared()).endUs())
          .filter(_ -> onGroundAtEndUs(flight, seen).orElse(0) >= ON_GROUND_US);
    }
    if (delay == null
        || !delay.isFresh(nowUs)
        || !delay.flight().equals(flight)
        || leader.strip().state() != Strip.State.AIRBORNE) {
      return Optional.empty();
    }
    if (flight.state() == NoticeState.ACCEPTED) {
      return Optional.of(new Step(Kind.ACTIVATE));
    }
    // The flight has been activated for this aircraft, so it is amended however late that is.
    long lateUs =
        delay.us() > FlightDelay.DELAY_MAX_US
            ? MINUTE_US * Math.round((double) delay.us() / MINUTE_US)
            : FlightDelay.roundedUs(delay.route(), delay.us(), terms.separation());
    // An instruction for a fixed time would no longer match a flight that has been shifted.
    if (lateUs == 0
        || life.automaticAmendments() >= AMENDMENTS_MAX
        || store.flightChanges().of(flight.entity()).hasInstructionAfter(nowUs)) {
      return Optional.empty();
    }
    Integer stay = delay.overstayedStay();
    long shiftUs = stay == null ? lateUs : FlightDelay.longerStayUs(lateUs);
    return isConfirmed && (stay != null || isTogether(flight, track))
        ? Optional.of(new Step(Kind.AMEND, Timing.exactly(shiftUs), stay))
        : FlightDelay.keepingDeclaredTimes(delay.route(), shiftUs, terms.separation())
            .map(timing -> new Step(Kind.AMEND, timing, null));
  }

  /** Returns whether every aircraft of a flight that has a position is beside the leader. */
  private boolean isTogether(Notice flight, Track leader) {
    Position lead = positionOf(Objects.requireNonNull(leader.place()));
    return claimsOf(flight, traffic.get().flights().strips()).stream()
        .flatMap(each -> Stream.ofNullable(each.aircraft().track()))
        .flatMap(each -> Stream.ofNullable(each.place()))
        .allMatch(each -> positionOf(each).distanceMm(lead) <= FORMATION_MM);
  }

  private static Position positionOf(Place place) {
    return new Position(place.latNanodegrees(), place.lngNanodegrees());
  }

  private static List<Strips.Claim> claimsOf(Notice flight, Strips strips) {
    String id = flight.entity().hex();
    return strips.claims().entrySet().stream()
        .filter(each -> id.equals(each.getKey().flight()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Returns a flight's leader if it has a live and trusted track, unless anything else could be it.
   */
  private Optional<Strips.Followed> soleAircraftOf(Notice flight, Seen seen) {
    MatchedFlights matched = traffic.get().flights();
    String id = flight.entity().hex();
    return matched.strips().claims().entrySet().stream()
        .filter(each -> id.equals(each.getKey().flight()) && each.getKey().name() == null)
        .map(Map.Entry::getValue)
        .filter(
            claim -> claim.candidates() <= 1 && claim.aircraft().strip().number() == seen.strip())
        .map(Strips.Claim::aircraft)
        .filter(FollowingSteps::isTrusted)
        .filter(each ->
            matched.statuses().stream()
                .noneMatch(other ->
                    !other.notice().entity().equals(flight.entity())
                        && other.notice().state() != NoticeState.ACCEPTED
                        && other.track() != null
                        && other.track().id().equals(Objects.requireNonNull(each.track()).id())))
        .findAny();
  }

  private static boolean isTrusted(Strips.Followed aircraft) {
    Track track = aircraft.track();
    return track != null
        && track.state() == Track.State.LIVE
        && track.place() != null
        && !track.isDoubtful()
        && !ReportedTracks.isReported(track.id())
        && !aircraft.strip().isUnconfirmed()
        && !aircraft.strip().isReleased();
  }

  /**
   * Returns for how long all aircraft of a flight have been reported on the ground at its landing
   * place. The result is empty unless all are there, and the leader has flown the last leg.
   */
  OptionalLong onGroundAtEndUs(Notice flight, Seen seen) {
    FlownRoute route = notices.ownAirspace(flight.versionRef()).flown();
    FlownRoute measured =
        notices.ownAirspace(new NoticeRef(flight.entity(), seen.version())).flown();
    Position landing = route.landingPlace().orElse(null);
    if (landing == null || measured.volumes().isEmpty() || seen.leg() < route.lastLegInAir()) {
      return OptionalLong.empty();
    }
    Strips strips = traffic.get().flights().strips();
    List<Strips.Claim> aircraft = claimsOf(flight, strips);
    long dueUs = measured.arrivalUs() + seen.realStartUs() - measured.startUs();
    boolean areAllThere =
        aircraft.size() > store.aircraftIdentifiers().membersOf(flight.entity()).size()
            && aircraft.stream()
                .allMatch(each ->
                    each.candidates() <= 1
                        && isOnGroundAt(each.aircraft(), landing)
                        && each.aircraft().strip().sinceUs() + strips.clockOffsetUs()
                            >= dueUs - LANDING_EARLY_MAX_US);
    return aircraft.stream()
        .filter(_ -> areAllThere)
        .map(Strips.Claim::aircraft)
        .mapToLong(each -> Objects.requireNonNull(each.track()).placeUs() - each.strip().sinceUs())
        .min();
  }

  private static boolean isOnGroundAt(Strips.Followed aircraft, Position place) {
    PositionFix ground = aircraft.strip().ground();
    return isTrusted(aircraft)
        && aircraft.strip().state() == Strip.State.LANDED
        && Objects.requireNonNull(aircraft.track()).onGround()
        && ground != null
        && ground.position().distanceMm(place) <= LANDING_DISTANCE_MAX_MM;
  }
}
