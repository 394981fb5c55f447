package hotline.traffic.csv;

import static hotline.traffic.csv.RecordingReader.Reject.IMPOSSIBLE;
import static hotline.traffic.csv.RecordingReader.Reject.MALFORMED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import hotline.testkit.Chance;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that a table saved by a spreadsheet yields either the original rows or an error with line,
 * column and cause.
 */
class RecordingReaderTest {
  private static final String HEADER_ROW =
      "time_s,icao24,lat_deg,lon_deg,baro_alt_ft,on_ground,note\n";
  private static final String DATA_ROWS =
      "10,4b1805,46.125,-7.5,35000,0,x\n20,4b1805,46.25,-7.625,35000,0,x\n";
  private static final String PLAIN_CSV = HEADER_ROW + DATA_ROWS;
  private static final String GERMAN_LOCALE_CSV = PLAIN_CSV.replace(',', ';').replace('.', ',');
  private static final String FULL_ROW =
      "1633608001,398564,AFR9455,48.363399,1.413478,20250,385.0,16.27,-2560,0,1054";

  private final List<String> problemMessages = new ArrayList<>();

  private List<RecordingReader.Row> readRows(String text) {
    problemMessages.clear();
    RecordingReader reader =
        new RecordingReader(
            text.lines().iterator(), each -> problemMessages.add(each.in("day.csv").toString()));
    List<RecordingReader.Row> rows = new ArrayList<>();
    for (RecordingReader.Row row = reader.next(); row != null; row = reader.next()) {
      rows.add(row);
    }
    return rows;
  }

  @Test
  void eachColumnIsRead() {
    assertThat(SingleRow.read(FULL_ROW))
        .contains(
            new TargetReport(
                1_633_608_001_000_000L,
                null,
                "398564",
                "AFR9455",
                "1054",
                new Place(48_363_399_000L, 1_413_478_000L),
                20_250,
                null,
                null,
                385_000,
                16_270,
                -2_560,
                false));
    assertThat(SingleRow.read("1633608001.5,398564,,48.3,1.4,,,,,,"))
        .contains(
            new TargetReport.Builder(1_633_608_001_500_000L)
                .aircraft(0x398564)
                .place(new Place(48_300_000_000L, 1_400_000_000L))
                .build());
  }

  @Test
  void invalidRowsAreRejectedWithMatchingReason() {
    List<RecordingReader.Reject> reasons = new ArrayList<>();
    for (String row :
        List.of(
            FULL_ROW.replace("20250", "high"), FULL_ROW + ",", FULL_ROW.replace("48.", "98."))) {
      assertThat(SingleRow.read(row, problem -> reasons.add(problem.reason()))).isEmpty();
    }
    assertThat(reasons).containsExactly(MALFORMED, MALFORMED, IMPOSSIBLE);
  }

  @Test
  void corruptedRowNeverCausesAnException() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          StringBuilder row = new StringBuilder(FULL_ROW);
          for (long i = chance.between(0, 5); i > 0; i--) {
            row.setCharAt(
                (int) chance.between(0, row.length() - 1), (char) chance.between(0, 0xffff));
          }
          assertThatNoException()
              .as("seed %d", seed)
              .isThrownBy(() -> SingleRow.read(row.toString()));
        });
  }

  @Test
  void spreadsheetVariantsParseToSameRows() {
    List<RecordingReader.Row> clean = readRows(PLAIN_CSV);
    assertThat(clean)
        .extracting(RecordingReader.Row::place)
        .containsExactly(
            new Place(46_125_000_000L, -7_500_000_000L),
            new Place(46_250_000_000L, -7_625_000_000L));
    for (String saved :
        List.of(
            GERMAN_LOCALE_CSV,
            "sep=;\n" + GERMAN_LOCALE_CSV,
            GERMAN_LOCALE_CSV.replace("35000", "35.000,0"),
            GERMAN_LOCALE_CSV.replaceAll("[^;\n]+", "\"$0\"").replace(';', ','),
            PLAIN_CSV.replace(',', '\t'),
            PLAIN_CSV.replace('-', '−'),
            PLAIN_CSV.replace("35000", "3.5E+04"),
            PLAIN_CSV.replace("baro_alt_ft", "Baro Alt (ft)"),
            PLAIN_CSV.replace("x", "\"two\nlines\""),
            "Traffic, Monday\n\n" + PLAIN_CSV + ",,,,,,\n" + HEADER_ROW,
            HEADER_ROW + "s,,°,°,[ft],,\n" + DATA_ROWS)) {
      assertThat(readRows(saved)).as(saved).isEqualTo(clean);
      assertThat(problemMessages).as(saved).isEmpty();
    }
  }

  @Test
  void invalidOrAmbiguousCellsAreReported() {
    Map.of(
            GERMAN_LOCALE_CSV.replace("35000", "35.000"),
            "line 2: Column baro_alt_ft",
            PLAIN_CSV.replace("35000", "\"35,000\""),
            "line 2: Column baro_alt_ft",
            "Title\n" + HEADER_ROW + "s,,,,m,,\n" + DATA_ROWS,
            "line 3: Column baro_alt_ft: The unit “m”",
            PLAIN_CSV.replace("0,4b", "33099600000,4b"),
            "line 2: Column time_s",
            PLAIN_CSV.replace("4b1805", "4.00E+12"),
            "line 2: Column icao24",
            PLAIN_CSV.replace('.', ','),
            "line 2: The row does not have the 7 columns",
            PLAIN_CSV.replace("note", "lat_deg"),
            "line 1: The header row has the column lat_deg twice")
        .forEach((saved, problem) -> {
          assertThat(readRows(saved)).as(saved).isEmpty();
          assertThat(problemMessages.getFirst()).startsWith("day.csv, " + problem);
        });
  }

  @Test
  void unreadableOptionalCellIsReportedAndItsRowIsUsed() {
    List<String> cells = new ArrayList<>();
    var reader =
        new RecordingReader(
            PLAIN_CSV.replace(",0,", ",maybe,").lines().iterator(),
            each -> problemMessages.add(each.toString()),
            each -> cells.add(each.in("day.csv").toString()));
    assertThat(reader.next()).isNotNull().matches(row -> row.onGround() == null);
    assertThat(cells).singleElement().asString().contains("line 2: Column on_ground: “maybe”");
    assertThat(problemMessages).isEmpty();
  }

  @Test
  void strayQuoteDoesNotConsumeOtherRows() {
    String stray = "5,4b1805,46,7,35000,0,\"\n";
    assertThat(readRows(HEADER_ROW + stray + DATA_ROWS + stray)).hasSize(2);
    assertThat(problemMessages).hasSize(2).last().asString().contains("line 5");
  }

  @Test
  void decimalsParseToNearestDouble() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          String cell =
              BigDecimal.valueOf(
                      chance.between(-1L << 60, 1L << 60) >> chance.between(0, 60),
                      (int) chance.between(0, 18))
                  .toPlainString();
          assertThat(new CsvNumberParser(',').parse(cell))
              .as(cell)
              .isEqualTo(Double.parseDouble(cell));
        });
  }
}
