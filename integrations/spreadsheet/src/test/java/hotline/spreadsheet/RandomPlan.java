package hotline.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.api.view.SpreadsheetViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.testkit.Chance;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A random day plan, which can check a review of any file into which it has been written. */
final class RandomPlan {
  /** A trait that must keep a row from being preselected. */
  enum Trap {
    NONE,
    STRUCK,
    HIDDEN,
    REVISED_END,
    CANCELLED_IN_REMARK,
    HEIGHT_IN_REMARK
  }

  /** A flight. Its times are local, and its heights are above sea level in its table's unit. */
  record Flight(
      String label,
      LocalDateTime start,
      LocalDateTime end,
      List<Position> points,
      long radiusNm,
      long floor,
      long ceiling,
      Trap trap) {}

  /** The flights of one table, which have the same number of points. */
  record Group(String unit, List<Flight> flights) {}

  /** How many flights have no trap, and how many of them were preselected correctly. */
  record Score(int right, int total) {
    Score plus(Score other) {
      return new Score(right + other.right, total + other.total);
    }
  }

  private static final int QUESTION_ROUNDS_MAX = 6;

  final LocalDate day;
  final ZoneOffset zone;
  final List<Group> groups = new ArrayList<>();

  /** Answers that an earlier sheet with the same headings may have left, whether right or wrong. */
  final Map<String, String> savedAnswers = new HashMap<>();

  RandomPlan(Chance random) {
    day = LocalDate.of(2027, 3, 4).plusDays(random.between(0, 300));
    zone = ZoneOffset.ofHours(random.pick(List.of(0, 0, 2, 3, -5)));
    for (long table = random.oneIn(3) ? 2 : 1; table > 0; table--) {
      long pointCount = random.between(1, 4);
      LocalDateTime start = day.atTime((int) random.between(6, 20), 0);
      List<Flight> flights = new ArrayList<>();
      for (long row = random.between(2, 6); row > 0; row--) {
        long floor = 100 * random.between(1, 9);
        flights.add(
            new Flight(
                "RLF" + table + row,
                start,
                start.plusMinutes(5 * random.between(4, 30)),
                randomPoints(random, pointCount),
                random.between(3, 4),
                floor,
                floor + 100 * random.between(1, 30),
                random.oneIn(5) ? random.pick(List.of(Trap.values())) : Trap.NONE));
        start = start.plusMinutes(5 * random.between(1, 20));
      }
      groups.add(new Group(random.pick(List.of("ft", "m")), flights));
    }
  }

  private static List<Position> randomPoints(Chance random, long count) {
    // Multiples of 0.05 degrees are exact both as decimals and as whole minutes.
    long step = 50_000_000;
    long lat = random.between(20, 1_000) * (random.oneIn(2) ? 1 : -1);
    long lng = random.between(20, 3_000) * (random.oneIn(2) ? 1 : -1);
    List<Position> points = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      points.add(new Position(step * (lat + 3 * i), step * (lng + random.between(-5, 5))));
    }
    return points;
  }

  /**
   * Reviews a file and answers its questions truthfully. Asserts after each round that every
   * preselected row is exactly right.
   */
  Score check(byte[] file, String description) {
    Map<String, String> values = new HashMap<>(savedAnswers);
    Set<String> saved = new HashSet<>(savedAnswers.keySet());
    // The harmless remark "survey" is accepted. A remark that changes a flight must still untick
    // it.
    values.put(SpreadsheetViews.REMARKS_SETTING, SpreadsheetViews.digestOf("survey"));
    int right = 0;
    for (int round = 0; round < QUESTION_ROUNDS_MAX; round++) {
      SpreadsheetReview review = Reviews.review(file, new Mapping(values, saved));
      List<RowDecision> preselected =
          review.decisions().stream().filter(RowDecision::isPreselected).toList();
      preselected.forEach(each -> assertRight(Objects.requireNonNull(each.row()), description));
      right = preselected.size();
      if (review.questions().isEmpty()) {
        break;
      }
      for (ImportQuestion question : review.questions()) {
        values.put(question.setting(), answer(question));
        saved.remove(question.setting());
      }
    }
    long total =
        groups.stream()
            .flatMap(g -> g.flights().stream())
            .filter(f -> f.trap() == Trap.NONE)
            .count();
    return new Score(right, (int) total);
  }

  private String answer(ImportQuestion question) {
    return switch (question.setting()) {
      case "zone" -> zone.getId();
      case "date-default" -> day.toString();
      case "date-order" -> "DMY";
      case "height-unit" -> groups.getFirst().unit();
      case "height-reference" -> "AMSL";
      case "radius-unit" -> "NM";
      // Whatever a sheet states is true, and the most specific source is listed first.
      default -> question.choices().getFirst();
    };
  }

  private void assertRight(FlightRow row, String description) {
    List<List<Object>> expected = new ArrayList<>();
    for (Group group : groups) {
      for (Flight each : group.flights()) {
        if (each.trap() == Trap.NONE) {
          expected.add(
              List.of(
                  each.label(),
                  each.start().toInstant(zone),
                  each.end().toInstant(zone),
                  each.points(),
                  each.radiusNm() * TypedDistance.NAUTICAL_MILE_MM,
                  Reviews.INPUT.height(each.floor() + " " + group.unit() + " AMSL"),
                  Reviews.INPUT.height(each.ceiling() + " " + group.unit() + " AMSL")));
        }
      }
    }
    assertThat(row.floor() + row.ceiling()).as(description).matches(".*AMSL.*AMSL");
    assertThat(expected)
        .as(description)
        .contains(
            List.of(
                row.label(),
                row.start(),
                row.end(),
                row.points().stream().map(Reviews.INPUT::position).toList(),
                row.radius().isEmpty() ? 0 : TypedDistance.mm(row.radius()),
                Reviews.INPUT.height(row.floor()),
                Reviews.INPUT.height(row.ceiling())));
  }
}
