package hotline.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.typed.InputReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A test helper that reviews files as of 1 March 2027, for a party with no declared flights. */
final class Reviews {
  private static final InputReader INPUT =
      new InputReader(
          Instant.parse("2027-03-01T00:00:00Z").toEpochMilli() * 1_000, List.of(), 2_000);

  private Reviews() {}

  static List<RowDecision> decide(byte[] file, Map<String, String> settings) {
    var line =
        new SpreadsheetReview.Environment(
            INPUT,
            List.of("transit"),
            List.of(),
            List.of(),
            _ -> {
              throw new AssertionError("only a page of the review needs previews");
            },
            _ -> Optional.empty());
    return new SpreadsheetReview(Spreadsheet.read(file, 64 << 20).orElseThrow(), settings, line)
        .decisions();
  }

  /** Returns the flights of a file, and asserts that no row has an error or a warning. */
  static List<FlightRow> flights(byte[] file, Map<String, String> settings) {
    List<RowDecision> decisions = decide(file, settings);
    assertThat(decisions.stream().flatMap(each -> each.faults.stream())).isEmpty();
    assertThat(decisions.stream().flatMap(each -> each.warnings.stream())).isEmpty();
    return decisions.stream().map(each -> Objects.requireNonNull(each.row())).toList();
  }
}
