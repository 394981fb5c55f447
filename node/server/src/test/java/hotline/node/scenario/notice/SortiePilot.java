package hotline.node.scenario.notice;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.api.view.FlightViews;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes a sortie in the notation, and flies it by the rules of the manual. It shares no code with
 * the volumes. Places are in nautical miles east and north of a base in Switzerland.
 */
final class SortiePilot {
  private static final long NM = 1_852_000;
  private static final Position BASE = Position.ofDegrees(46.84, 6.91);
  private static final double GEOID_FEET = 161;

  /** A level as it is typed, and the height at which the pilot flies it. */
  record Level(String text, double feet, boolean isPressure) {
    double altitude(double weatherFeet) {
      return isPressure ? feet - weatherFeet : feet;
    }
  }

  /** The aircraft at a number of seconds after the start. */
  record Fix(int second, Position at, double altitudeFeet, double pressureFeet) {}

  private enum Kind {
    TRANSIT,
    STAY,
    GROUND
  }

  private record Step(
      Kind kind, Position from, Position to, Level level, double startS, double endS, long radius) {
    Position at(double s) {
      return kind == Kind.TRANSIT
          ? from.toward(
              from.initialBearingMillidegrees(to),
              Math.round((double) from.distanceMm(to) * (s - startS) / (endS - startS)))
          : to;
    }
  }

  private final List<Step> steps = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private final double feetPerSecond;
  private final int elevationFeet;
  private Position position;
  private double timeS;

  /** Begins with a take-off, whose brackets continue with {@code details}. */
  SortiePilot(int elevationFeet, int feetPerMinute, String details) {
    this(0, elevationFeet, feetPerMinute, details);
  }

  /** Begins north of the base, which is an airport whose elevation the node knows. */
  SortiePilot(double north, int elevationFeet, int feetPerMinute, String details) {
    position = position(0, north);
    this.elevationFeet = elevationFeet;
    feetPerSecond = feetPerMinute / 60.0;
    text.append("%s [take off %s]".formatted(place(0, north), details));
  }

  static Level fl(int level) {
    return new Level("FL" + level, 100.0 * level, true);
  }

  static Level amsl(int feet) {
    return new Level(feet + " ft AMSL", feet, false);
  }

  static Position position(double east, double north) {
    return BASE.toward(
        Math.floorMod(Math.round(1e3 * Math.toDegrees(Math.atan2(east, north))), 360_000),
        Math.round(Math.hypot(east, north) * NM));
  }

  static String place(double east, double north) {
    return TypedPosition.write(position(east, north));
  }

  SortiePilot to(double east, double north, Level level, int knots) {
    text.append(" to %s [%s, %d kt]".formatted(place(east, north), level.text(), knots));
    Position next = position(east, north);
    return add(
        Kind.TRANSIT, next, level, 3_600.0 * (double) position.distanceMm(next) / NM / knots, 0);
  }

  SortiePilot stay(Level level, int minutes, int radiusNm) {
    text.append(" [%s, stay %d min, %d NM]".formatted(level.text(), minutes, radiusNm));
    return add(Kind.STAY, position, level, 60.0 * minutes, radiusNm * NM);
  }

  SortiePilot land(int feet, boolean isTyped, int minutes) {
    text.append(" [land ")
        .append(isTyped ? feet + " ft" : "")
        .append(minutes > 0 ? ", stay " + minutes + " min]" : "]");
    return add(Kind.GROUND, position, amsl(feet), 60.0 * minutes, 0);
  }

  private SortiePilot add(Kind kind, Position to, Level level, double seconds, long radius) {
    steps.add(new Step(kind, position, to, level, timeS, timeS + seconds, radius));
    position = to;
    timeS += seconds;
    return this;
  }

  String text() {
    return text.toString();
  }

  /**
   * Flies the sortie.
   *
   * @param isBrisk whether the pilot acts as early as allowed, at three times the slowest rate,
   *     rather than late and at that rate
   * @param weatherFeet the pressure altitude of sea level
   * @param raisedFeet the change of all levels, which the pilot hears at {@code raisedAtS}
   */
  List<Fix> fly(boolean isBrisk, double weatherFeet, long raisedFeet, int raisedAtS) {
    List<Fix> fixes = new ArrayList<>();
    double altitude = elevationFeet;
    double target = altitude;
    int arrivingAt = -1;
    int index = 0;
    for (int s = 0; s < timeS - 1; s++) {
      while (s >= steps.get(index).endS()) {
        index++;
      }
      Step step = steps.get(index);
      double raised = s >= raisedAtS ? (double) raisedFeet : 0;
      int next = index + 1;
      while (next < steps.size() && steps.get(next).kind() == Kind.TRANSIT) {
        next++;
      }
      if (step.kind() != Kind.GROUND
          && next < steps.size()
          && (step.kind() == Kind.TRANSIT || steps.get(next).kind() == Kind.GROUND)) {
        double from = isBrisk ? heightOf(index, weatherFeet, raised) : altitude;
        double neededS = Math.abs(from - heightOf(next, weatherFeet, raised)) / feetPerSecond;
        // At the fast rate, the pilot has time for the levels of the legs in between.
        boolean followsLegs = isBrisk && !steps.get(next - 1).level().equals(step.level());
        if (!followsLegs && s + neededS + (isBrisk ? 55 : 2) >= entryS(next)) {
          arrivingAt = next;
        }
      }
      if (arrivingAt >= index) {
        target = heightOf(arrivingAt, weatherFeet, raised);
      } else if (isBrisk || s >= step.startS() + 55) {
        target = heightOf(index, weatherFeet, raised);
      }
      double change = feetPerSecond * (isBrisk ? 3 : 1);
      altitude += Math.clamp(target - altitude, -change, change);
      // An aircraft that is parked needs no airspace.
      boolean isParked = step.kind() == Kind.GROUND && altitude == target;
      if (s % 10 == 0 && !isParked) {
        Position at =
            step.kind() == Kind.STAY
                ? step.to().toward(s * 1_500L % 360_000, step.radius() * 9 / 10)
                : step.at(s);
        fixes.add(new Fix(s, at, altitude, altitude + weatherFeet));
      }
    }
    return fixes;
  }

  private double heightOf(int index, double weatherFeet, double raised) {
    Step step = steps.get(index);
    return step.level().altitude(weatherFeet) + (step.kind() == Kind.GROUND ? 0 : raised);
  }

  /** Returns when the aircraft lands, or enters the circle of a stay. */
  private double entryS(int index) {
    Step goal = steps.get(index);
    double s = goal.startS();
    for (int i = index - 1;
        goal.radius() > 0 && i >= 0 && steps.get(i).kind() == Kind.TRANSIT;
        i--) {
      Step leg = steps.get(i);
      if (leg.from().distanceMm(goal.to()) > goal.radius()) {
        while (leg.at(s).distanceMm(goal.to()) < goal.radius()) {
          s -= 5;
        }
        return s;
      }
      s = leg.startS();
    }
    return s;
  }

  /** Describes the fixes that lie in no volume, or returns empty if there are none. */
  static Optional<String> outside(
      List<Fix> fixes, Instant start, List<FlightViews.Volume> volumes) {
    List<Fix> outside =
        fixes.stream()
            .filter(fix -> volumes.stream().noneMatch(each -> holds(each, fix, start)))
            .toList();
    return outside.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "outside from %d s at %.0f ft to %d s at %.0f ft; declared at first: %s"
                .formatted(
                    outside.getFirst().second(),
                    outside.getFirst().altitudeFeet(),
                    outside.getLast().second(),
                    outside.getLast().altitudeFeet(),
                    volumes.stream()
                        .filter(each -> isOver(each, outside.getFirst(), start))
                        .map(each -> each.band().text())
                        .collect(Collectors.joining(", "))));
  }

  private static boolean holds(FlightViews.Volume volume, Fix fix, Instant start) {
    FlightViews.Band band = volume.band();
    double feet = band.atStandardPressure() ? fix.pressureFeet() : fix.altitudeFeet() + GEOID_FEET;
    return band.toFeet(band.floor()) - 20 <= feet
        && feet <= band.toFeet(band.ceiling()) + 20
        && isOver(volume, fix, start);
  }

  private static boolean isOver(FlightViews.Volume volume, Fix fix, Instant start) {
    Instant time = start.plusSeconds(fix.second());
    return !time.isBefore(volume.start())
        && time.isBefore(volume.end())
        && footprintOf(volume).contains(fix.at());
  }

  private static Footprint footprintOf(FlightViews.Volume volume) {
    List<Long> numbers = volume.outlineLatLngNanodegrees();
    List<Position> points =
        IntStream.range(0, numbers.size() / 2)
            .mapToObj(i -> new Position(numbers.get(2 * i), numbers.get(2 * i + 1)))
            .toList();
    Long radius = volume.radiusMm();
    return radius == null ? new Outline(points) : new Circle(points.getFirst(), radius);
  }
}
