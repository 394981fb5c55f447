package hotline.airspace.table;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.text.BadInput;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests tables of one row. A result is a position in degrees, or the key of the refusal. */
class PositionColumnsTest {
  /** Each line has two headings, and the quadrant of unsigned numbers under them. */
  private static final String HEADINGS =
      """
      Lat | Lon | NE
      Lat (°N) | Lon (°E) | NE
      Lat N | Lon E | NE
      Lat N/S | Lon E/W | NE
      Lat (°N or °S) | Lon (°E or °W) | NE
      Lat (-S) | Lon (W-) | NE
      Lat (S = -) | Lon (negative = West) | NE
      Lat B | Lon B | NE
      Enlem | Boylam | NE
      Широта, с.ш. | Долгота, в.д. | NE
      Lat (°S) | Lon (°W) | SW
      Lat °S | Lon °E | SE
      Lat (N) | Lon (W) | NW
      Lat [S] | Lon [West] | SW
      Lat (deg S) | Lon (degrees W) | SW
      South latitude | West longitude | SW
      LatitudeSouth | longitude_west | SW
      Site lat (°S) | Site lon (°W) | SW
      Enlem (G) | Boylam (°B) | SW
      Güney enlemi | Batı boylamı | SW
      Широта, ю.ш. | Долгота, з.д. | SW
      Южная широта | Западная долгота | SW
      خط العرض جنوب | خط الطول غرب | SW
      Lat S | Lon E | table.heading-hemisphere
      Lat | LonW | table.heading-hemisphere
      Lat | Lon - West | table.heading-hemisphere
      West lat | West lon | table.heading-hemisphere
      Lat (°S) | Lon (°S) | table.heading-hemisphere
      South gate lat | North gate lon | table.heading-hemisphere
      North gate lat (°S) | North gate lon | table.heading-hemisphere
      Enlem B | Boylam B | table.heading-hemisphere
      Lat | Lon (+W/-E) | table.hemisphere
      Lat (south is positive) | Lon | table.hemisphere
      """;

  /** The datums and formats, each with the place of the heading. */
  private static final List<String> ADDITIONS =
      List.of(
          ("%s W84|%s (W84)|W84 %s|%s_w84|%s W-84|%s [WGS 84]|%s - WGS84|WGS-84 - %s|%s"
                  + " (EPSG:4326)|%s (ETRS89)|%s (DDMMSS.S)|%s DDDMMSS.SS|%s (ddmmss,s)|%s (DD MM"
                  + " SS.S)|%s (D M S)|%s (D°M'S\")|%s (DD-MM-SS)|%s (DMS)|%s (hddd°mm.mmm')|%s"
                  + " (D.D)|%s DD.ddd|%s (ГГММСС.С)|%s (W84, DDMMSS.S)")
              .split("\\|", -1));

  private static List<String> cells(String line) {
    return Stream.of(line.split(";", -1)).map(String::strip).toList();
  }

  private static String resultOf(Supplier<String> reading) {
    try {
      return reading.get();
    } catch (BadInput e) {
      return e.sentence().key();
    }
  }

  private static Position read(List<String> headings, List<String> row) {
    return PositionColumns.find(TableSample.of(headings, List.of(row)), _ -> true)
        .flatMap(columns -> columns.read(row))
        .orElseThrow(() -> new AssertionError("no position under " + headings));
  }

  private static String quadrantUnder(String latitude, String longitude) {
    return resultOf(() -> {
      Position at = read(List.of(latitude, longitude), List.of("47 30 00", "8 20 00"));
      return (at.latNanodegrees() < 0 ? "S" : "N") + (at.lngNanodegrees() < 0 ? "W" : "E");
    });
  }

  static Stream<Arguments> headings() {
    return HEADINGS.lines().map(line -> Arguments.of((Object[]) line.split(" \\| ", -1)));
  }

  @ParameterizedTest
  @MethodSource("headings")
  void hemisphereIsTakenFromAHeadingOnlyIfUnmistakable(String lat, String lng, String expected) {
    assertThat(quadrantUnder(lat, lng)).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("headings")
  void datumOrFormatNeverChangesASign(String lat, String lng, String expected) {
    assertThat(ADDITIONS)
        .allSatisfy(form ->
            assertThat(quadrantUnder(form.formatted(lat), form.formatted(lng)))
                .isEqualTo(expected));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Lat W84; Lon W84                 | 47.5; 8.3            | 47.500 8.300
          Lat W84; Lon W84                 | -47.5; -8.3          | -47.500 -8.300
          Lat (DDMMSS.S); Lon (DDDMMSS.S)  | 473000.0; 0082000.0  | 47.500 8.333
          Lat (DDMMSS.S); Lon (DDDMMSS.S)  | 473000.0; -0082000.0 | 47.500 -8.333
          Lat (DDMM.M); Lon (DDDMM.M)      | 4730.0; 00820.0      | 47.500 8.333
          Lat (DDMMSS); Lon (DDDMMSS)      | 3000; 12000          | input.position
          Lat; Lon                         | 473000; 1082000      | input.position
          Lat S; Lon W                     | 47.5 S; 8.3 E        | -47.500 8.300
          Lat S; Lon W                     | -47.5; -8.3          | -47.500 -8.300
          Lat S; N/S; Lon W; E/W           | 47.5; N; 8.3; W      | 47.500 -8.300
          Lat (°S); Lon (°W)               | 47.5 N; 8.3 E        | 47.500 8.300
          Lat D; Lat M; Lat S; Lon D; M; S | 47; 30; 36; 8; 45; 18 | 47.510 8.755
          Lat (°S); min; Lon (°W); min     | 47; 30; 8; 45        | -47.500 -8.750
          Lat; N/S; Lon; E/W               | -47.5; N; 8.3; E     | table.hemisphere
          Lat (DD.MM); Lon (DD.MM)         | 47.30; 8.45          | table.minutes-after-point
          Position (W84)                   | 47.5 8.3             | 47.500 8.300
          Position (°S, °W)                | 47.5 8.3             | table.hemisphere
          Position (°S, °W)                | 47.5 S 8.3 W         | -47.500 -8.300
          Lat; Lon; MGRS                   | 47.5; 8.3; 32TMT1700025000 | table.two-positions
          """)
  void rowIsReadOrRefused(String headings, String row, String expected) {
    String result =
        resultOf(() -> {
          Position at = read(cells(headings), cells(row));
          return String.format(
              Locale.ROOT, "%.3f %.3f", at.latNanodegrees() / 1e9, at.lngNanodegrees() / 1e9);
        });

    assertThat(result).isEqualTo(expected);
  }
}
