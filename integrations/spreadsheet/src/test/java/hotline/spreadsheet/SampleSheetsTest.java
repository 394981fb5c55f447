package hotline.spreadsheet;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests sample files, each of which has one trait that is easily misread. The files and their
 * expected results are model-written. {@link Reviews#summarise} defines the notation.
 */
@GateTest
class SampleSheetsTest {
  private static final String CIRCLE = "17T06:30 17T07:20 59,16 5 NM GND/FL095";
  private static final String LEG = "4.87,31.6>6.19,31.6 10 NM FL080/FL100";

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          minutes-in-own-column.csv | '' | 17T06:30 17T07:20 59.5,16.75 5 NM GND/FL095
          hemisphere-in-own-column.csv | '' | 17T06:30 17T07:20 -0.35,29.2 5 NM GND/FL095
          further-point.csv | '' | 17T06:30 17T07:20 59,16>59.2,16>59.4,17>59.6,16 3 NM FL060/FL095
          route-in-four-columns.csv | '' | 17T06:30 17T07:20 59,16>59.5,16 3 NM FL060/FL095
          heading-spans-two-rows.xlsx | '' | 17T06:30 17T07:20 59,16>59.5,16 10 NM FL060/FL095
          two-row-heading.xlsx | '' | CIRCLE
          asian-date-format.xlsx | '' | CIRCLE
          date-in-title.csv | '' | CIRCLE
          turkish-capitals.csv | '' | CIRCLE
          russian-headings.csv | '' | 17T06:30 17T07:20 59,16 9,5 km GND/FL095
          merged-optional-cell.xlsx | '' | 17T06:30 17T07:20 58,16>58.5,16 10 NM FL060/FL095 + 17T08:30 17T09:20 59,16>59.5,16 10 NM FL060/FL095
          merged-action.xlsx | '' | no flight + no flight
          merged-zone.xlsx | '' | ? zone-source
          merged-zone.xlsx | zone-source=column | 04T04:30 04T05:20 LEG + 04T05:30 04T06:20 LEG
          zone-column-against-heading.csv | '' | ? zone-source
          zone-column-against-heading.csv | zone-source=heading | CIRCLE
          first-table-lost.csv | '' | CIRCLE + 17T06:30 17T07:20 58,16>58.5,16 FL100/FL120
          second-table.csv | '' | 17T06:30 17T07:20 58,16 5 NM GND/9500 ft AMSL + 17T06:30 17T07:20 59,16 2 NM GND/900 m AMSL
          width-heading-unknown.xlsx | '' | error
          hidden-column.xlsx | '' | warning
          hidden-column.xlsx | end=Revised end (UTC);ignore=End (UTC) | warning
          day-in-time-cell.xlsx | '' | 17T22:00 17T23:50 58,16 5 NM GND/FL095 + 18T00:30 18T02:20 59,16 5 NM GND/FL095
          formula-placeholder.xlsx | '' | error
          mez.xlsx | zone=UTC | ? zone
          mez.xlsx | *zone=+03:00 | ? zone
          mez.xlsx | zone=Europe/Berlin | 04T06:30 04T07:20 LEG + 04T07:30 04T08:20 LEG
          lt.xlsx | '' | ? zone-source
          lt.xlsx | zone-source=cell;zone=+03:00 | 04T04:30 04T05:20 LEG + 04T05:30 04T06:20 LEG + 04T06:30 04T07:20 LEG
          saved-unit-before.csv | '' | 17T06:30 17T07:20 58,16 5 NM GND/9500 ft AMSL
          saved-unit.csv | *height-unit=ft;*height-reference=AMSL | ? height-unit
          saved-unit.csv | height-unit=ft | ? height-unit-source
          saved-unit.csv | height-unit=m | 17T06:30 17T07:20 59,16 5 NM GND/2900 m AMSL
          iso.xlsx | '' | 04T07:30 04T08:20 LEG + 04T08:30 04T09:20 LEG
          shared-atan2.xlsx | '' | warning + warning
          shared-atan2.xlsx | ignore=(M) | 04T07:30 04T08:20 LEG + 04T08:30 04T09:20 LEG
          shared-sheetname.xlsx | ignore=(M) | 04T07:30 04T08:20 LEG + 04T08:30 04T09:20 LEG
          """)
  void fileIsReadCorrectlyOrNotPreselected(String name, String settings, String expected)
      throws IOException {
    try (var in = requireNonNull(getClass().getResourceAsStream("sheets/" + name))) {
      byte[] file = in.readAllBytes();
      assertThat(Reviews.summarise(file, settings))
          .as(Reviews.remarks(file, settings))
          .isEqualTo(expected.replace("CIRCLE", CIRCLE).replace("LEG", LEG));
    }
  }
}
