package hotline.node.service.plan;

import hotline.airspace.Extent;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.flight.BlindSpot;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.PlannerFlights;
import hotline.flight.Timing;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Activity;
import hotline.line.body.Condition;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Coverage;
import hotline.line.notice.Notice;
import hotline.line.planning.NoticeVolumes;
import hotline.line.rule.Refusals;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.base.RuleRefusals;
import hotline.node.base.Threads;
import hotline.node.details.RateLimitedException;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.FlownFlights;
import hotline.node.service.flown.LinkedFlights;
import hotline.node.service.flown.NearbyDangers;
import hotline.node.service.flown.TrafficCollector;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions.Permission;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.PlanningProblem;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the planner's input for one search or check: the flights that may be moved, and the
 * other parties' volumes with which they could conflict. A flight may be moved only once those
 * volumes are known for every allowed move.
 *
 * <p>This class is not thread-safe.
 */
final class TrafficSurvey {
  /**
   * The minimum time between now and the start of a flight after a proposed move, so that the
   * officer has time to apply the move.
   */
  private static final Duration MOVE_LEAD_TIME_MIN = Duration.ofMinutes(1);

  /**
   * The maximum number of one-second waits for another party's rate limit in {@link
   * #addFlightRetryingOnRateLimit}, whose callers cannot display progress.
   */
  private static final int RATE_LIMIT_RETRIES_MAX = 3;

  private final Factory factory;
  private final boolean useDoubledLimits;
  private final boolean ignoresRoutes;
  private final ViewContext context;
  private final PrivateStore store;
  private final EnquiryClient enquiryClient;
  private final Terms terms;
  private final MoveLimits moveLimits;

  private final AllocatedMoves levels;

  private final SortedMap<NoticeRef, MovableFlight> movableFlights = new TreeMap<>();
  private final Map<NoticeRef, List<Extents>> reachableExtentsByFlight = new HashMap<>();
  private final SortedMap<NoticeRef, Notice> otherPartyNotices = new TreeMap<>();
  private final Map<NoticeRef, TerrainConstraints> terrainByFlight = new HashMap<>();
  private final Map<NoticeRef, MoveFindings> findingsByFlight = new HashMap<>();
  private final Map<String, Sentence> failuresByParty = new HashMap<>();

  private final List<Extent> extentsBesideFlights = new ArrayList<>();
  private List<List<NoticeRef>> linked = List.of();

  /** The traffic of the last search or check. */
  private @Nullable KnownTraffic traffic;

  private long clearedByUs;

  /**
   * Creates traffic surveys, and holds the components of the node that they need.
   *
   * @param endsAll whether a move must also end the findings that {@link MoveFindings#isEndable}
   *     selects
   */
  record Factory(
      SigningContext context,
      Threads threads,
      PrivateStore store,
      EnquiryClient enquiries,
      TrafficCollector traffic,
      NearbyDangers dangers,
      boolean endsAll) {

    Factory endingAllFindings() {
      return new Factory(context, threads, store, enquiries, traffic, dangers, true);
    }

    FlownFlights flown() {
      return traffic.flown();
    }

    /** Returns the terms in force, or throws {@link RefusedException} if there are none. */
    Terms terms() {
      return context.terms().orElseThrow(() -> RuleRefusals.toException(Refusals.NO_TERMS));
    }

    /**
     * Returns an empty survey under the terms in force.
     *
     * @throws RefusedException if no terms are in force
     */
    TrafficSurvey newSurvey(boolean useDoubledLimits) {
      return new TrafficSurvey(this, useDoubledLimits, /* ignoresRoutes= */ false);
    }
  }

  private TrafficSurvey(Factory factory, boolean useDoubledLimits, boolean ignoresRoutes) {
    this.factory = factory;
    this.useDoubledLimits = useDoubledLimits;
    this.ignoresRoutes = ignoresRoutes;
    context = factory.context();
    store = factory.store();
    enquiryClient = factory.enquiries();
    terms = factory.terms();
    Planning agreed = terms.planning();
    MoveLimits usual =
        new MoveLimits(
            agreed.verticalStepFt(),
            agreed.verticalLimitFt(),
            agreed.timeStepUs(),
            agreed.timeLimitUs());
    moveLimits = useDoubledLimits ? usual.withDoubledLimits() : usual;
    levels = new AllocatedMoves(this, context.party());
  }

  AllocatedMoves levels() {
    return levels;
  }

  Terms terms() {
    return terms;
  }

  MoveLimits limits() {
    return moveLimits;
  }

  /**
   * Returns a survey of the same flights in which every broad flight is only its blocks. A decision
   * that other parties can observe, such as which flight to enquire about, is made from it.
   */
  TrafficSurvey withoutRoutes() {
    var copy = new TrafficSurvey(factory, useDoubledLimits, /* ignoresRoutes= */ true);
    movableFlights.forEach((ref, flight) -> copy.movableFlights.put(ref, flight.withoutRoute()));
    copy.reachableExtentsByFlight.putAll(reachableExtentsByFlight);
    copy.otherPartyNotices.putAll(otherPartyNotices);
    return copy;
  }

  /**
   * Obtains the traffic around a flight, and makes the flight movable.
   *
   * @throws RateLimitedException if the call has to be repeated later
   * @throws RefusedException if the traffic cannot be obtained
   */
  void addFlight(MovableFlight flight) throws RateLimitedException {
    for (Extents extents : reachOf(flight)) {
      enquiryClient
          .fetchNearbyVolumes(extents, terms, failuresByParty)
          .forEach(each -> otherPartyNotices.put(each.versionRef(), each));
    }
    enquiryClient.fetchVolumesAtRealTimes(
        reachOf(flight).stream().flatMap(each -> each.list().stream()).toList(),
        flight.flown().withoutRoute().timing(),
        factory.traffic().retimedFlights(terms),
        terms,
        failuresByParty);
    movableFlights.put(flight.ref(), flight);
  }

  /**
   * Obtains the traffic around other routes of a flight, for the next search or check.
   *
   * @param mayShift whether the routes may also be moved in level and time
   */
  void enquireAround(MovableFlight flight, List<FlightAirspace> routes, boolean mayShift)
      throws RateLimitedException {
    Displacement offset = flight.offset();
    Displacement shifts =
        mayShift
            ? new Displacement(
                flight.locks().level() ? 0 : moveLimits.limitFeet() + Math.abs(offset.feet()),
                moveLimits.limitUs() + Math.abs(offset.us()))
            : Displacement.NONE;
    List<Extent> extents = new ArrayList<>();
    for (Extents each : enquiryClient.extentsAround(routes, shifts, terms)) {
      var _ = enquiryClient.fetchNearbyVolumes(each, terms, failuresByParty);
      extents.addAll(each.list());
    }
    enquiryClient.fetchVolumesAtRealTimes(
        extents, Timing.DECLARED, factory.traffic().retimedFlights(terms), terms, failuresByParty);
    extentsBesideFlights.addAll(extents);
  }

  /**
   * Makes a flight movable without asking anybody. The caller must allow for the volumes that are
   * not known.
   */
  void addFlightWithoutEnquiry(MovableFlight flight) {
    reachOf(flight).forEach(this::addKnownTrafficIn);
    movableFlights.put(flight.ref(), flight);
  }

  /** Adds what is already known of the other parties' flights in some extents. It asks nobody. */
  void addKnownTrafficIn(Extents extents) {
    enquiryClient
        .findNearbyNotices(extents, terms)
        .forEach(each -> otherPartyNotices.put(each.versionRef(), each));
  }

  private List<Extents> reachOf(MovableFlight flight) {
    return reachableExtentsByFlight.computeIfAbsent(
        flight.ref(), _ -> enquiryClient.extentsReachableByMoves(flight, moveLimits, terms));
  }

  /**
   * Sends the enquiries of the first few flights together, if the links allow it, so that {@link
   * #addFlight} need not wait for each. Returns how many flights have been dealt with.
   */
  int prefetch(List<Notice> upcoming) {
    int count = Math.min(upcoming.size(), enquiryClient.windowSize(terms));
    if (count > 1) {
      try {
        List<Extents> enquiries = new ArrayList<>();
        for (Notice each : upcoming.subList(0, count)) {
          enquiries.addAll(reachOf(MovableFlight.load(each, factory)));
        }
        enquiryClient.prefetch(enquiries, terms, failuresByParty);
      } catch (RefusedException _) {
        // Adding the flight is refused for the same reason, which is then reported.
      }
    }
    return count;
  }

  /**
   * Calls {@link #addFlight}, and retries for a few seconds if another party's rate limit is
   * reached. After that, it refuses the request.
   */
  void addFlightRetryingOnRateLimit(MovableFlight flight) {
    for (int waits = 0; ; waits++) {
      try {
        addFlight(flight);
        return;
      } catch (RateLimitedException e) {
        if (waits == RATE_LIMIT_RETRIES_MAX) {
          throw new RefusedException(
              RefusalCodes.NOT_KNOWN, Sentence.of("plan.rate-limit", e.party()));
        }
        enquiryClient.sleepFor(RateLimitWait.RETRY_INTERVAL);
      }
    }
  }

  /** Removes all flights, so that they can be added again with the latest notices around them. */
  void clear() {
    movableFlights.clear();
    otherPartyNotices.clear();
  }

  /** Returns the flight with this reference, or empty if it has not been added to the survey. */
  Optional<MovableFlight> findMovableFlight(NoticeRef ref) {
    return Optional.ofNullable(movableFlights.get(ref));
  }

  /** Names a flight of this party as the screens do, by its call sign if it has one. */
  Sentence nameOfOwn(NoticeRef flight) {
    return MoveCautions.nameOf(flight, factory);
  }

  /** Returns a notice of another party that the survey has found. */
  Notice otherPartyNotice(NoticeRef ref) {
    return Objects.requireNonNull(otherPartyNotices.get(ref));
  }

  /** Returns whether a flight could come near the given extents under some allowed move. */
  boolean canFlightReachExtents(NoticeRef flight, Extents extents) {
    return reachableExtentsByFlight.getOrDefault(flight, List.of()).stream()
        .anyMatch(reach -> reach.overlaps(extents, terms.separation().datumMarginFt()));
  }

  /** Returns the known volumes of the other parties' notices. */
  List<NoticeVolumes> otherPartyVolumes() {
    return otherPartyNotices.keySet().stream()
        .map(each -> new NoticeVolumes(each, factory.traffic().disclosedVolumes(each)))
        .toList();
  }

  /**
   * Builds the planner's input for a search for moves. The flights in {@code ownExtentsByNotice}
   * that have not been added to the survey become fixed obstacles.
   */
  PlanningProblem<NoticeRef> toPlanningProblemForSearch(
      Map<NoticeRef, Extents> ownExtentsByNotice) {
    Instant now = context.clock().instant();
    linked =
        LinkedFlights.among(
            ownExtentsByNotice,
            this::callSignOf,
            ref ->
                findMovableFlight(ref)
                    .map(MovableFlight::airspace)
                    .orElseGet(() -> LinkedFlights.airspaceOf(ref, store)));
    return levels.restrict(
        buildProblem(
            flight -> {
              TerrainConstraints terrain = terrainConstraintsOf(flight);
              return toOwnFlight(
                  flight,
                  flight.locksForProposals(),
                  new MoveConstraints(
                      terrain.descentMaxFeet(),
                      terrain.climbMaxFeet(),
                      true,
                      airborneAtUs(flight),
                      flight.altitudes(context.inputReader())));
            },
            ownExtentsByNotice,
            linked,
            Micros.fromInstant(now.plus(MOVE_LEAD_TIME_MIN))));
  }

  /** Returns the call sign of a declared flight or of a draft. */
  private Optional<String> callSignOf(NoticeRef ref) {
    Optional<MovableFlight> flight = findMovableFlight(ref);
    return flight
        .map(MovableFlight::entered)
        .map(NoticeRequest.Declare::label)
        .or(() -> store.label(ref.entity()));
  }

  /** Returns the flights that had to move with a flight in the last search, or an empty list. */
  List<NoticeRef> flightsLinkedWith(NoticeRef flight) {
    return linked.stream().filter(each -> each.contains(flight)).findFirst().orElse(List.of());
  }

  /**
   * Builds the planner's input for checking moves that are about to be applied. An officer may have
   * chosen them, so the rules that only govern proposals are left out.
   *
   * @throws RefusedException if no move can be checked
   */
  PlanningProblem<NoticeRef> toPlanningProblemForCheck(Map<NoticeRef, Extents> ownExtentsByNotice) {
    Instant now = context.clock().instant();
    long any = MoveConstraints.UNLIMITED_FEET;
    PlanningProblem<NoticeRef> problem =
        buildProblem(
            flight ->
                toOwnFlight(
                    flight,
                    flight.locks(),
                    new MoveConstraints(any, any, false, airborneAtUs(flight))),
            ownExtentsByNotice,
            List.of(),
            Micros.fromInstant(now));
    requireMovesToBeCheckable();
    return problem;
  }

  /** Refuses the request if a blind spot of the last search or check rules out every move. */
  void requireMovesToBeCheckable() {
    List<Sentence> reasons =
        traffic().blindSpotsThatForbidMoves().stream().map(BlindSpot::reason).toList();
    if (!reasons.isEmpty()) {
      throw new RefusedException(RefusalCodes.NOT_KNOWN, Sentence.join(" ", reasons));
    }
  }

  /** Returns whether a keep-out has ruled out a move of this flight. */
  boolean isRestrictedByKeepOut(NoticeRef flight) {
    return findingsOf(flight).obstaclesFound().anyMatch(each -> each.kind() == Kind.KEEP_OUT);
  }

  /** Returns the time by which the moves of the last search or check are taken to be applied. */
  long clearedByUs() {
    return clearedByUs;
  }

  /** Returns the traffic of the last search or check. */
  KnownTraffic traffic() {
    return Objects.requireNonNull(traffic);
  }

  /** Returns the findings of a movable flight in the last search or check. */
  MoveFindings findingsOf(NoticeRef ref) {
    return findingsByFlight.computeIfAbsent(
        ref,
        _ -> {
          MovableFlight flight = Objects.requireNonNull(movableFlights.get(ref));
          long spreadUs = moveLimits.limitUs() + Math.abs(flight.offset().us());
          return new MoveFindings(flight, traffic(), clearedByUs, spreadUs, factory.endsAll());
        });
  }

  /** Returns how far the ground lets the planner change a flight's level. */
  TerrainConstraints terrainConstraintsOf(MovableFlight flight) {
    return terrainByFlight.computeIfAbsent(
        flight.ref(),
        _ ->
            TerrainConstraints.of(
                flight.entered(),
                flight.airspace().flown(),
                context.bandReader().surface(),
                terms.separation().datumMarginFt()));
  }

  private static OptionalLong airborneAtUs(MovableFlight flight) {
    return flight.isAirborne() ? OptionalLong.of(flight.readAtUs()) : OptionalLong.empty();
  }

  private static OwnFlight<NoticeRef> toOwnFlight(
      MovableFlight flight, FlightLocks locks, MoveConstraints constraints) {
    return PlannerFlights.toOwnFlight(
        flight.ref(),
        flight.airspace(),
        flight.flown().delayUs(),
        flight.offset(),
        locks.level(),
        locks.time() || flight.isAirborne(),
        constraints);
  }

  private PlanningProblem<NoticeRef> buildProblem(
      Function<MovableFlight, OwnFlight<NoticeRef>> converter,
      Map<NoticeRef, Extents> ownExtentsByNotice,
      List<List<NoticeRef>> groups,
      long nowUs) {
    List<Extent> reach = new ArrayList<>(extentsBesideFlights);
    movableFlights
        .values()
        .forEach(flight ->
            reachOf(flight)
                .forEach(it ->
                    reach.addAll(
                        TrafficCollector.atBothTimes(it.list(), flight.flown().timing()))));
    KnownTraffic all = factory.traffic().within(reach, terms);
    traffic = ignoresRoutes ? all.withoutOwnFlights() : all;
    clearedByUs = nowUs;
    findingsByFlight.clear();
    List<OwnFlight<NoticeRef>> flights =
        new ArrayList<>(movableFlights.values().stream().map(converter).toList());
    Map<NoticeRef, FlownFlight> flown = new HashMap<>();
    movableFlights.forEach((ref, each) -> flown.put(ref, each.flown()));
    Set<EntityId> moving =
        flown.keySet().stream().map(NoticeRef::entity).collect(Collectors.toSet());
    all.ownFlights()
        .map(each -> ignoresRoutes ? each.withoutRoute() : each)
        // A late aircraft is still flying after the declared end of its flight.
        .filter(it ->
            ownExtentsByNotice.containsKey(it.ref())
                || (!it.timing().isAsDeclared() && !moving.contains(it.id())))
        .filter(each -> flown.putIfAbsent(each.ref(), each) == null)
        .forEach(each ->
            flights.add(PlannerFlights.toFixedFlight(each.ref(), each.airspace(), each.delayUs())));
    ownExtentsByNotice.forEach((ref, extents) -> {
      if (!flown.containsKey(ref)
          && all.hasGapFor(ref)
          && movableFlights.keySet().stream()
              .anyMatch(each -> canFlightReachExtents(each, extents))) {
        throw new RefusedException(
            RefusalCodes.VOLUMES_MISSING,
            Sentence.of("plan.own-volumes-missing", NoticeText.shortReference(ref.entity())));
      }
    });
    return new PlanningProblem<>(
        flights,
        otherPartyVolumes().stream()
            .map(each ->
                new OtherFlight<>(each.notice(), PlannerFlights.toFlightVolumes(each.volumes())))
            .toList(),
        terms.minima(),
        moveLimits,
        nowUs,
        this::movePermission,
        groups,
        (one, other) -> !ignoresRoutes && mayMeet(flown.get(one), flown.get(other)));
  }

  /** Linked flights are exempt too, but one aircraft cannot fly both at once. */
  private boolean mayMeet(@Nullable FlownFlight one, @Nullable FlownFlight other) {
    if (one == null || other == null || !one.isExemptFrom(other)) {
      return false;
    }
    Optional<String> callSign = callSignOf(one.ref()).map(LinkedFlights::normalise);
    return one.isMeantToMeet(other)
        || callSign.isEmpty()
        || !callSign.equals(callSignOf(other.ref()).map(LinkedFlights::normalise));
  }

  /** Returns whether the {@link MoveFindings} and the parties' conditions permit a move. */
  private Permission movePermission(NoticeRef ref, Displacement move) {
    MovableFlight flight = movableFlights.get(ref);
    if (flight == null || !traffic().blindSpotsThatForbidMoves().isEmpty()) {
      return Permission.NOT_KNOWN;
    }
    Finding obstacle = findingsOf(ref).findObstacle(move).orElse(null);
    if (obstacle != null) {
      return obstacle.kind() == Kind.UNKNOWN
          ? Permission.NOT_KNOWN
          : obstacle.kind() == Kind.OWN_FLIGHT ? Permission.OCCUPIED_BY_OWN : Permission.OCCUPIED;
    }
    return staysWithinConditions(flight, () -> flight.after(move))
        ? Permission.ALLOWED
        : Permission.FORBIDDEN;
  }

  /** Returns whether each party's condition that allows a flight now also allows it afterwards. */
  boolean staysWithinConditions(MovableFlight flight, Supplier<Optional<FlightAirspace>> after) {
    Notice notice = flight.notice();
    List<Condition> covering = notice == null ? List.of() : conditionsThatAllow(notice);
    return notice == null
        || covering.isEmpty()
        || after
            .get()
            .map(moved ->
                new Activity(
                    notice.category(),
                    Extents.enclosing(moved.declared(), terms.granularity()).list()))
            .filter(moved ->
                covering.stream().allMatch(each -> Coverage.of(moved, each, terms).covered()))
            .isPresent();
  }

  private List<Condition> conditionsThatAllow(Notice notice) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return context.read(state ->
        terms.partyNames().stream()
            .flatMap(party ->
                state
                    .statuses()
                    .currentStatus(party, nowUs, List.of(notice.activity()), terms)
                    .stream())
            .flatMap(status -> Stream.ofNullable(status.condition()))
            .filter(condition -> Coverage.of(notice, condition, terms).covered())
            .toList());
  }
}
