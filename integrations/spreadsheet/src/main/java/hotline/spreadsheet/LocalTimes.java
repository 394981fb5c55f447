package hotline.spreadsheet;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Landmark;
import hotline.airspace.typed.TypedDistance;
import hotline.text.Sentence;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks whether the local times of a sheet are all in one zone. A timetable gives each time in the
 * zone of its own airport, so one answer about the zone is wrong if its routes span several zones.
 * The gazetteer has no time zones, so the countries of the places stand in for them.
 */
final class LocalTimes {
  private static final String SETTING = "local-times";
  private static final String ONE_ZONE = "one-zone";
  private static final String EACH_PLACE = "each-place";

  private static final Set<String> COUNTRIES_WITH_SEVERAL_ZONES =
      Set.of(
          "AU", "BR", "CA", "CD", "CL", "EC", "ES", "FM", "GL", "ID", "KI", "MN", "MX", "NZ", "PF",
          "PG", "PT", "RU", "US");

  /** Within a country with several zones, closer places count as being in one zone. */
  private static final long SAME_ZONE_DISTANCE_MM = 50 * TypedDistance.NAUTICAL_MILE_MM;

  /** The corresponding distance for a place that is far from any town, such as one at sea. */
  private static final long REMOTE_SAME_ZONE_DISTANCE_MM = 100 * TypedDistance.NAUTICAL_MILE_MM;

  /** An end of a route. The country is empty if it is not known. */
  private record End(Position position, String country) {
    boolean mayBeInOtherZoneThan(End other) {
      long distanceMm = position.distanceMm(other.position);
      if (country.isEmpty() || other.country.isEmpty()) {
        return distanceMm > REMOTE_SAME_ZONE_DISTANCE_MM;
      }
      return !country.equals(other.country)
          || (distanceMm > SAME_ZONE_DISTANCE_MM && COUNTRIES_WITH_SEVERAL_ZONES.contains(country));
    }
  }

  private LocalTimes() {}

  /** Adds an error to each route in local time, unless one zone applies to all of them. */
  static void check(List<RowReader> rows, Answers answers, InputReader input) {
    String answer = answers.peek(SETTING);
    List<RowReader> routes =
        rows.stream()
            .filter(row -> row.usesLocalTime && row.flight != null && row.flight.route())
            .toList();
    if (routes.isEmpty() || answer.equalsIgnoreCase(ONE_ZONE)) {
      return;
    }
    Sentence fault = Sentence.of("spreadsheet.zone-of-each-place");
    if (!answer.equalsIgnoreCase(EACH_PLACE)) {
      if (!maySpanZones(routes, input)) {
        return;
      }
      fault = Answers.questionFor(SETTING);
      var _ = answers.ask(SETTING, fault, List.of(ONE_ZONE, EACH_PLACE));
    }
    for (RowReader row : routes) {
      row.faults.add(row.cells.at("end", fault));
    }
  }

  private static boolean maySpanZones(List<RowReader> routes, InputReader input) {
    List<End> ends =
        routes.stream()
            .flatMap(row -> Stream.ofNullable(row.flight))
            .map(flight -> flight.path(input))
            .flatMap(path -> Stream.of(path.getFirst(), path.getLast()))
            .distinct()
            .map(position -> new End(position, countryAt(position, input)))
            .toList();
    return ends.stream().anyMatch(ends.getFirst()::mayBeInOtherZoneThan);
  }

  private static String countryAt(Position position, InputReader input) {
    return input
        .gazetteer()
        .flatMap(gazetteer -> gazetteer.at(position).or(() -> gazetteer.townNear(position)))
        .map(Landmark::country)
        .orElse("");
  }
}
