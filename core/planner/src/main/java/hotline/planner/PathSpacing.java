package hotline.planner;

import hotline.airspace.Datum;
import hotline.airspace.Ellipsoid;
import hotline.airspace.FlightPath;
import hotline.airspace.Minima;
import hotline.airspace.PathPoint;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Protects two own flights whose volumes are already in conflict, such as two aircraft in trail.
 * Their party separates them by its own means, which a move must not defeat. A move may therefore
 * bring their paths neither inside the minima nor, if they are inside already, any closer.
 *
 * <p>Paths that are inside the minima keep their horizontal and their vertical spacing separately,
 * so that one is never given up for the other. For example, two aircraft whose altimeters report
 * 975 ft between them may come to one level only if they are the full horizontal minimum apart.
 *
 * <p>Legs are treated as straight lines in space, which is accurate to a few metres for legs of up
 * to 100 km.
 */
final class PathSpacing {
  /**
   * A factor just below 1 for the required spacing, so that rounding errors do not make an exactly
   * sufficient spacing count as a violation.
   */
  private static final double ROUNDING_TOLERANCE_FACTOR = 1 - 1e-6;

  /** How far below the vertical minimum two aircraft one level apart may appear to be. */
  private static final long ALTIMETER_JITTER_FEET = 100;

  /** A spacing that the paths violate if they are closer than both distances at one instant. */
  private record Spacing(double metres, double feet) {
    boolean isViolatedVertically(double minFeet, double maxFeet, long heightChangeFeet) {
      double requiredFeet = ROUNDING_TOLERANCE_FACTOR * feet;
      return minFeet + heightChangeFeet < requiredFeet
          && maxFeet + heightChangeFeet > -requiredFeet;
    }
  }

  /**
   * A part of a path with constant velocity. Its coordinates are Earth-centred x, y and z in
   * metres, and the height in feet.
   */
  private static final class Leg {
    private final long startUs;
    private final long endUs;
    private final double[] startCoordinates;
    private final double[] velocityPerUs;
    private final Datum datum;

    Leg(PathPoint from, PathPoint to, Datum datum) {
      this.datum = datum;
      startUs = from.timeUs();
      endUs = to.timeUs();
      startCoordinates = toCoordinates(from, datum);
      velocityPerUs = toCoordinates(to, datum);
      for (int axis = 0; axis < velocityPerUs.length; axis++) {
        velocityPerUs[axis] = (velocityPerUs[axis] - startCoordinates[axis]) / (endUs - startUs);
      }
    }

    private static double[] toCoordinates(PathPoint point, Datum datum) {
      double[] values = new double[4];
      Ellipsoid.put(
          point.position().latNanodegrees() / 1e9,
          point.position().lngNanodegrees() / 1e9,
          values,
          0);
      values[3] =
          datum.isInFeet() ? point.height() : 10.0 * point.height() / Datum.TENTHS_OF_MM_PER_FOOT;
      return values;
    }

    private double coordinateAt(int axis, long timeUs) {
      return startCoordinates[axis] + velocityPerUs[axis] * (timeUs - startUs);
    }
  }

  /**
   * Receives the minimum and maximum height difference, in feet, over the time during which two
   * legs are horizontally too close.
   */
  private interface NearPassConsumer {
    void accept(double minFeet, double maxFeet);
  }

  private final List<Leg> firstFlightLegs;
  private final List<Leg> secondFlightLegs;
  private final Minima minima;

  /** The spacings that the paths have now, and must keep. */
  private final List<Spacing> requiredSpacings = new ArrayList<>();

  PathSpacing(List<FlightVolume> first, List<FlightVolume> second, Minima minima) {
    this.firstFlightLegs = toSortedLegs(first);
    this.secondFlightLegs = toSortedLegs(second);
    this.minima = minima;
    double current = currentFractionOfMinima(extractPaths(first), extractPaths(second), minima);
    double fraction = ROUNDING_TOLERANCE_FACTOR * current;
    double minimumM = minima.horizontalMm() / 1000.0;
    requiredSpacings.add(
        new Spacing(fraction * minimumM, Math.ceil(fraction * minima.verticalFeet())));
    if (current < 1) {
      double fullM = ROUNDING_TOLERANCE_FACTOR * minimumM;
      long levelFeet = Math.max(1, minima.verticalFeet() - ALTIMETER_JITTER_FEET);
      requireLargestSpacingKept(minima.verticalFeet(), feet -> new Spacing(fullM, (double) feet));
      requireLargestSpacingKept(
          (long) fullM, metres -> new Spacing((double) metres, (double) levelFeet));
    }
  }

  /** Requires the largest of the spacings numbered 1 to {@code max} that the paths have now. */
  private void requireLargestSpacingKept(long max, LongFunction<Spacing> spacings) {
    long kept = 0;
    long violated = max + 1;
    while (violated - kept > 1) {
      long middle = (kept + violated) / 2;
      if (isViolated(spacings.apply(middle), Displacement.NONE)) {
        violated = middle;
      } else {
        kept = middle;
      }
    }
    if (kept > 0) {
      requiredSpacings.add(spacings.apply(kept));
    }
  }

  /** Returns whether both flights have a path in every volume. */
  static boolean bothHavePathsThroughout(List<FlightVolume> first, List<FlightVolume> second) {
    return extractPaths(first).size() == first.size()
        && extractPaths(second).size() == second.size();
  }

  private static List<FlightPath> extractPaths(List<FlightVolume> volumes) {
    List<FlightPath> paths = new ArrayList<>();
    for (FlightVolume volume : volumes) {
      if (volume.path() != null) {
        paths.add(volume.path());
      }
    }
    return paths;
  }

  private static List<Leg> toSortedLegs(List<FlightVolume> volumes) {
    List<Leg> legs = new ArrayList<>();
    for (FlightPath path : extractPaths(volumes)) {
      for (int i = 1; i < path.points().size(); i++) {
        legs.add(new Leg(path.points().get(i - 1), path.points().get(i), path.datum()));
      }
    }
    legs.sort(Comparator.comparingLong(leg -> leg.startUs));
    return legs;
  }

  private static double currentFractionOfMinima(
      List<FlightPath> some, List<FlightPath> others, Minima minima) {
    double least = 1;
    for (FlightPath one : some) {
      for (FlightPath other : others) {
        double share =
            FlightPath.closestApproach(one, other, minima)
                .map(closest ->
                    minima.share((double) closest.horizontalMm(), (double) closest.verticalFeet()))
                .orElse(1.0);
        least = Math.min(least, share);
      }
    }
    return least;
  }

  /** Returns whether moving the first flight relative to the second brings them too close. */
  boolean isViolatedBy(Displacement relative) {
    return requiredSpacings.stream().anyMatch(spacing -> isViolated(spacing, relative));
  }

  private boolean isViolated(Spacing spacing, Displacement relative) {
    boolean[] violated = {false};
    forEachNearPass(
        spacing.metres(),
        relative.us(),
        (least, greatest) ->
            violated[0] |= spacing.isViolatedVertically(least, greatest, relative.feet()));
    return violated[0];
  }

  /** Returns the cells of the relative moves for which {@link #isViolatedBy} is true. */
  BitSet violatingCells(MoveGrid relative) {
    BitSet cells = new BitSet();
    requiredSpacings.forEach(spacing -> addViolatingCells(spacing, relative, cells));
    return cells;
  }

  private void addViolatingCells(Spacing spacing, MoveGrid relative, BitSet cells) {
    for (int time = relative.timeSteps().first(); time <= relative.timeSteps().last(); time++) {
      int column = time;
      forEachNearPass(
          spacing.metres(),
          time * relative.stepUs(),
          (least, greatest) -> {
            for (int level = relative.levelSteps().first();
                level <= relative.levelSteps().last();
                level++) {
              if (spacing.isViolatedVertically(least, greatest, level * relative.stepFeet())) {
                cells.set(relative.cellAt(level, column));
              }
            }
          });
    }
  }

  private void forEachNearPass(double requiredM, long delayUs, NearPassConsumer receiver) {
    int from = 0;
    for (Leg a : firstFlightLegs) {
      while (from < secondFlightLegs.size()
          && secondFlightLegs.get(from).endUs < a.startUs + delayUs) {
        from++;
      }
      for (int i = from;
          i < secondFlightLegs.size() && secondFlightLegs.get(i).startUs <= a.endUs + delayUs;
          i++) {
        reportNearPass(a, secondFlightLegs.get(i), requiredM, delayUs, receiver);
      }
    }
  }

  /**
   * Finds the time during which two legs are horizontally too close, by solving |r + v t| &lt; the
   * required distance, and passes their height differences during that time to the receiver.
   */
  private void reportNearPass(
      Leg a, Leg b, double requiredM, long delayUs, NearPassConsumer receiver) {
    long startUs = Math.max(a.startUs + delayUs, b.startUs);
    double rr = 0;
    double rv = 0;
    double vv = 0;
    for (int axis = 0; axis < 3; axis++) {
      double r = a.coordinateAt(axis, startUs - delayUs) - b.coordinateAt(axis, startUs);
      double v = a.velocityPerUs[axis] - b.velocityPerUs[axis];
      rr += r * r;
      rv += r * v;
      vv += v * v;
    }
    double excess = rr - requiredM * requiredM;
    double discriminant = rv * rv - vv * excess;
    if (vv == 0 ? excess >= 0 : discriminant <= 0) {
      return;
    }
    double enter = 0;
    double leave = Math.min(a.endUs + delayUs, b.endUs) - (double) startUs;
    if (vv > 0) {
      enter = Math.max(enter, (-rv - Math.sqrt(discriminant)) / vv);
      leave = Math.min(leave, (-rv + Math.sqrt(discriminant)) / vv);
    }
    if (enter <= leave) {
      double feet = a.coordinateAt(3, startUs - delayUs) - b.coordinateAt(3, startUs);
      double climb = a.velocityPerUs[3] - b.velocityPerUs[3];
      double margin = a.datum == b.datum ? 0 : minima.datumMarginFeet();
      receiver.accept(
          feet + Math.min(climb * enter, climb * leave) - margin,
          feet + Math.max(climb * enter, climb * leave) + margin);
    }
  }
}
