package hotline.node.service.follow;

import hotline.airspace.Position;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.flight.Timing;
import hotline.flight.life.FlightFact.Seen;
import hotline.flight.life.FlightFact.TimeUnknown;
import hotline.flight.life.FlightLife;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.declare.AsFlownAmendments;
import hotline.node.service.flown.MeasuredDelays;
import hotline.node.service.life.FlightLives;
import hotline.node.service.notice.NoticeService;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next statement that the node must sign for an exact flight, so that the record shows
 * the flight as it is flown. The statement follows from an officer's report of the take-off, or
 * from a trusted track. This class signs and stores nothing, and is thread-safe.
 */
final class FollowingSteps {
  /** The maximum number of amendments that the node makes to one flight without a press. */
  static final int AMENDMENTS_MAX = 12;

  /** How long every aircraft must be reported on the ground before its flight is ended. */
  private static final long ON_GROUND_US = 180_000_000;

  /** How much earlier than its measured delay suggests an aircraft may land. */
  private static final long LANDING_EARLY_MAX_US = 300_000_000;

  /** How much earlier than a later amendment says an aircraft may land, and still have flown it. */
  private static final long LANDING_BEFORE_AMENDED_MAX_US = 120_000_000;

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
   * @param narrowed the flight without the margin that the node has added, if the amendment gives
   *     up that margin; otherwise null
   */
  record Step(Kind kind, Timing timing, @Nullable Integer stay, @Nullable FlightAirspace narrowed) {
    Step(Kind kind, Timing timing, @Nullable Integer stay) {
      this(kind, timing, stay, null);
    }

    Step(Kind kind) {
      this(kind, Timing.DECLARED, null);
    }
  }

  /** An aircraft whose track may change what is declared, and the delay that it has now. */
  private record Followed(Strips.Followed aircraft, boolean isLeader, MeasuredDelays.Delay delay) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final FlightLives lives;
  private final MeasuredDelays delays;
  private final AsFlownAmendments amendments;
  private final Supplier<TrafficPicture> traffic;

  FollowingSteps(
      ViewContext context,
      PrivateStore store,
      NoticeService notices,
      MeasuredDelays delays,
      AsFlownAmendments amendments,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.delays = delays;
    this.amendments = amendments;
    this.traffic = traffic;
    lives = notices.lives();
  }

  /**
   * Returns the next step for a flight. There is none for a broad flight, or for one that is
   * reported off its plan.
   */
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
    OptionalLong takeOffUs = lives.takeOffAtStartOf(flight, route);
    Timing timing = Timing.DECLARED;
    if (life.press() instanceof TimeUnknown unknown) {
      timing =
          FlightDelay.ofUnknownTakeOff(
              route, unknown.madeUs() - departureUs, shiftSinceReportUs(flight, route));
    } else if (takeOffUs.isPresent()) {
      timing = Timing.exactly(takeOffUs.getAsLong() - departureUs);
      FlightAirspace narrowed = amendments.withoutAddedMargin(flight);
      // A take-off "as planned" gives the middle of a widened flight, which nobody has observed.
      boolean isAsPlanned = takeOffUs.getAsLong() == lives.plannedUs(flight, airspace);
      if (!narrowed.equals(airspace)
          && !isAsPlanned
          && isOnlyDelay(flight, life, narrowed, timing, terms)) {
        Timing shift = FlightDelay.amendmentFor(narrowed.flown(), timing, terms.separation());
        return Optional.of(new Step(Kind.DECLARE_PRESS, shift, null, narrowed));
      }
    }
    timing = FlightDelay.amendmentFor(route, timing, terms.separation());
    // The same times are declared again if the other parties take the flight to be late.
    return timing.isAsDeclared() && lives.activations().timingOf(flight, terms).latestUs() <= 0
        ? Optional.empty()
        : Optional.of(new Step(Kind.DECLARE_PRESS, timing, null));
  }

  /**
   * Returns whether the delay of a reported take-off is the only one that a flight must cover. That
   * is not certain for a formation, or for an aircraft whose track has shown another delay.
   */
  private boolean isOnlyDelay(
      Notice flight, FlightLife life, FlightAirspace narrowed, Timing reported, Terms terms) {
    MeasuredDelays.Delay delay = delays.current().byFlight().get(flight.entity());
    boolean agreesWithTrack =
        (delay != null && delay.isSeen())
            ? FlightDelay.amendmentFor(
                    narrowed.flown(),
                    Timing.exactly(delay.us() - reported.latestUs()),
                    terms.separation())
                .isAsDeclared()
            : life.seen() == null;
    return agreesWithTrack && store.aircraftIdentifiers().membersOf(flight.entity()).isEmpty();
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
    if (!life.hasCertainTakeOff()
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
    var aircraft = new FollowedAircraft(flight.entity(), traffic.get().flights());
    long nowUs = Micros.fromInstant(context.clock().instant());
    if (life.tracking() == FlightLife.Tracking.LANDED) {
      Seen seen = Objects.requireNonNull(life.seen());
      boolean isOver = nowUs >= GridBlocks.spanOf(airspace.declared()).endUs();
      return aircraft
          .findTrusted(seen.strip())
          .filter(each -> life.mayFollow(seen) && (isOver || isConfirmed(life, each)))
          .filter(_ -> onGroundAtEndUs(flight, seen).orElse(0) >= ON_GROUND_US)
          .map(_ -> new Step(Kind.END));
    }
    List<Followed> onRoute = findOnRoute(flight, life, aircraft, nowUs);
    if (!onRoute.isEmpty() && flight.state() == NoticeState.ACCEPTED) {
      return Optional.of(new Step(Kind.ACTIVATE));
    }
    // An instruction for a fixed time would no longer match a flight that has been shifted.
    if (life.automaticAmendments() >= AMENDMENTS_MAX
        || store.flightChanges().of(flight.entity()).hasInstructionAfter(nowUs)) {
      return Optional.empty();
    }
    return onRoute.stream()
        .flatMap(each ->
            amendmentFor(each, life, aircraft, terms)
                .filter(_ -> !each.delay.isWithinGrownMargin(nowUs, context, store, notices))
                .stream())
        .findFirst();
  }

  /** Returns the aircraft that are on the route now and may be followed, with the leader first. */
  private List<Followed> findOnRoute(
      Notice flight, FlightLife life, FollowedAircraft aircraft, long nowUs) {
    List<Followed> found = new ArrayList<>();
    for (MeasuredDelays.Delay delay : delays.current().byTrack().values()) {
      Seen seen = Objects.requireNonNull(delay.sighting());
      if (delay.flight().equals(flight) && delay.isFresh(nowUs) && life.mayFollow(seen)) {
        aircraft
            .findTrusted(seen.strip())
            .filter(each -> each.strip().state() == Strip.State.AIRBORNE)
            .ifPresent(
                each -> found.add(new Followed(each, aircraft.isLeader(seen.strip()), delay)));
      }
    }
    found.sort(
        Comparator.comparing((Followed each) -> !each.isLeader)
            .thenComparingLong(each -> each.aircraft.strip().number()));
    return found;
  }

  /**
   * Returns the amendment that the delay of one aircraft calls for. It gives up the declared times
   * only if that aircraft is a confirmed leader with all its members beside it.
   */
  private static Optional<Step> amendmentFor(
      Followed followed, FlightLife life, FollowedAircraft all, Terms terms) {
    MeasuredDelays.Delay delay = followed.delay;
    long lateUs = FlightDelay.roundedUs(delay.route(), delay.us(), terms.separation());
    if (lateUs == 0) {
      return Optional.empty();
    }
    Integer stay = delay.overstayedStay();
    long shiftUs = stay == null ? lateUs : FlightDelay.longerStayUs(lateUs);
    return followed.isLeader
            && isConfirmed(life, followed.aircraft)
            && all.areAllBeside(followed.aircraft)
        ? Optional.of(new Step(Kind.AMEND, Timing.exactly(shiftUs), stay))
        : FlightDelay.keepingDeclaredTimes(delay.route(), shiftUs, terms.separation())
            .map(timing -> new Step(Kind.AMEND, timing, null));
  }

  /**
   * Returns whether more than an aircraft's own broadcasts support its track. Anybody can broadcast
   * a call sign, so any other track may only add to what is declared.
   */
  private static boolean isConfirmed(FlightLife life, Strips.Followed trusted) {
    return life.hasCertainTakeOff() || FollowedAircraft.trackOf(trusted).isMeasured();
  }

  /**
   * Returns for how long all aircraft of a flight have been reported on the ground at its landing
   * place. The result is empty unless all are there, and the measured one has flown the last leg.
   * It is also empty if the flight has since been amended to arrive well after that landing.
   */
  OptionalLong onGroundAtEndUs(Notice flight, Seen seen) {
    FlownRoute route = notices.ownAirspace(flight.versionRef()).flown();
    FlownRoute measured =
        notices.ownAirspace(new NoticeRef(flight.entity(), seen.version())).flown();
    Position landing = route.landingPlace().orElse(null);
    if (landing == null || measured.volumes().isEmpty() || seen.leg() < route.lastLegInAir()) {
      return OptionalLong.empty();
    }
    long dueUs = measured.arrivalUs() + seen.realStartUs() - measured.startUs();
    long earliestUs = dueUs - LANDING_EARLY_MAX_US;
    if (route.arrivalUs() > measured.arrivalUs()) {
      earliestUs = Math.max(earliestUs, route.arrivalUs() - LANDING_BEFORE_AMENDED_MAX_US);
    }
    return new FollowedAircraft(flight.entity(), traffic.get().flights())
        .timeOnGroundUs(
            landing, 1 + store.aircraftIdentifiers().membersOf(flight.entity()).size(), earliestUs);
  }
}
