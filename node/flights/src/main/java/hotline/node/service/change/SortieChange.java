package hotline.node.service.change;

import hotline.airspace.Circle;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedSpeed;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredSortie.Kind;
import hotline.flight.ChangeOfPlan;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.Heights;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.flight.TurnStart;
import hotline.line.commitment.ExactVolume;
import hotline.node.own.FlightChangeStore.Instruction;
import hotline.node.own.FlightChangeStore.Resumption;
import hotline.node.service.sortie.SortieSteps;
import hotline.node.service.sortie.SortieSteps.Step;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies one change in flight to the legs of a sortie, from a given time on. The legs before that
 * time stay as they are. A change that cannot be made throws {@link BadInput}.
 */
final class SortieChange {
  private static final long SECOND_US = 1_000_000;
  private static final long MINUTE_US = 60 * SECOND_US;
  private static final long MINUTES_MAX = 12 * 60;

  /** A leg is not divided this near to its ends. */
  private static final long PART_MIN_US = 10 * SECOND_US;

  /** A stay that has ended this recently is the one that an officer lengthens. */
  private static final long RECENT_STAY_US = 10 * MINUTE_US;

  /**
   * A changed sortie.
   *
   * @param flown the sortie as the aircraft flies it until the change
   * @param turnsFrom where the plan has an aircraft that turns to a new leg; otherwise null
   * @param newLevel the heights to which the present leg or stay changes, or null
   */
  record Result(
      Sortie flown,
      Sortie next,
      NoticeRequest.Route entered,
      @Nullable TurnStart turnsFrom,
      Instruction instruction,
      @Nullable Heights newLevel) {
    Result(
        Sortie flown,
        Sortie next,
        NoticeRequest.Route entered,
        @Nullable TurnStart turnsFrom,
        Instruction instruction) {
      this(flown, next, entered, turnsFrom, instruction, null);
    }

    /** Returns the legs to declare together with the {@link #way}. */
    Sortie legs(ChangeOfPlan moment) {
      return turnsFrom == null ? next : moment.flownDirect(next);
    }

    /**
     * Returns the volumes that the new legs lack.
     *
     * @param appended the volumes that earlier changes have added
     */
    List<ExactVolume> way(ChangeOfPlan moment, List<ExactVolume> appended) {
      FlownRoute route = FlownRoute.of(legs(moment));
      List<ExactVolume> way =
          new ArrayList<>(moment.additionsTo(route, turnsFrom, flown.marginAtUs(moment.fromUs())));
      if (newLevel != null) {
        way.addAll(moment.levelChangeWithinMargin(next, newLevel));
        way.addAll(moment.pendingWayOn(route, appended));
      }
      return way;
    }
  }

  private final NoticeRequest.ChangeInFlight request;
  private final BandReader bands;
  private final SortieBuilder.Clauses terms;
  private final long nowUs;
  private final long atUs;
  private final int firstPossibleLeg;
  private final SortieSteps edited;
  private final List<Step> steps;
  private Sortie flown;
  private boolean expectsOtherLevel;
  private boolean hasEarlierWay;
  private Sentence assumption = Sentence.EMPTY;

  /**
   * Prepares a change.
   *
   * @param flown the sortie at the times at which its aircraft flies it
   * @param firstPossibleLeg the leg on which a track has last shown the aircraft, or 0
   */
  SortieChange(
      NoticeRequest.ChangeInFlight request,
      Sortie flown,
      int firstPossibleLeg,
      long nowUs,
      long atUs,
      BandReader bands,
      SortieBuilder.Clauses terms) {
    this.request = request;
    this.flown = flown;
    this.firstPossibleLeg = firstPossibleLeg;
    this.nowUs = nowUs;
    this.atUs = atUs;
    this.bands = bands;
    this.terms = terms;
    edited = new SortieSteps(flown, bands.input());
    steps = edited.steps;
  }

  /** Returns what {@link #apply} has assumed against the plan, or an empty sentence. */
  Sentence assumption() {
    return assumption;
  }

  /**
   * Returns whether the aircraft is in a stay or a stop, or has just left one that is not its last
   * leg.
   */
  boolean hasStayToLeave() {
    return findStay(FlightDelay.DELAY_MAX_US)
        .filter(it -> edited.endOfStay(it) < steps.size() - 1)
        .isPresent();
  }

  /**
   * Applies the change.
   *
   * @param expectsOtherLevel whether the pilot has been given a level for later, so that a
   *     diversion has to name the level that it keeps
   * @param hasEarlierWay whether the aircraft may be on the way of an earlier change
   */
  Result apply(boolean expectsOtherLevel, boolean hasEarlierWay) {
    this.expectsOtherLevel = expectsOtherLevel;
    this.hasEarlierWay = hasEarlierWay;
    return switch (request.change()) {
      case LEVEL -> changeLevel();
      case STAY -> stayLonger();
      case LEAVE -> leave();
      case RETURN ->
          flyTo(
              steps.getLast().place(),
              steps.getLast().position(),
              steps.getLast().kind() == Kind.LANDING ? steps.getLast().detail() : null);
      case DIVERT -> divert();
      case DECLARE, AS_FLOWN -> throw new BadInput("change.nothing-to-declare");
    };
  }

  private Result changeLevel() {
    String level = TypedLevel.require(request.level(), bands);
    int present = presentAirborneLeg();
    if (legAt(atUs) > edited.endOfStay(present)) {
      throw new BadInput("change.not-flying");
    }
    int first = divide(legAt(atUs));
    int last =
        Boolean.TRUE.equals(request.laterLegs()) ? steps.size() - 1 : edited.endOfStay(first);

    if (steps.subList(first, last + 1).stream().allMatch(each -> each.at(level).equals(each))) {
      throw new BadInput("change.same-level", level);
    }
    IntStream.rangeClosed(first, last).forEach(i -> steps.set(i, steps.get(i).at(level)));
    Resumption resumes = resumptionAfter(last, level);
    Sortie next = buildWithRoomToLand(first);
    var instruction =
        new Instruction(
            FlightChange.LEVEL,
            laterUs(),
            level,
            directionOf(next, first),
            "",
            0,
            false,
            resumes,
            null);
    Heights heights = first == 0 ? null : next.changes().get(first - 1).to();
    return new Result(flown, next, edited.toRoute(), null, instruction, heights);
  }

  private @Nullable Resumption resumptionAfter(int last, String level) {
    Step next = last + 1 < steps.size() ? steps.get(last + 1) : null;
    if (next == null || next.level().isEmpty() || next.level().equals(level)) {
      return null;
    }
    Step changed = steps.get(last);
    return new Resumption(
        changed.kind() == Kind.STAY
            ? Resumption.Point.LEAVING_HOLD
            : next.kind() == Kind.STAY ? Resumption.Point.ENTERING_HOLD : Resumption.Point.PASSING,
        changed.place(),
        next.level());
  }

  /**
   * Returns the direction of the change into a leg, if the aircraft's present level makes it
   * certain.
   */
  private int directionOf(Sortie next, int leg) {
    if (leg == 0) {
      return 0;
    }
    Heights to = next.changes().get(leg - 1).to();
    List<HeightBand> present =
        flown.volumes().stream()
            .filter(each -> each.volume().times().overlaps(new TimeInterval(atUs, atUs + 1)))
            .map(each -> each.volume().heights())
            .toList();
    // A flight level and an altitude are compared as in the standard atmosphere.
    List<Heights> heights =
        present.stream()
            .map(each -> new Heights(each.datum(), each.floor(), each.ceiling()))
            .toList();
    if (heights.isEmpty()) {
      return 0;
    }
    return heights.stream().allMatch(each -> each.ceilingFeet() <= to.floorFeet())
        ? 1
        : heights.stream().allMatch(each -> each.floorFeet() >= to.ceilingFeet()) ? -1 : 0;
  }

  /** The stay ends on a whole minute, because that is how its end is passed to the pilot. */
  private Result stayLonger() {
    Long minutes = request.minutes();
    if (minutes == null || minutes < 1 || minutes > MINUTES_MAX) {
      throw new BadInput("change.minutes", MINUTES_MAX);
    }
    int stay =
        edited.endOfStay(
            findStay(RECENT_STAY_US)
                .or(() -> stays().filter(i -> flown.legs().get(i).startUs() > nowUs).findFirst())
                .orElseThrow(() -> new BadInput("change.no-stay")));
    long endUs =
        MINUTE_US
            * Math.ceilDiv(
                Math.max(nowUs, flown.legs().get(stay).endUs()) + minutes * MINUTE_US, MINUTE_US);
    keepInStayUntil(stay, nowUs);
    steps.set(stay, steps.get(stay).lasting(endUs - flown.legs().get(stay).startUs()));
    return new Result(
        flown,
        edited.build(bands, terms),
        edited.toRoute(),
        null,
        new Instruction(
            FlightChange.STAY,
            0,
            "",
            0,
            steps.get(stay).place(),
            endUs,
            steps.get(stay).kind() == Kind.LANDING,
            null,
            steps.get(stay).place()));
  }

  /** The officer says that the aircraft is still in its stay, even if the plan has it elsewhere. */
  private Result leave() {
    int found =
        findStay(FlightDelay.DELAY_MAX_US).orElseThrow(() -> new BadInput("change.no-stay"));
    int last = edited.endOfStay(found);
    if (last == steps.size() - 1) {
      throw new BadInput("change.no-next-leg");
    }
    keepInStayUntil(last, atUs + PART_MIN_US + SECOND_US);
    int stay = Math.max(found, legAt(atUs));
    steps.subList(stay + 1, last + 1).clear();
    Step left = steps.get(stay);
    Step following = steps.get(stay + 1);
    long stayedUs = atUs - flown.legs().get(stay).startUs();
    if (left.kind() == Kind.LANDING) {
      steps.set(stay, left.lasting(stayedUs));
      return new Result(
          flown,
          edited.build(bands, terms),
          edited.toRoute(),
          null,
          new Instruction(
              FlightChange.LEAVE, laterUs(), "", 0, left.place(), 0, true, null, left.place()));
    }
    steps.set(stay, left.lasting(stayedUs + ChangeOfPlan.REACTION_US / 2));
    if (following.kind() != Kind.TRANSIT) {
      return departure(buildWithRoomToLand(divide(stay)), null, left, following);
    }
    long radiusMm = TypedDistance.mm(left.detail());
    if (steps.stream().skip(stay + 2L).anyMatch(each -> each.kind() == Kind.TRANSIT)) {
      // The aircraft sets out from anywhere in its circle, and with any turn. The way protects that
      // as far as the next point, and the margin of time does so on the later legs.
      double knots = TypedSpeed.parseKnots(following.detail());
      long halfTurnUs = TurnStart.fullTurnUs(knots) / 2;
      long marginUs =
          SortieBuilder.flightTimeUs(radiusMm, knots) + halfTurnUs + ChangeOfPlan.REACTION_US / 2;
      steps.set(stay, left.lasting(steps.get(stay).durationUs() + halfTurnUs));
      if (marginUs > flown.assumptions().timeMarginUs()) {
        edited.setMargin(Math.min(marginUs, FlightDelay.DELAY_MAX_US));
      }
    }
    TurnStart start = TurnStart.within(new Circle(left.position(), radiusMm));
    return departure(buildWithRoomToLand(stay + 1), start, left, following);
  }

  private Result departure(Sortie next, @Nullable TurnStart turnsFrom, Step left, Step following) {
    return new Result(
        flown,
        next,
        edited.toRoute(),
        turnsFrom,
        new Instruction(
            FlightChange.LEAVE, laterUs(), "", 0, following.place(), 0, false, null, left.place()));
  }

  private Result divert() {
    List<String> places = SortieText.placesIn(Objects.requireNonNullElse(request.place(), ""));
    if (places.size() != 1) {
      throw new BadInput("change.place");
    }
    var text = new SortieText(List.of(new SortieText.Row(places.getFirst(), Map.of())), Map.of());
    return flyTo(places.getFirst(), text.positions(bands.input()).getFirst(), "");
  }

  /**
   * Replaces the rest of the sortie with a straight leg.
   *
   * @param elevation that of the landing, an empty text to look it up, or null to end in the air
   */
  private Result flyTo(String place, Position position, @Nullable String elevation) {
    int present = presentAirborneLeg();
    if (legAt(atUs) > edited.endOfStay(present)) {
      throw new BadInput("change.not-flying");
    }
    present = legAt(atUs);
    Step left = steps.get(present);
    String speed =
        Stream.concat(
                steps.subList(present, steps.size()).stream(),
                steps.subList(0, present).reversed().stream())
            .filter(each -> each.kind() == Kind.TRANSIT)
            .map(Step::detail)
            .findFirst()
            .orElseThrow(() -> new BadInput("change.no-speed"));
    double knots = TypedSpeed.parseKnots(speed);
    int first = divide(present);
    Position from = first == 0 ? flown.origin() : steps.get(first - 1).position();
    boolean hasLevel =
        request.change() == FlightChange.DIVERT
            && request.level() != null
            && !request.level().isBlank();
    String level = hasLevel ? TypedLevel.require(request.level(), bands) : left.level();
    steps.subList(first, steps.size()).clear();
    steps.add(
        from.equals(position)
            ? new Step(
                Kind.STAY,
                place,
                position,
                level,
                left.kind() == Kind.STAY ? left.detail() : SortieSteps.HOLD_RADIUS,
                MINUTE_US)
            : new Step(Kind.TRANSIT, place, position, level, speed, 0));
    if (elevation != null) {
      steps.add(new Step(Kind.LANDING, place, position, "", elevation, 0));
    }
    Sortie next = buildWithRoomToLand(first);
    var instruction =
        new Instruction(
            request.change(),
            laterUs(),
            hasLevel || (expectsOtherLevel && request.change() == FlightChange.DIVERT) ? level : "",
            hasLevel ? directionOf(next, first) : 0,
            place,
            0,
            false,
            null,
            null);
    return new Result(
        flown, next, edited.toRoute(), turnStart(present, left, from, knots), instruction);
  }

  /**
   * Returns where the plan has the aircraft when it leaves a leg, which is about the given place.
   */
  private TurnStart turnStart(int index, Step left, Position place, double knots) {
    Sortie.Leg leg = flown.legs().get(index);
    long marginUs = flown.marginAtUs(atUs);
    long sinceUs = atUs - marginUs - leg.startUs();
    long untilUs = leg.endUs() - atUs - marginUs - ChangeOfPlan.REACTION_US;
    if (left.kind() == Kind.STAY) {
      // Near either end of its stay, the aircraft may be on the neighbouring leg.
      long outsideMm = ChangeOfPlan.distanceMm(knots, -Math.min(sinceUs, untilUs));
      return TurnStart.within(
          new Circle(place, Math.max(TypedDistance.mm(left.detail()), outsideMm)));
    }
    String width = edited.options.get(Item.WIDTH);
    long halfWidthMm = width == null ? 0 : TypedDistance.mm(width) / 2;
    var area =
        new Circle(place, ChangeOfPlan.distanceMm(knots, marginUs + PART_MIN_US) + halfWidthMm);
    boolean keepsCourse =
        halfWidthMm == 0
            && untilUs >= 0
            && sinceUs >= TurnStart.fullTurnUs(knots)
            && !hasEarlierWay;
    return new TurnStart(
        area, false, keepsCourse ? place.initialBearingMillidegrees(leg.place()) : null);
  }

  private long laterUs() {
    return atUs > nowUs ? atUs : 0;
  }

  private Sortie buildWithRoomToLand(int firstNewLeg) {
    return edited.buildWithRoomToLand(firstNewLeg, bands, terms);
  }

  /** Divides a leg at the time of the change, and returns the index of the step that follows. */
  private int divide(int index) {
    Sortie.Leg leg = flown.legs().get(index);
    Step step = steps.get(index);
    long flownUs = SECOND_US * Math.ceilDiv(atUs - leg.startUs(), SECOND_US);
    if (flownUs < PART_MIN_US) {
      return index;
    }
    // The rest would be too short for a leg, as it is when one change follows another at once.
    if (step.kind() == Kind.TRANSIT
        && step.durationUs() - flownUs < PART_MIN_US
        && index + 1 < steps.size()
        && steps.get(index + 1).kind() == Kind.TRANSIT) {
      return index + 1;
    }
    if (step.kind() == Kind.STAY) {
      steps.set(index, step.lasting(Math.max(PART_MIN_US, step.durationUs() - flownUs)));
      steps.add(index, step.lasting(flownUs));
    } else {
      Position from = index == 0 ? flown.origin() : steps.get(index - 1).position();
      double fraction =
          (double) Math.min(flownUs, step.durationUs() - SECOND_US) / (double) step.durationUs();
      Position reached =
          from.toward(
              from.initialBearingMillidegrees(step.position()),
              Math.round(fraction * (double) from.distanceMm(step.position())));
      steps.add(
          index,
          new Step(
              Kind.TRANSIT,
              TypedPosition.write(reached),
              reached,
              step.level(),
              step.detail(),
              flownUs));
    }
    return index + 1;
  }

  /** Lengthens the stay of the old plan, so that it has the aircraft there at the given time. */
  private void keepInStayUntil(int stay, long untilUs) {
    Sortie.Leg leg = flown.legs().get(stay);
    if (leg.endUs() + flown.marginAtEndUs(stay) < nowUs) {
      assumption = Sentence.of("change.caution.still-there", steps.get(stay).place());
    }
    if (leg.endUs() < untilUs) {
      steps.set(stay, steps.get(stay).lasting(untilUs - leg.startUs()));
      flown = edited.build(bands, terms);
    }
  }

  private int presentAirborneLeg() {
    int leg = legAt(nowUs);
    if (flown.legs().get(leg).isOnGround()) {
      throw new BadInput("change.on-ground");
    }
    return leg;
  }

  private int legAt(long us) {
    return IntStream.range(0, flown.legs().size())
        .filter(i -> flown.legs().get(i).startUs() <= us && us < flown.legs().get(i).endUs())
        .findFirst()
        .orElseThrow(() -> new BadInput("change.not-flying"));
  }

  private Stream<Integer> stays() {
    return IntStream.range(Math.min(firstPossibleLeg, steps.size()), steps.size())
        .filter(i -> flown.legs().get(i).isStay() && steps.get(i).durationUs() > 0)
        .boxed();
  }

  /**
   * Returns the stay or stop in which the plan has the aircraft, or else one that it has just left.
   */
  private Optional<Integer> findStay(long recentUs) {
    return stays()
        .filter(i ->
            flown.legs().get(i).startUs() <= nowUs
                && nowUs < flown.legs().get(i).endUs() + recentUs)
        .reduce((_, later) -> later);
  }
}
