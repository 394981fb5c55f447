package hotline.simulator.sky;

import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A sortie of the ordinary day. Its pilot calls up to ten minutes late, and flies the declared legs
 * with rounded corners, at 1.15 times the slowest declared rates.
 */
final class SheetFlight extends WorkedFlight {
  private static final Pattern NUMBER = Pattern.compile("[\\d.]+");

  private record Point(DayPlace place, double feet, boolean isOnGround) {}

  /** The aircraft's place at each second after it has left. */
  private final List<Point> path = new ArrayList<>();

  private final String route;
  private boolean isAirborne;

  private SheetFlight(String party, String callsign, String category, String route) {
    super(party, callsign, category, Style.READY);
    this.route = route;
  }

  @Override
  String route() {
    return route;
  }

  /** Reads {@code day-north.csv} and {@code day-south.csv}, whose 06:00 becomes second 0. */
  static List<WorkedFlight> readDay(Path folder, long seed) throws IOException {
    var random = new SplittableRandom(seed);
    List<WorkedFlight> flights = new ArrayList<>();
    for (String party : WorkedDay.PARTIES.reversed()) {
      List<String> rows = Files.readAllLines(folder.resolve("day-" + party + ".csv"));
      for (String row : rows.subList(1, rows.size())) {
        String[] cells = row.replace("\"", "").split(",", 5);
        var flight = new SheetFlight(party, cells[0], cells[1], cells[4]);
        flight.plannedS = LocalTime.parse(cells[3].replace("Z", "")).toSecondOfDay() - 6 * 3_600;
        flight.lateS = random.nextInt(601);
        flight.endAfterS = random.nextInt(120, 241);
        flights.add(flight);
      }
    }
    return flights;
  }

  @Override
  void leave(int second, @Nullable EnteredFlight declared) {
    super.leave(second, declared);
    EnteredSortie sortie = Objects.requireNonNull(Objects.requireNonNull(declared).sortie());
    double knots =
        sortie.legs().stream()
            .filter(each -> each.kind() == Kind.TRANSIT)
            .mapToDouble(each -> numberIn(each.detail()))
            .max()
            .orElse(0);
    List<Point> corners = followLegs(declared, sortie, knots);
    int last = corners.size() - 1;
    int half = (int) (knots / 20);
    for (int t = 0; t < last + 2 * half + 3; t++) {
      double lat = 0;
      double lng = 0;
      for (int k = t - 2 * half; k <= t; k++) {
        lat += corners.get(Math.clamp(k, 0, last)).place.lat() / (2 * half + 1);
        lng += corners.get(Math.clamp(k, 0, last)).place.lng() / (2 * half + 1);
      }
      Point middle = corners.get(Math.clamp(t - half, 0, last));
      boolean isOnGround = t < half || t >= last + half || middle.isOnGround;
      path.add(new Point(new DayPlace(lat, lng), middle.feet, isOnGround));
    }
  }

  private static List<Point> followLegs(EnteredFlight flight, EnteredSortie sortie, double knots) {
    List<Leg> legs = sortie.legs();
    List<Long> latLng = flight.routeLatLng();
    List<DayPlace> to =
        legs.stream()
            .map(each ->
                new DayPlace(
                    latLng.get(2 * each.row()) / 1e9, latLng.get(2 * each.row() + 1) / 1e9))
            .toList();
    double[] levels = legs.stream().mapToDouble(SheetFlight::levelOf).toArray();
    double upFps = 1.15 * sortie.climbFeetPerMinute() / 60;
    double downFps = 1.15 * sortie.descentFeetPerMinute() / 60;
    List<Point> points = new ArrayList<>();
    double feet = levels[0];
    int i = 0;
    for (int t = 0; t <= secondOf(flight, flight.end()); t++) {
      while (i < legs.size() - 1 && t >= secondOf(flight, legs.get(i).span().end())) {
        i++;
      }
      Leg leg = legs.get(i);
      long fromS = secondOf(flight, leg.span().start());
      double lengthS = Math.max(1, secondOf(flight, leg.span().end()) - fromS);
      double part = Math.min(1, (t - fromS) / lengthS);
      DayPlace place = to.get(i);
      if (leg.kind() == Kind.TRANSIT) {
        place = to.get(i - 1).towards(place, part);
      } else if (leg.kind() == Kind.STAY) {
        double turnNm = 0.45 * numberIn(leg.detail());
        double laps = Math.max(1, Math.rint(knots * lengthS / 3_600 / (2 * Math.PI * turnNm)));
        double in = to.get(i - 2).bearingTo(place);
        double bearing =
            in - 270 + part * Math.IEEEremainder(place.bearingTo(to.get(i + 1)) - in, 360);
        place = place.moved(bearing, turnNm).moved(bearing + 180 + 360 * laps * part, turnNm);
      }
      feet = leg.isAirborne() ? feet + Math.clamp(levels[i] - feet, -downFps, upFps) : levels[i];
      for (int k = i + 1; k < legs.size() && leg.isAirborne(); k++) {
        if (legs.get(k).kind() == Kind.LANDING) {
          long leftS = secondOf(flight, legs.get(k).span().start()) - t;
          feet = Math.min(feet, levels[k] + downFps * leftS);
          break;
        }
      }
      points.add(new Point(place, feet, !leg.isAirborne()));
    }
    return points;
  }

  private static long secondOf(EnteredFlight flight, Instant time) {
    return Duration.between(flight.start(), time).toSeconds();
  }

  private static double levelOf(Leg leg) {
    if (!leg.isAirborne()) {
      return numberIn(leg.detail());
    }
    var band = DayRoute.Level.parse(leg.level().replace(",", "").replace("FL0", "FL"));
    return (band.floorFt() + band.ceilingFt()) / 2.0;
  }

  /** Returns the first number of a text. An aerodrome without an elevation lies at 1,500 ft. */
  private static double numberIn(String text) {
    Matcher digits = NUMBER.matcher(text.replace(",", ""));
    return digits.find() ? Double.parseDouble(digits.group()) : 1_500;
  }

  @Override
  @Nullable Fix flyUntil(int second) {
    if (leftS == null || second > leftS + path.size() + TAXI_S) {
      return null;
    }
    if (second >= leftS + path.size()) {
      landedS = leftS + path.size();
    }
    int t = Math.min(second - leftS, path.size() - 2);
    Point here = path.get(t);
    Point next = path.get(t + 1);
    isAirborne = !here.isOnGround;
    return new Fix(
        here.place.lat(),
        here.place.lng(),
        here.feet,
        3_600 * here.place.distanceNm(next.place),
        (here.place.bearingTo(next.place) + 360) % 360,
        60 * (next.feet - here.feet));
  }

  @Override
  boolean isAirborne() {
    return isAirborne;
  }
}
