package hotline.simulator.sky;

import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredSortie;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The ground track and the timing of a flight in {@link FlownDayTest}. Times are seconds after the
 * take-off. The levels are kept apart, as a list with one element for each leg, because moves
 * change them.
 *
 * @param isSortie false for a route at one level, which begins and ends in the air
 * @param feetPerMinute the slowest rate of climb and descent
 */
record DayRoute(boolean isSortie, int knots, int feetPerMinute, List<Leg> legs) {
  /** The elevation of every airfield. The atmosphere is the standard one. */
  static final int GROUND_FT = 500;

  static final int ORBIT_RADIUS_NM = 5;

  /** What an aircraft does in a leg. */
  enum Kind {
    TRANSIT,
    /** A transit that ends on the ground. */
    APPROACH,
    ORBIT,
    /** A stop on the ground between two legs. */
    STOP
  }

  record Leg(Kind kind, DayPlace from, DayPlace to, double startS, double endS) {}

  /** A level, or a band of levels. Those below 10,000 ft are altitudes. */
  record Level(int floorFt, int ceilingFt) {
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Reads a level as the screens show it. */
    static Level parse(String text) {
      int unitFt = text.startsWith("FL") ? 100 : 1;
      Matcher numbers = NUMBER.matcher(text);
      List<Integer> feet =
          numbers.results().map(each -> unitFt * Integer.parseInt(each.group())).toList();
      return new Level(feet.getFirst(), feet.getLast());
    }

    Level raised(int feet) {
      return new Level(floorFt + feet, ceilingFt + feet);
    }

    @Override
    public String toString() {
      if (floorFt < 10_000) {
        return floorFt + " ft AMSL";
      }
      return "FL" + floorFt / 100 + (floorFt == ceilingFt ? "" : "-" + ceilingFt / 100);
    }
  }

  /** Returns a route without legs, to which {@link #to} and {@link #stay} add them. */
  static DayRoute of(boolean isSortie, int knots, int feetPerMinute) {
    return new DayRoute(isSortie, knots, feetPerMinute, List.of());
  }

  DayRoute first(Kind kind, DayPlace from, DayPlace to) {
    double seconds = from.rounded().distanceNm(to.rounded()) * 3_600 / knots;
    return with(kind, from.rounded(), to.rounded(), seconds);
  }

  DayRoute to(Kind kind, DayPlace place) {
    return first(kind, legs.getLast().to, place);
  }

  DayRoute stay(Kind kind, int minutes) {
    return with(kind, legs.getLast().to, legs.getLast().to, 60 * minutes);
  }

  private DayRoute with(Kind kind, DayPlace from, DayPlace to, double seconds) {
    List<Leg> longer = new ArrayList<>(legs);
    longer.add(new Leg(kind, from, to, durationS(), durationS() + seconds));
    return new DayRoute(isSortie, knots, feetPerMinute, List.copyOf(longer));
  }

  /** Returns this route with an orbit at another place. */
  DayRoute withOrbitMoved(DayPlace from, DayPlace to) {
    DayRoute moved = of(isSortie, knots, feetPerMinute);
    for (Leg leg : legs) {
      DayPlace start = leg.from.distanceNm(from) < 0.01 ? to : leg.from;
      DayPlace end = leg.to.distanceNm(from) < 0.01 ? to : leg.to;
      moved =
          leg.kind == Kind.ORBIT || leg.kind == Kind.STOP
              ? moved.with(leg.kind, start, end, leg.endS - leg.startS)
              : moved.first(leg.kind, start, end);
    }
    return moved;
  }

  /** Returns a transit and an approach with their corner cut, and any other route as it is. */
  DayRoute withShortcut() {
    if (legs.size() != 2) {
      return this;
    }
    Leg first = legs.getFirst();
    return of(isSortie, knots, feetPerMinute)
        .first(Kind.TRANSIT, first.from, first.from.towards(first.to, 0.4))
        .to(Kind.APPROACH, legs.getLast().to);
  }

  /** Returns the legs of a changed sortie. A landing is an approach without length, and a stop. */
  DayRoute changedTo(EnteredSortie sortie) {
    DayRoute route = of(true, knots, feetPerMinute);
    DayPlace from = legs.getFirst().from;
    for (EnteredSortie.Leg leg : sortie.legs()) {
      DayPlace to = DayPlace.parse(leg.place());
      double seconds = Duration.between(leg.span().start(), leg.span().end()).toMillis() / 1e3;
      route =
          switch (leg.kind()) {
            case TAKE_OFF -> route;
            case TRANSIT -> route.with(Kind.TRANSIT, from, to, seconds);
            case STAY -> route.with(Kind.ORBIT, to, to, seconds);
            case LANDING ->
                route.with(Kind.APPROACH, to, to, 0.001).with(Kind.STOP, to, to, seconds + 0.001);
          };
      from = to;
    }
    return route;
  }

  /** Returns the first transit that begins at about a time or later, or -1. */
  int firstTransitAfter(double second) {
    return IntStream.range(0, legs.size())
        .filter(i -> legs.get(i).kind == Kind.TRANSIT && legs.get(i).startS > second - 12)
        .findFirst()
        .orElse(-1);
  }

  /** Returns this route for a pilot who begins a transit at another time and place. */
  DayRoute direct(int index, double second, DayPlace place) {
    List<Leg> next = new ArrayList<>();
    for (Leg leg : legs.subList(0, index)) {
      next.add(new Leg(leg.kind, leg.from, leg.to, Math.min(leg.startS, second), second));
    }
    DayPlace to = legs.get(index).to;
    next.add(
        new Leg(Kind.TRANSIT, place, to, second, second + place.distanceNm(to) * 3_600 / knots));
    var route = new DayRoute(true, knots, feetPerMinute, next);
    for (Leg leg : legs.subList(index + 1, legs.size())) {
      route = route.with(leg.kind, leg.from, leg.to, leg.endS - leg.startS);
    }
    return route;
  }

  double durationS() {
    return legs.isEmpty() ? 0 : legs.getLast().endS;
  }

  int legAt(double second) {
    int index = 0;
    while (index < legs.size() - 1 && second >= legs.get(index).endS) {
      index++;
    }
    return index;
  }

  /**
   * Returns the place at a time. An orbit consists of circles that lead from its centre almost to
   * its edge, which they touch at the given bearing.
   */
  DayPlace placeAt(double second, double orbitBearing) {
    Leg leg = legs.get(legAt(second));
    double fraction = (second - leg.startS) / (leg.endS - leg.startS);
    if (leg.kind != Kind.ORBIT) {
      return leg.from.towards(leg.to, fraction);
    }
    double turnNm = 0.49 * ORBIT_RADIUS_NM;
    long laps =
        Math.max(1, Math.round(knots * (leg.endS - leg.startS) / 3_600 / (2 * Math.PI * turnNm)));
    return leg.to
        .moved(orbitBearing, turnNm)
        .moved(orbitBearing + 180 + 360 * laps * fraction, turnNm);
  }

  /** Returns the distance of a place from the centre line, to within a mile. */
  double distanceNm(DayPlace place) {
    return legs.stream()
        .flatMap(
            leg -> IntStream.rangeClosed(0, 60).mapToObj(i -> leg.from.towards(leg.to, i / 60.0)))
        .mapToDouble(place::distanceNm)
        .min()
        .orElseThrow();
  }

  /** Returns the flight as an officer enters it. */
  NoticeRequest.Route entered(List<Level> levels, Instant takeOff) {
    String origin = legs.getFirst().from.typed();
    if (!isSortie) {
      return new NoticeRequest.Route(
          List.of(origin, legs.getLast().to.typed()),
          levels.getFirst().toString(),
          null,
          null,
          takeOff.toString(),
          null,
          knots + " kt");
    }
    var text =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%s [take off %d ft, %d kt, rate %d ft/min]",
                origin,
                GROUND_FT,
                knots,
                feetPerMinute));
    for (int i = 0; i < legs.size(); i++) {
      Leg leg = legs.get(i);
      String to = " to " + leg.to.typed() + " [" + levels.get(i);
      String stay = ", stay " + Math.round((leg.endS - leg.startS) / 60) + " min";
      if (leg.kind == Kind.ORBIT || leg.kind == Kind.STOP) {
        // A stay goes into the brackets of the leg that leads to it.
        text.setLength(text.length() - 1);
      }
      text.append(
          switch (leg.kind) {
            case TRANSIT -> to + "]";
            case APPROACH -> to + ", land " + GROUND_FT + " ft]";
            case ORBIT -> stay + ", " + ORBIT_RADIUS_NM + " NM]";
            case STOP -> stay + "]";
          });
    }
    return new NoticeRequest.Route(
        List.of(text.toString()), null, null, null, takeOff.toString(), null, null);
  }
}
