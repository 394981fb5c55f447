package hotline.flight;

import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.flight.Sortie.Change;
import hotline.flight.Sortie.Leg;
import hotline.flight.Sortie.Piece;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Computes when a sortie climbs and descends, and widens its volumes there.
 *
 * <p>A pilot sets out for the level of a leg when it begins, or up to a minute later. Before a stay
 * or a landing, the pilot instead arrives at its level, and begins no earlier than a minute before
 * the slowest rate requires it. Any faster rate is allowed, so the piece of a leg in which the
 * aircraft may be changing its level becomes a block that spans both levels. Where a leg is too
 * short, the change extends into the neighbouring legs, but never into or beyond a stop on the
 * ground.
 */
final class LevelChanges {
  /** How early or late a pilot may begin a climb or a descent. */
  static final long LATITUDE_US = 60_000_000;

  private static final long MINUTE_US = 60_000_000;

  /**
   * One volume of a sortie.
   *
   * @param reachesGround whether the aircraft is on the ground, or on its way from or to it
   */
  record Part(ExactVolume volume, boolean reachesGround) {}

  /**
   * The time in which a change may be under way.
   *
   * @param arrivalUs the latest time at which the aircraft reaches the new level
   */
  private record Window(
      int index, Change change, long startUs, long arrivalUs, long endUs, boolean reachesGround) {}

  private final Sortie sortie;
  private final List<Leg> legs;
  private final List<Change> changes;
  private final long marginFeet;
  private final Sortie.Rates rates;

  LevelChanges(Sortie sortie) {
    this.sortie = sortie;
    legs = sortie.legs();
    changes = sortie.changes();
    marginFeet = sortie.assumptions().datumMarginFeet();
    rates = sortie.rates();
  }

  private long durationUs(int change) {
    Change each = changes.get(change);

    // Between two bands, the aircraft may have to climb or to descend.
    return Math.max(
        Math.ceilDiv(
            each.from().feetUpTo(each.to(), marginFeet) * MINUTE_US, rates.climbFeetPerMinute()),
        Math.ceilDiv(
            each.to().feetUpTo(each.from(), marginFeet) * MINUTE_US, rates.descentFeetPerMinute()));
  }

  /** Returns when a change would begin at the slowest rate, if it were the only one. */
  private long plannedStartUs(int change) {
    Change each = changes.get(change);
    return legs.get(change + 1).startUs()
        - (each.endsAtLeg() ? each.beforeUs() + durationUs(change) : 0);
  }

  List<Sortie.ShortLeg> shortLegs() {
    List<Sortie.ShortLeg> found = new ArrayList<>();
    for (int i = 0; i < legs.size(); i++) {
      Leg leg = legs.get(i);
      long neededUs =
          (i > 0 && !changes.get(i - 1).endsAtLeg() ? durationUs(i - 1) : 0)
              + (i < changes.size() && changes.get(i).endsAtLeg() ? durationUs(i) : 0);
      if (neededUs > leg.endUs() - leg.startUs()) {
        found.add(new Sortie.ShortLeg(leg, neededUs));
      }
    }
    return found;
  }

  /**
   * Returns the windows of all changes. A change cannot begin before the previous one has ended,
   * and may have to begin early so that the following ones end in time.
   */
  private List<Window> windows() {
    long[] earliestUs = new long[changes.size()];
    long deadlineUs = Long.MAX_VALUE;
    for (int i = changes.size() - 1; i >= 0; i--) {
      earliestUs[i] = Math.min(plannedStartUs(i), deadlineUs - durationUs(i));
      if (changes.get(i).endsAtLeg() || earliestUs[i] < plannedStartUs(i)) {
        deadlineUs = earliestUs[i];
      } else if (deadlineUs != Long.MAX_VALUE) {
        deadlineUs -= durationUs(i);
      }
    }
    List<Window> windows = new ArrayList<>();
    long previousArrivalUs = sortie.startUs();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      Leg next = legs.get(i + 1);
      long lateUs = change.endsAtLeg() ? 0 : LATITUDE_US + change.afterUs();
      long arrivalUs = Math.max(plannedStartUs(i) + lateUs, previousArrivalUs) + durationUs(i);
      if (next.isOnGround()) {
        arrivalUs = next.startUs();
      }
      if (durationUs(i) > 0 || legs.get(i).isOnGround() || next.isOnGround()) {
        boolean isEarly = change.endsAtLeg() || earliestUs[i] < plannedStartUs(i);
        windows.add(
            new Window(
                i,
                change,
                earliestUs[i] - (isEarly ? LATITUDE_US : 0),
                arrivalUs,
                change.endsAtLeg() ? Math.max(arrivalUs, next.startUs()) : arrivalUs,
                legs.get(i).isOnGround() || next.isOnGround()));
        previousArrivalUs = arrivalUs;
      }
    }
    return windows;
  }

  /** Returns when the first of some consecutive changes must begin at the slowest rate. */
  long latestStartUs(int firstChange, int lastChange) {
    return windows().stream()
        .filter(each -> each.index() >= firstChange && each.index() <= lastChange)
        .mapToLong(each -> each.startUs() + LATITUDE_US)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns whether a change may be under way at some time of a period. */
  boolean isUnderWay(int change, long fromUs, long untilUs) {
    int leg = legs.get(change).isOnGround() ? change + 1 : change;
    return windows().stream()
        .anyMatch(each ->
            each.index() == change
                && each.startUs() - sortie.marginUs(leg, each.startUs()) < untilUs
                && fromUs < each.endUs() + sortie.marginUs(leg, each.endUs()));
  }

  List<Part> parts() {
    List<Window> windows = windows();
    List<Part> parts = new ArrayList<>();
    for (Piece piece : sortie.pieces()) {
      Leg leg = legs.get(piece.leg());
      List<Window> open = openDuring(piece, windows);
      if (leg.isOnGround()
          ? sortie.assumptions().rates() == null
          : open.isEmpty() || leg.isStay()) {
        parts.add(new Part(piece.level(), leg.isOnGround()));
      }
      if (leg.isStay()) {
        open.forEach(each -> parts.add(blockOf(piece, List.of(each), timesInStay(piece, each))));
      } else if (!open.isEmpty()) {
        parts.add(blockOf(piece, open, piece.level().volume().times()));
      }
    }
    return parts;
  }

  /** Returns the volumes of the stays in the air, and of the pieces that are flown level. */
  List<ExactVolume> levelParts() {
    List<Window> windows = windows();
    return sortie.pieces().stream()
        .filter(piece -> !legs.get(piece.leg()).isOnGround())
        .filter(piece -> legs.get(piece.leg()).isStay() || openDuring(piece, windows).isEmpty())
        .map(Piece::level)
        .toList();
  }

  /**
   * Returns how far below the level of a piece the aircraft may be, while it changes between two
   * levels in the air.
   */
  ToLongFunction<Piece> dipsFeet() {
    List<Window> inTheAir = windows().stream().filter(each -> !each.reachesGround()).toList();
    return piece -> {
      long levelFeet = Heights.of(piece.level()).floorFeet();
      return openDuring(piece, inTheAir).stream()
          .mapToLong(each -> levelFeet - heightsFrom(piece.startUs(), each).floorFeet())
          .reduce(0, Math::max);
    };
  }

  private List<Window> openDuring(Piece piece, List<Window> windows) {
    return windows.stream()
        .filter(each -> each.startUs() < piece.endUs() && piece.startUs() < each.endUs())
        .filter(each -> sortie.assumptions().tolerances() == null || canExtendTo(each, piece.leg()))
        .toList();
  }

  /** Returns whether a change and a leg belong to the same flight from a take-off to a landing. */
  private boolean canExtendTo(Window window, int leg) {
    int change = window.index();
    return (leg <= change ? legs.subList(leg, change + 1) : legs.subList(change + 1, leg + 1))
        .stream().noneMatch(Leg::isOnGround);
  }

  /** Returns the part of a stay in which a change may be under way. */
  private TimeInterval timesInStay(Piece stay, Window window) {
    return sortie.withMargin(
        stay.leg(),
        Math.max(window.startUs(), stay.startUs()),
        Math.min(window.endUs(), stay.endUs()));
  }

  private Part blockOf(Piece piece, List<Window> open, TimeInterval times) {
    HeightBand band = piece.level().volume().heights();
    // The stored volumes of an earlier release include the extra foot of a block at one level.
    Heights heights =
        sortie.assumptions().tolerances() == null && piece.level().path() == null
            ? new Heights(band.datum(), band.floor(), band.ceiling())
            : Heights.of(piece.level());
    for (Window each : open) {
      heights = heights.including(heightsFrom(piece.startUs(), each), marginFeet);
    }
    return new Part(
        new ExactVolume(
            new Volume(piece.level().volume().footprint(), heights.toBand(), times), null),
        open.stream().anyMatch(Window::reachesGround));
  }

  /**
   * Returns the heights at which a changing aircraft may be from the given time on. If it has set
   * out for its level, even the slowest rate has already brought it nearer.
   */
  private Heights heightsFrom(long fromUs, Window window) {
    Change change = window.change();
    Heights all = change.from().including(change.to(), marginFeet);
    if (change.endsAtLeg()) {
      return all;
    }
    Heights target =
        all.datum() == change.to().datum() ? change.to() : change.to().asPressure(marginFeet);
    long remainingUs = window.arrivalUs() - fromUs;
    long belowFeet = Math.ceilDiv(remainingUs * rates.climbFeetPerMinute(), MINUTE_US);
    long aboveFeet = Math.ceilDiv(remainingUs * rates.descentFeetPerMinute(), MINUTE_US);
    return new Heights(
        all.datum(),
        Math.max(all.floor(), target.raised(-belowFeet).floor()),
        Math.min(all.ceiling(), target.raised(aboveFeet).ceiling()));
  }
}
