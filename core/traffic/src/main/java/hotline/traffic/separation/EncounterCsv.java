package hotline.traffic.separation;

import hotline.text.BadInput;
import hotline.traffic.csv.CsvReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Parses a CSV table with a header row and one encounter per line.
 *
 * <p>The required columns, in any order, are {@code id}; {@code sx_m, sy_m, sz_m} (own position
 * minus the intruder's); {@code vox_mps, voy_mps, voz_mps} (own velocity); {@code vix_mps, viy_mps,
 * viz_mps} (the intruder's velocity); and {@code D_m, H_m, T_s}. Other columns are ignored.
 */
public final class EncounterCsv {
  /** The maximum number of rows in a table. */
  public static final int ROWS_LIMIT = 1_000_000;

  private static final int ID_LENGTH_MAX = 64;
  private static final CsvReader.Column ID_COLUMN = new CsvReader.Column("id", true);
  private static final List<CsvReader.Column> NUMERIC_COLUMNS =
      Stream.of(
              "sx_m", "sy_m", "sz_m", "vox_mps", "voy_mps", "voz_mps", "vix_mps", "viy_mps",
              "viz_mps", "D_m", "H_m", "T_s")
          .map(name -> new CsvReader.Column(name, true))
          .toList();

  private EncounterCsv() {}

  /** The result of reading a table. */
  public sealed interface Result {}

  /** A table in which every row is valid. */
  public record Table(List<Case> cases) implements Result {
    /** Makes an unmodifiable copy. */
    public Table {
      cases = List.copyOf(cases);
    }
  }

  /**
   * A rejected table.
   *
   * @param line the one-based number of the first invalid line
   * @param reason a description of the error
   */
  public record Bad(int line, String reason) implements Result {}

  /**
   * One line of the table.
   *
   * @param id as given
   * @param encounter the row's encounter
   */
  public record Case(String id, Encounter encounter) {}

  /**
   * Parses a table, skipping empty lines. An invalid line yields {@link Bad} rather than an
   * exception.
   */
  public static Result read(String text) {
    return read(text.lines().iterator());
  }

  /** Parses a table from lines without terminators; see {@link #read(String)}. */
  public static Result read(Iterator<String> lines) {
    CsvReader csv =
        new CsvReader(
            lines, Stream.concat(Stream.of(ID_COLUMN), NUMERIC_COLUMNS.stream()).toList());
    List<Case> cases = new ArrayList<>();
    double[] sums = new double[NUMERIC_COLUMNS.size()];
    try {
      csv.readHeading();
      while (csv.next()) {
        if (cases.size() == ROWS_LIMIT) {
          return new Bad(
              (int) csv.line(), "The file has more than " + ROWS_LIMIT + " rows: split it.");
        }
        if (csv.text(ID_COLUMN).length() > ID_LENGTH_MAX) {
          return new Bad(
              (int) csv.line(), "The id is longer than " + ID_LENGTH_MAX + " characters.");
        }
        double[] numbers =
            NUMERIC_COLUMNS.stream().mapToDouble(each -> requiredNumber(csv, each)).toArray();
        if (cases.size() > 1 && matchesTotals(numbers, sums)) {
          return new Bad((int) csv.line(), "This row holds the totals of those above: remove it.");
        }
        Arrays.setAll(sums, i -> sums[i] + numbers[i]);
        cases.add(new Case(csv.text(ID_COLUMN), toEncounter(numbers)));
      }
      return new Table(cases);
    } catch (BadInput e) {
      return new Bad((int) csv.line(), e.sentence().toString());
    } catch (IllegalArgumentException e) {
      return new Bad(
          (int) csv.line(), "This row is not a valid encounter: " + e.getMessage() + ".");
    }
  }

  /**
   * Returns whether a row equals the column totals, which a spreadsheet may have rounded to whole
   * numbers.
   */
  private static boolean matchesTotals(double[] numbers, double[] sums) {
    return IntStream.range(0, sums.length).allMatch(i -> Math.abs(numbers[i] - sums[i]) <= 0.5);
  }

  private static double requiredNumber(CsvReader csv, CsvReader.Column column) {
    if (!csv.isKnown(column)) {
      throw csv.wrong(column, "csv.number");
    }
    return csv.number(column);
  }

  private static Encounter toEncounter(double[] values) {
    return new Encounter(
        new RelativeState(
            values[0],
            values[1],
            values[2],
            values[3] - values[6],
            values[4] - values[7],
            values[5] - values[8]),
        new Cylinder(values[9], values[10]),
        values[11]);
  }
}
