package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.planner.Displacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A flight that consists of legs, each with a level of its own, from which its volumes are
 * computed.
 *
 * <p>A {@link SortieBuilder} has already converted every height and cut every leg into pieces. A
 * move therefore needs neither the terrain nor the terms: it shifts the pieces, and the climbs and
 * descents between them follow (see {@link LevelChanges}).
 *
 * <p>The components are a stored format. All times are the planned ones, without any margin.
 *
 * @param text the route as it was entered, which this class does not interpret
 * @param legs the legs in the order of flight, each beginning when the previous one ends
 * @param changes the change of level into each leg but the first
 * @param movedStays the stays that are not at their entered places
 */
public record Sortie(
    String text,
    Position origin,
    Assumptions assumptions,
    List<Leg> legs,
    List<Piece> pieces,
    List<Change> changes,
    List<MovedStay> movedStays) {
  /** The time of a move that is made before the flight has begun. It precedes every leg. */
  public static final long BEFORE_FLIGHT_US = Long.MIN_VALUE;

  /**
   * What applies to the whole sortie.
   *
   * @param slowestFeetPerMinute the lower of the two rates
   * @param timeMarginUs how early or late the aircraft may be at a take-off; see {@link
   *     Sortie#marginUs} for the rest of the flight
   * @param hasOneBand whether all its blocks have the same levels, if the sortie is declared broad
   * @param rates null if release 0.9.0 stored the sortie. Its volumes are then computed as they
   *     were, with one rate, and with a volume for each stop on the ground
   * @param tolerances null if a release up to 0.11.0 stored the sortie. Its margin is then
   *     constant, and a change of level can extend into a stop on the ground, as it did
   */
  public record Assumptions(
      long slowestFeetPerMinute,
      long timeMarginUs,
      long datumMarginFeet,
      boolean hasOneBand,
      @Nullable Rates rates,
      @Nullable Tolerances tolerances) {}

  /** The slowest rates at which the aircraft climbs and descends. */
  public record Rates(long climbFeetPerMinute, long descentFeetPerMinute) {}

  /**
   * A stay that a plan has moved sideways.
   *
   * @param row the first entry in {@link Sortie#text} at its place
   * @param entered the place that the officer has entered
   */
  public record MovedStay(int row, Position entered) {}

  /** How the level of a leg was given, which decides how it may be moved. */
  public enum Reference {
    /** Flight levels. */
    PRESSURE,
    /** At least one height above sea level, the ground or the ellipsoid. */
    ALTITUDE,
    /** One height above sea level or the ground, whose volumes have the vertical tolerance. */
    TOLERANT_ALTITUDE,
    /** A band that begins at the surface. */
    FROM_SURFACE,
    /** The aircraft is on the ground. A take-off or a landing is such a leg without duration. */
    GROUND;

    /** Returns whether a level of this kind is an altitude, with or without a tolerance. */
    public boolean isAltitude() {
      return this == ALTITUDE || this == TOLERANT_ALTITUDE;
    }
  }

  /**
   * A straight leg, or a stay at one place.
   *
   * @param row the number of the entry in {@link Sortie#text} from which the leg comes, from 0
   * @param place the end of a straight leg, or the centre of a stay
   * @param raisedFeet the total change of its level since it was entered
   */
  public record Leg(
      int row,
      boolean isStay,
      Position place,
      Reference reference,
      long startUs,
      long endUs,
      long raisedFeet) {
    public boolean isOnGround() {
      return reference == Reference.GROUND;
    }
  }

  /**
   * A stay, a turn or a few minutes of a straight leg.
   *
   * @param leg the index of its leg
   * @param level its volume while the aircraft is at the level of that leg
   */
  public record Piece(int leg, long startUs, long endUs, ExactVolume level) {}

  /**
   * The way from the level of one leg to that of the next.
   *
   * @param endsAtLeg whether the aircraft arrives at the new level, as for a stay or a landing;
   *     otherwise it sets out for that level when the leg begins
   * @param beforeUs how long before the leg the change must be complete, or 0
   * @param afterUs how long after the start of the leg the aircraft may still be in a stay, or 0
   */
  public record Change(Heights from, Heights to, boolean endsAtLeg, long beforeUs, long afterUs) {}

  /** A leg that ends before a change of level at the slowest rate, which takes the given time. */
  public record ShortLeg(Leg leg, long neededUs) {}

  public Sortie {
    legs = List.copyOf(legs);
    pieces = List.copyOf(pieces);
    changes = List.copyOf(changes);
    movedStays = List.copyOf(movedStays);
  }

  /** Creates a sortie as it was entered. */
  public Sortie(
      String text,
      Position origin,
      Assumptions assumptions,
      List<Leg> legs,
      List<Piece> pieces,
      List<Change> changes) {
    this(text, origin, assumptions, legs, pieces, changes, List.of());
  }

  public Rates rates() {
    long slowest = assumptions.slowestFeetPerMinute();
    return Objects.requireNonNullElse(assumptions.rates(), new Rates(slowest, slowest));
  }

  /** Returns this sortie with other rates of climb and descent. */
  public Sortie withRates(Rates rates) {
    var next =
        new Assumptions(
            Math.min(rates.climbFeetPerMinute(), rates.descentFeetPerMinute()),
            assumptions.timeMarginUs(),
            assumptions.datumMarginFeet(),
            assumptions.hasOneBand(),
            rates,
            assumptions.tolerances());
    return new Sortie(text, origin, next, legs, pieces, changes, movedStays);
  }

  public Sortie withMovedStays(List<MovedStay> stays) {
    return new Sortie(text, origin, assumptions, legs, pieces, changes, stays);
  }

  public long startUs() {
    return legs.getFirst().startUs();
  }

  public long endUs() {
    return legs.getLast().endUs();
  }

  /**
   * Returns how early or late the aircraft may be at a planned time of a leg. The margin grows on
   * the straight legs, and begins again at each take-off. A stop has the margin of its landing.
   */
  public long marginUs(int leg, long plannedUs) {
    int first = leg;
    while (first > 0 && !legs.get(first - 1).isOnGround()) {
      first--;
    }
    long flownUs = 0;
    for (int i = first; i < legs.size() && !legs.get(i).isOnGround(); i++) {
      Leg each = legs.get(i);
      flownUs +=
          each.isStay ? 0 : Math.clamp(plannedUs - each.startUs, 0, each.endUs - each.startUs);
    }
    return new Tolerances.Margin(assumptions.timeMarginUs, tolerances().margin().percent())
        .afterUs(flownUs);
  }

  /** Returns the margin at the end of a leg, which is its largest. */
  public long marginAtEndUs(int leg) {
    return marginUs(leg, legs.get(leg).endUs);
  }

  /** Returns the largest margin of the pieces in which the aircraft may be at a real time. */
  public long marginAtUs(long us) {
    return pieces.stream()
        .filter(each -> each.level.volume().times().startUs() <= us)
        .filter(each -> us <= each.level.volume().times().endUs())
        .mapToLong(each -> marginUs(each.leg, each.endUs))
        .max()
        .orElse(assumptions.timeMarginUs);
  }

  /** Returns the real times at which the aircraft may fly a planned period of a leg. */
  public TimeInterval withMargin(int leg, long startUs, long endUs) {
    return new TimeInterval(
        Math.max(0, startUs - marginUs(leg, startUs)),
        Math.min(TimeInterval.MAX_US, endUs + marginUs(leg, endUs)));
  }

  /** Returns how far the volumes of a leg reach above and below its entered height. */
  public long verticalFeet(Leg leg) {
    return leg.reference == Reference.TOLERANT_ALTITUDE ? tolerances().verticalFeet() : 0;
  }

  /** Returns the planned position on a straight leg. */
  Position positionAt(int index, long timeUs) {
    Leg leg = legs.get(index);
    Position from = index == 0 ? origin : legs.get(index - 1).place;
    double flown = Math.clamp((double) (timeUs - leg.startUs) / (leg.endUs - leg.startUs), 0, 1);
    return from.toward(
        from.initialBearingMillidegrees(leg.place), Math.round(flown * from.distanceMm(leg.place)));
  }

  Tolerances tolerances() {
    return Objects.requireNonNullElse(assumptions.tolerances, Tolerances.NONE);
  }

  /** Returns the volumes that contain the aircraft, in the order of flight. */
  public List<ExactVolume> volumes() {
    return parts().stream().map(LevelChanges.Part::volume).toList();
  }

  List<LevelChanges.Part> parts() {
    return new LevelChanges(this).parts();
  }

  /** Returns the volumes that the airborne legs would have without any climb or descent. */
  public List<ExactVolume> levelVolumes() {
    return pieces.stream()
        .filter(each -> !legs.get(each.leg()).isOnGround())
        .map(Piece::level)
        .toList();
  }

  /**
   * Returns the legs that are too short for their change of level. The volumes allow for the change
   * in the neighbouring legs.
   */
  public List<ShortLeg> shortLegs() {
    return new LevelChanges(this).shortLegs();
  }

  /**
   * Returns the sortie after a move, or empty if a height or time would be out of range. The ground
   * stays where it is.
   *
   * @param fromUs the time before which a leg must have ended in order to keep its level
   */
  public Optional<Sortie> moved(Displacement move, long fromUs) {
    return moved(move, fromUs, fromUs);
  }

  /**
   * Works like {@link #moved(Displacement, long)}. A climb or descent that the aircraft may begin
   * before it has reached its new level can also begin at the old one.
   *
   * @param toldUs when the pilot is told, or {@link #BEFORE_FLIGHT_US}
   */
  Optional<Sortie> moved(Displacement move, long fromUs, long toldUs) {
    var present = new LevelChanges(this);
    long reachedUs =
        toldUs
            + 2 * LevelChanges.LATITUDE_US
            + 60_000_000 * Math.abs(move.feet()) / assumptions.slowestFeetPerMinute();
    long[] feet =
        legs.stream().mapToLong(leg -> isMovable(leg, fromUs) ? move.feet() : 0).toArray();
    List<Piece> movedPieces = new ArrayList<>();
    for (Piece each : pieces) {
      var volume =
          MovedVolumes.of(List.of(each.level()), new Displacement(feet[each.leg()], move.us()));
      if (volume.isEmpty()) {
        return Optional.empty();
      }
      movedPieces.add(
          new Piece(
              each.leg(),
              each.startUs() + move.us(),
              each.endUs() + move.us(),
              volume.get().getFirst()));
    }
    List<Leg> movedLegs = new ArrayList<>();
    List<Change> movedChanges = new ArrayList<>();
    for (int i = 0; i < legs.size(); i++) {
      Leg leg = legs.get(i);
      movedLegs.add(
          new Leg(
              leg.row(),
              leg.isStay(),
              leg.place(),
              leg.reference(),
              leg.startUs() + move.us(),
              leg.endUs() + move.us(),
              leg.raisedFeet() + feet[i]));
      if (i > 0) {
        Change change = changes.get(i - 1);
        Heights from = change.from().raised(feet[i - 1]);
        boolean lags = toldUs != BEFORE_FLIGHT_US && present.isUnderWay(i - 1, toldUs, reachedUs);
        movedChanges.add(
            new Change(
                lags ? from.including(change.from(), 0) : from,
                change.to().raised(feet[i]),
                change.endsAtLeg(),
                change.beforeUs(),
                change.afterUs()));
      }
    }
    return Optional.of(
        new Sortie(text, origin, assumptions, movedLegs, movedPieces, movedChanges, movedStays));
  }

  /**
   * Returns how much too early a landing is for an aircraft that keeps its level until a leg
   * begins, or 0.
   */
  public long missingUs(int leg, int landing) {
    long startUs = legs.get(leg).startUs();
    return startUs
        - Math.min(
            startUs, new LevelChanges(this).latestStartUs(Math.max(0, leg - 1), landing - 1));
  }

  /** Returns the indexes of the legs that are stays in the air. */
  public List<Integer> airborneStays() {
    return IntStream.range(0, legs.size())
        .filter(i -> legs.get(i).isStay() && !legs.get(i).isOnGround())
        .boxed()
        .toList();
  }

  /**
   * Returns the sortie with a longer stay, and with the later legs delayed by as much. The result
   * is empty if a time would be out of range.
   *
   * @param stay one of {@link #airborneStays}
   */
  Optional<Sortie> withLongerStay(int stay, long byUs) {
    return moved(new Displacement(0, byUs), BEFORE_FLIGHT_US)
        .map(later -> {
          List<Leg> nextLegs = new ArrayList<>(later.legs);
          IntStream.range(0, stay).forEach(i -> nextLegs.set(i, legs.get(i)));
          Leg leg = legs.get(stay);
          nextLegs.set(
              stay,
              new Leg(
                  leg.row,
                  true,
                  leg.place,
                  leg.reference,
                  leg.startUs,
                  leg.endUs + byUs,
                  leg.raisedFeet));
          List<Piece> nextPieces = new ArrayList<>(later.pieces);
          for (int i = 0; i < pieces.size(); i++) {
            Piece piece = pieces.get(i);
            if (piece.leg <= stay) {
              nextPieces.set(i, piece.leg < stay ? piece : lengthened(piece, byUs));
            }
          }
          return new Sortie(text, origin, assumptions, nextLegs, nextPieces, changes, movedStays);
        });
  }

  private static Piece lengthened(Piece stay, long byUs) {
    Volume volume = stay.level.volume();
    var times = new TimeInterval(volume.times().startUs(), volume.times().endUs() + byUs);
    return new Piece(
        stay.leg,
        stay.startUs,
        stay.endUs + byUs,
        new ExactVolume(new Volume(volume.footprint(), volume.heights(), times), null));
  }

  /** Returns the sortie without the block for the corner at which a straight leg begins then. */
  Sortie withoutCornerAt(long us) {
    List<Piece> kept = new ArrayList<>(pieces);
    kept.removeIf(each ->
        each.leg > 0
            && each.startUs == us
            && !legs.get(each.leg).isStay
            && !legs.get(each.leg - 1).isStay
            && each.level.volume().footprint() instanceof Circle it
            && it.centre().equals(legs.get(each.leg - 1).place));
    return new Sortie(text, origin, assumptions, legs, kept, changes, movedStays);
  }

  /** Returns whether a leg is in the air, and may still be flown at the given time or later. */
  boolean isMovable(Leg leg, long fromUs) {
    return !leg.isOnGround() && leg.endUs() + marginAtEndUs(legs.indexOf(leg)) >= fromUs;
  }

  /** Returns no position, because the route may be secret. */
  @Override
  public String toString() {
    return "a sortie of " + legs.size() + " legs";
  }
}
