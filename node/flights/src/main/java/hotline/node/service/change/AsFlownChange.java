package hotline.node.service.change;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedSpeed;
import hotline.api.input.PlaceNames;
import hotline.api.input.SortieText;
import hotline.api.view.EnteredSortie.Kind;
import hotline.flight.AsFlown;
import hotline.flight.ChangeOfPlan;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.flight.TurnStart;
import hotline.node.service.sortie.SortieSteps;
import hotline.node.service.sortie.SortieSteps.Step;
import hotline.planner.Displacement;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Edits the legs of a sortie so that they pass through the place and the level at which a track
 * shows its aircraft now. The leg on which the aircraft was last seen is divided there, and the
 * sortie is shifted so that the second part begins now. A sortie that cannot be edited throws
 * {@link BadInput}.
 */
final class AsFlownChange {
  private static final long SECOND_US = 1_000_000;

  /** The shortest part into which a stay is divided. */
  private static final long PART_MIN_US = 10 * SECOND_US;

  /** A stay that has ended, or ends within this time, is lengthened. */
  private static final long ENDING_US = 60 * SECOND_US;

  private static final long LONGER_STAY_US = 300 * SECOND_US;

  /**
   * An edited sortie.
   *
   * @param findings what the aircraft does against the plan, apart from its time
   * @param radius says how large a changed stay is, or is empty. It varies as the aircraft orbits
   * @param turnsFrom where the aircraft is, if it is not heading for its next point; otherwise null
   * @param keepsLegs whether every later leg keeps its place and its time
   */
  record Result(
      Sortie next,
      List<Sentence> findings,
      Sentence radius,
      @Nullable TurnStart turnsFrom,
      boolean keepsLegs) {}

  private final Sortie flown;
  private final ChangeOfPlan.Sighting aircraft;
  private final long nowUs;
  private final BandReader bands;
  private final SortieBuilder.Clauses terms;
  private final SortieSteps edited;
  private final List<Step> steps;
  private final List<Sentence> findings = new ArrayList<>();
  private Sentence radius = Sentence.EMPTY;
  private @Nullable TurnStart turnsFrom;

  /** Prepares a change of a sortie that has the times at which its aircraft flies it. */
  AsFlownChange(
      Sortie flown,
      ChangeOfPlan.Sighting sighting,
      long nowUs,
      BandReader bands,
      SortieBuilder.Clauses terms) {
    this.flown = flown;
    this.nowUs = nowUs;
    this.bands = bands;
    this.terms = terms;
    aircraft = sighting.extrapolated();
    edited = new SortieSteps(flown, bands.input());
    steps = edited.steps;
  }

  /** Edits the sortie, whose aircraft was last seen on the given leg, if that is known. */
  Result apply(OptionalInt lastSeenLeg) {
    int leg = airborneLegFrom(lastSeenLeg.orElseGet(this::legByTime));
    boolean isStay = steps.get(leg).kind() == Kind.STAY;
    boolean isOnLeg = AsFlown.isOnLeg(flown, leg, aircraft.position());
    // An orbit points at every later place once in each lap.
    OptionalInt target =
        isStay && (isOnLeg || aircraft.isTurning()) ? OptionalInt.empty() : findTarget(leg);
    boolean stays = isStay && target.isEmpty();
    int first = stays ? keepStaying(leg) : flyDirect(leg, target, isOnLeg);
    Sortie next = buildFromNow(first);
    if (stays && findings.isEmpty() && !isLevelWrong(next, first) && resizeStay(first)) {
      next = buildFromNow(first);
    }
    String planned = steps.get(first).level();
    String level = levelAsFlown(next, first);
    if (!level.equals(planned)) {
      findings.add(Sentence.of("as-flown.level", describe(level), describe(planned)));
      steps.set(first, steps.get(first).at(level));
      next = buildFromNow(first);
    }
    return new Result(next, findings, radius, turnsFrom, stays && next.endUs() == flown.endUs());
  }

  private static String describe(String level) {
    return String.join("–", SortieText.limitsOf(level).stream().distinct().toList());
  }

  private int legByTime() {
    return (int) flown.legs().stream().filter(each -> each.endUs() <= nowUs).count();
  }

  /** Returns the first leg in the air from the given one on, or else the last. */
  private int airborneLegFrom(int leg) {
    int[] airborne =
        IntStream.range(0, steps.size()).filter(i -> !flown.legs().get(i).isOnGround()).toArray();
    return IntStream.of(airborne)
        .filter(i -> i >= leg)
        .findFirst()
        .orElse(airborne[airborne.length - 1]);
  }

  /** Returns the first transit before the next landing for whose end the aircraft is heading. */
  private OptionalInt findTarget(int leg) {
    return IntStream.range(leg, steps.size())
        .takeWhile(i -> steps.get(i).kind() != Kind.LANDING)
        .filter(i -> steps.get(i).kind() == Kind.TRANSIT)
        .filter(i -> aircraft.isHeadingFor(steps.get(i).position()))
        .findFirst();
  }

  /** Leads the sortie through the aircraft's place, and returns the step that begins there. */
  private int flyDirect(int leg, OptionalInt target, boolean isOnLeg) {
    int end = target.orElse(leg);
    Step left = steps.get(leg);
    Step ahead = steps.get(end);
    if (target.isEmpty() && !isOnLeg) {
      findings.add(Sentence.of("as-flown.turn", ahead.place()));
      turnsFrom = TurnStart.from(new Circle(aircraft.position(), TypedDistance.NAUTICAL_MILE_MM));
    } else if (end != leg || !isOnLeg) {
      findings.add(Sentence.of("as-flown.direct", ahead.place()));
    }
    steps.subList(leg, end + 1).clear();
    if (left.kind() == Kind.STAY) {
      steps.add(leg, ahead);
      return leaveStay(leg, left, ahead);
    }
    steps.addAll(leg, List.of(transitToAircraft(left), ahead.at(left.level())));
    return leg + 1;
  }

  /**
   * Inserts the part of a stay that has been flown, and the transit from there to the aircraft.
   * Returns the step that follows them.
   */
  private int leaveStay(int leg, Step stay, Step transit) {
    long transitUs =
        SortieBuilder.flightTimeUs(
            stay.position().distanceMm(aircraft.position()),
            TypedSpeed.parseKnots(transit.detail()));
    steps.addAll(
        leg, List.of(stay.lasting(stayedUs(leg, nowUs - transitUs)), transitToAircraft(transit)));
    return leg + 2;
  }

  private Step transitToAircraft(Step like) {
    Position place = aircraft.position();
    return new Step(
        Kind.TRANSIT, TypedPosition.write(place), place, like.level(), like.detail(), 0);
  }

  private long stayedUs(int stay, long untilUs) {
    long us = untilUs - flown.legs().get(stay).startUs();
    return Math.max(PART_MIN_US, SECOND_US * Math.ceilDiv(us, SECOND_US));
  }

  /** Divides a stay now, fits its rest to the aircraft, and returns the step of that rest. */
  private int keepStaying(int leg) {
    int present = leg;
    while (present < edited.endOfStay(leg) && flown.legs().get(present).endUs() <= nowUs) {
      present++;
    }
    Step stay = steps.get(present);
    long restUs = SECOND_US * Math.floorDiv(flown.legs().get(present).endUs() - nowUs, SECOND_US);
    boolean isEnding = present == edited.endOfStay(leg) && restUs < ENDING_US;
    steps.set(present, stay.lasting(isEnding ? LONGER_STAY_US : Math.max(SECOND_US, restUs)));
    int first = present + 1;
    Circle needed = neededCircle(stay);
    if (needed.centre().equals(stay.position()) || circleOf(stay).contains(aircraft.position())) {
      steps.add(present, stay.lasting(stayedUs(present, nowUs)));
    } else {
      String speed = Math.max(SortieSteps.KNOTS_MIN, Math.round(aircraft.knots())) + " kt";
      first =
          leaveStay(
              present, stay, new Step(Kind.TRANSIT, "", stay.position(), stay.level(), speed, 0));
    }
    if (!circleOf(stay).contains(aircraft.position())) {
      boolean _ = resizeStay(first);
    }
    if (isEnding) {
      findings.add(Sentence.of("as-flown.longer", nameOf(stay)));
    }
    return first;
  }

  private Sentence nameOf(Step stay) {
    return new PlaceNames(bands.input(), PlaceNames.OwnPoints.NONE).name(stay.place());
  }

  private static Circle circleOf(Step stay) {
    return new Circle(stay.position(), TypedDistance.mm(stay.detail()));
  }

  private Circle neededCircle(Step stay) {
    return AsFlown.stayAround(circleOf(stay), aircraft.position(), aircraft.knots());
  }

  /**
   * Gives the rest of a stay room for the aircraft, and returns whether it lacked that. An orbit
   * that has drifted is outside its circle for only a part of each lap, so this is also done for an
   * aircraft near the edge if nothing else is wrong.
   */
  private boolean resizeStay(int first) {
    Step stay = steps.get(first);
    Circle needed = neededCircle(stay);
    boolean moves = !needed.centre().equals(stay.position());
    if (needed.equals(circleOf(stay)) || (moves && steps.get(first - 1).kind() == Kind.STAY)) {
      return false;
    }
    String place = moves ? TypedPosition.write(needed.centre()) : stay.place();
    String size = TypedDistance.writeExactly(needed.radiusMm());
    for (int i = first, last = edited.endOfStay(first); i <= last; i++) {
      Step each = steps.get(i);
      steps.set(
          i, new Step(Kind.STAY, place, needed.centre(), each.level(), size, each.durationUs()));
    }
    findings.add(
        moves
            ? Sentence.of("as-flown.moved", nameOf(stay))
            : Sentence.of("as-flown.wider", nameOf(stay)));
    radius = Sentence.of("as-flown.radius", size, stay.detail());
    return true;
  }

  private boolean isLevelWrong(Sortie next, int first) {
    return !levelAsFlown(next, first).equals(steps.get(first).level());
  }

  private String levelAsFlown(Sortie next, int first) {
    String planned = steps.get(first).level();
    boolean isOneLevel = SortieText.limitsOf(planned).stream().distinct().count() == 1;
    return AsFlown.levelOf(next, first, isOneLevel, aircraft)
        .map(it -> SortieText.levelOf(TypedLevel.of(it.floor()), TypedLevel.of(it.ceiling())))
        .orElse(planned);
  }

  /** Builds the sortie at the time at which the given step begins now. */
  private Sortie buildFromNow(int first) {
    Sortie built = edited.build(bands, terms);
    long shiftUs = SECOND_US * Math.ceilDiv(nowUs - built.legs().get(first).startUs(), SECOND_US);
    return built
        .moved(new Displacement(0, shiftUs), Sortie.BEFORE_FLIGHT_US)
        .orElseThrow(() -> new BadInput("change.far-off-time"));
  }
}
