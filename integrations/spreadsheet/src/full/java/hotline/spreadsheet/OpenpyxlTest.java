package hotline.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.testkit.LongTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the import of workbooks written by the Python library openpyxl. Like a spreadsheet program,
 * it stores dates, times and numbers as typed cells.
 */
@LongTest
class OpenpyxlTest {
  /**
   * The Python interpreter. The default is Debian's, for which its openpyxl package is installed.
   */
  private static final String PYTHON = System.getenv().getOrDefault("PYTHON", "/usr/bin/python3");

  private static final String SCRIPT =
      """
      import datetime, sys, openpyxl
      book = openpyxl.Workbook()
      sheet = book.active
      sheet.title = 'Plan'
      sheet.append(['Day plan'])
      sheet.append(['Ref', 'Call sign', 'Date', 'Start (UTC)', 'End (UTC)', 'Lat', 'Lon',
                    'Radius (km)', 'Floor', 'Ceiling'])
      for ref in 1, 2:
          sheet.append([ref, 'RLF2%d' % ref, datetime.date(2027, 3, 4), 630, datetime.time(10, 20),
                        -6.125, 31.555, 1.852, 'GND', 80])
          sheet.cell(ref + 2, 4).number_format = '0000'
          sheet.cell(ref + 2, 10).number_format = '"FL"000'
      exec(sys.argv[2])
      book.save(sys.argv[1])
      """;

  /** Returns a sample day plan as an XLSX file, after applying a Python statement to it. */
  private static byte[] write(Path folder, String change) throws Exception {
    Path file = folder.resolve("plan.xlsx");
    Path log = folder.resolve("python.log");
    Process python =
        new ProcessBuilder(PYTHON, "-c", SCRIPT, file.toString(), change)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    assertThat(python.waitFor(2, TimeUnit.MINUTES)).isTrue();
    assertThat(python.exitValue()).as(Files.readString(log)).isZero();
    return Files.readAllBytes(file);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pass",
        "book.iso_dates = True",
        "sheet.merge_cells('C3:C4')",
        "book.epoch = openpyxl.utils.datetime.CALENDAR_MAC_1904",
        "sheet['C3'] = 46450.59; sheet['C3'].number_format = 'mm-dd-yy'",
        "sheet['E3'] = 0.43055555; sheet['E3'].number_format = 'h:mm AM/PM'",
        "book.copy_worksheet(sheet).sheet_state = 'hidden'; book.create_sheet('Notes', 0)"
      })
  void cellsAreReadAsTheyAreDisplayed(String change, @TempDir Path folder) throws Exception {
    List<FlightRow> flights = Reviews.flights(write(folder, change), Map.of());
    assertThat(flights).extracting(FlightRow::ref).containsExactly("1", "2");
    for (FlightRow flight : flights) {
      assertThat(flight.start()).hasToString("2027-03-04T06:30:00Z");
      assertThat(flight.end()).hasToString("2027-03-04T10:20:00Z");
      assertThat(flight.ceiling()).isEqualTo("FL080");
      assertThat(TypedDistance.mm(flight.radius())).isEqualTo(1_852_000);
      assertThat(InputReader.at(0).position(flight.points().getFirst()))
          .isEqualTo(new Position(-6_125_000_000L, 31_555_000_000L));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          sheet['J4'] = '=J3+20'             | Plan!J4 | formula
          sheet['H4'] = '#REF!'              | Plan!H4 | error
          sheet['D4'].number_format = 'h:mm' | Plan!D4 | format
          """)
  void errorForAnUnreadableCellGivesItsAddress(
      String change, String cell, String cause, @TempDir Path folder) throws Exception {
    List<RowDecision> rows = Reviews.decide(write(folder, change), Map.of());
    assertThat(rows).extracting(RowDecision::isPreselected).containsExactly(true, false);
    assertThat(rows.getLast().faults.toString()).contains(cell, cause);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sheet.row_dimensions[3].hidden = True",
        "sheet['B3'].font = openpyxl.styles.Font(strike=True)",
        "sheet['E3'].comment = openpyxl.comments.Comment('now 11:40', 'Planning')"
      })
  void hiddenStruckOrCommentedRowIsNotPreselected(String change, @TempDir Path folder)
      throws Exception {
    assertThat(Reviews.decide(write(folder, change), Map.of()))
        .extracting(RowDecision::isPreselected)
        .containsExactly(false, true);
  }
}
