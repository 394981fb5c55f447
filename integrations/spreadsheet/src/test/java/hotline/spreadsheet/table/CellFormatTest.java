package hotline.spreadsheet.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests single number formats. {@code LibreOfficeFormatsTest} compares many more with an
 * independent formatter.
 */
class CellFormatTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          12      | 0"000 ft STD"          | 12000 ft STD  | true
          12      | 0\\0\\0\\0" ft"        | 12000 ft      | true
          12      | General"000 ft"        | 12000 ft      | true
          6       | 00":00"                | 06:00         | true
          630     | 00\\:00                | 06:30         | true
          600     | 0000" UTC+03:00"       | 0600 UTC+03:00 | true
          8       | "FL"00"0"              | FL080         | true
          80      | "FL1"00                | FL180         | true
          80      | "FL"000                | FL080         | true
          5       | 0" NM; wide"           | 5 NM; wide    | true
          5       | 0[$000 ft-409]         | 5000 ft       | true
          12000   | "FL"0,"0"              | FL120         | true
          12000   | #,##0" ft"             | 12000 ft      | true
          1.852   | 0.000                  | 1.8520        | true
          5930.5  | 00°00.00"' N"          | 59°30.50' N   | true
          0       | 0;-0;"GND"             | GND           | true
          -4.5    | 0.0"N";0.0"S"          | 4.5S          | true
          59.12345 | 0.000                 | 59.12345      | true
          9842.52 | 0                      | 9842.52       | true
          0.5     | 0%                     | 50%           | true
          59.4    | 0                      | 59.4          | false
          12.5    | 0"000 ft"              | 13000 ft      | false
          -4.5    | 0.0;[Red]0.0           | -4.5          | false
          -500    | 0" ft STD";0" ft STD"  | -500          | false
          5       | ;;;                    | 5             | false
          2.5     | # ?/?                  | 2.5           | false
          5       | 0*0                    | 5             | false
          0.3125  | hh":00"                | 07:30         | false
          0.3125  | hh                     | 07:30         | false
          0.3125  | "1"h:mm                | 07:30         | false
          46450   | dd.mm."2028"           | 2027-03-04    | false
          46450   | yyyy-mm-dd" LT"        | 2027-03-04    | false
          """)
  void numberIsReadAsDisplayedOrIsMarked(
      BigDecimal number, String format, String text, boolean isTrusted) {
    Grid.Cell cell = new CellFormat(format).render(number, false);
    assertThat(cell.text()).isEqualTo(text);
    assertThat(cell.is(Grid.Trait.DISPLAY_DIFFERS)).isEqualTo(!isTrusted);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          @"000 ft"       | 12000 ft | true
          0;0;0;"FL"@"0"  | FL120    | true
          0" @ ft"        | 12       | true
          0;0;0;"n/a"     | 12       | false
          """)
  void textIsReadAsDisplayedOrIsMarked(String format, String text, boolean isTrusted) {
    Grid.Cell cell = new CellFormat(format).render("12");
    assertThat(cell.text()).isEqualTo(text);
    assertThat(cell.is(Grid.Trait.DISPLAY_DIFFERS)).isEqualTo(!isTrusted);
  }
}
