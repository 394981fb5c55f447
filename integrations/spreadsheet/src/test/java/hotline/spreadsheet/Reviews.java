package hotline.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.typed.InputReader;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A test helper that reviews files as of 1 March 2027, for a party with no declared flights. */
final class Reviews {
  static final InputReader INPUT =
      new InputReader(
          Instant.parse("2027-03-01T00:00:00Z").toEpochMilli() * 1_000, List.of(), 2_000);

  private Reviews() {}

  static SpreadsheetReview review(byte[] file, Mapping mapping) {
    var line =
        new SpreadsheetReview.Environment(
            INPUT,
            List.of("transit"),
            List.of(),
            List.of(),
            _ -> {
              throw new AssertionError("only a page of the review needs previews");
            },
            _ -> Optional.empty(),
            _ -> {
              throw new AssertionError("only a node reads sorties");
            },
            _ -> Optional.empty());
    Spreadsheet sheet = Spreadsheet.read(file, 64 << 20).orElseThrow();
    sheet.validateSettings(mapping.values());
    var accepted =
        new Mapping(sheet.acceptRemarks(mapping.values(), Map.of()), mapping.savedNames());
    return new SpreadsheetReview(new SheetReading(sheet, accepted, line), line);
  }

  static List<RowDecision> decide(byte[] file, Map<String, String> settings) {
    return review(file, new Mapping(settings, Set.of())).decisions();
  }

  /** Returns the flights of a file, and asserts that no row has an error or a warning. */
  static List<FlightRow> flights(byte[] file, Map<String, String> settings) {
    List<RowDecision> decisions = decide(file, settings);
    assertThat(decisions.stream().flatMap(each -> each.faults.stream())).isEmpty();
    assertThat(decisions.stream().flatMap(each -> each.warnings.stream())).isEmpty();
    return decisions.stream().map(each -> Objects.requireNonNull(each.row())).toList();
  }

  /** Parses settings such as {@code zone=UTC;height-unit=m}. A star marks a saved one. */
  static Mapping mapping(String text) {
    Map<String, String> values = new HashMap<>();
    Set<String> saved = new HashSet<>();
    for (String each : text.isBlank() ? new String[0] : text.split(";", -1)) {
      String[] pair = each.strip().replace("*", "").split("=", 2);
      values.put(pair[0], pair[1]);
      if (each.contains("*")) {
        saved.add(pair[0]);
      }
    }
    return new Mapping(values, saved);
  }

  /**
   * Summarises a review. The result is {@code ? SETTING} for each question or, if there are none,
   * for each row the flight that is preselected, {@code warning}, {@code error} or its change.
   */
  static String summarise(byte[] file, String settings) {
    SpreadsheetReview review = review(file, mapping(settings));
    return String.join(
        " + ",
        review.questions().isEmpty()
            ? review.decisions().stream().map(Reviews::summarise).toList()
            : review.questions().stream().map(each -> "? " + each.setting()).toList());
  }

  private static String summarise(RowDecision decision) {
    FlightRow row = decision.row();
    if (!decision.faults.isEmpty() || !decision.warnings.isEmpty() || row == null) {
      return !decision.faults.isEmpty()
          ? "error"
          : decision.warnings.isEmpty() ? "no flight" : "warning";
    }
    List<String> points =
        row.points().stream()
            .map(INPUT::position)
            .map(at -> degrees(at.latNanodegrees()) + "," + degrees(at.lngNanodegrees()))
            .toList();
    return String.join(
            " ",
            row.start().toString().substring(8, 16),
            row.end().toString().substring(8, 16),
            String.join(row.route() ? ">" : ";", points),
            row.radius(),
            row.floor() + "/" + row.ceiling())
        .replace("  ", " ");
  }

  private static String degrees(long nanodegrees) {
    return BigDecimal.valueOf(nanodegrees, 9).stripTrailingZeros().toPlainString();
  }

  /** Returns the errors and warnings of all rows, to explain a failed assertion. */
  static String remarks(byte[] file, String settings) {
    return review(file, mapping(settings)).decisions().stream()
        .map(each -> each.faults + "" + each.warnings)
        .toList()
        .toString();
  }
}
