package hotline.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.text.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of invented NOTAMs that follow the conventions of real offices. */
class NotamParserTest {
  private static final String NOTAM_FIELDS =
      "Q)LSAS/QRTCA/IV/BO /W /000/004/4700N00800E009\nA)LSAS B)9001011000 C)9001011100\nE)";
  private static final String NOTAM_PREFIX = "(W0001/90 NOTAMN\n" + NOTAM_FIELDS;

  private static AirspaceFile parseAirspaceFile(String fileText) {
    return AirspaceFile.read(fileText.getBytes(UTF_8), Long.MAX_VALUE);
  }

  /**
   * Returns the message key of the airspace item's error, if it has one. Otherwise returns the
   * radius of each of its circles and the number of vertices of each of its polygons.
   */
  private static String describeArea(AirspaceItem item) {
    return item.error != null
        ? item.error.key()
        : item.shapes.stream()
            .map(each -> each.properties().getOrDefault("radius", "" + each.positions().size()))
            .collect(joining(", "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AREA: $a-$b-$c | 3
          $a TO $b TO $c TO POINT OF ORIGIN | 3
          1. $a-$b-$c-$a. 2. $b-$c-$a-$b. | 4, 4
          $a-$b-$c-$a. $b-$c-$a-$b | 4, 4
          1. CIRCLE RADIUS 1NM CENTRE $a 2. CIRCLE RADIUS 2NM CENTRE $b | 1 NM, 2 NM
          PSN 470000N - 0080000E RADIUS 0,5NM | 0.5 NM
          WI 500M OF LINE $a-$b-$c | 0.5 km
          STRIP $a-$b-$c WIDTH 800M | 0.8 km
          $a-$b-$c - WIL VOR | 11 NM
          $a-$b-$c THEN BY THE RIVER | 11 NM
          $a-$b-$c END PART 1 OF 2 | 11 NM
          CTR CLSD EXC WI 1NM RADIUS OF $a | 11 NM
          MAX HGT 120M RADIUS 900M PSN $a | 0.9 km
          $a-471000N0080000E ALONG BORDER TO $b | 11 NM
          $a-480000N0080000E ALONG BORDER TO $b | 61 NM
          47 00 00N 008 00 00E - 47 05 00N 008 00 00E - 47 05 00N 008 05 00E | 3
          $a - 47°35'00"N 008°00'00"E ALONG BORDER TO $b | 36 NM
          RADIUS 20NM CENTRE $a (3NM N OF TOWN) | 20 NM
          """)
  void notamAreaIsNeverSmallerThanItsTextDescribes(String fileText, String expectedArea) {
    String placed =
        fileText
            .replace("$a", "470000N0080000E")
            .replace("$b", "470000N0080600E")
            .replace("$c", "N470600E0080600");
    assertThat(parseAirspaceFile(NOTAM_PREFIX + placed).items())
        .map(NotamParserTest::describeArea)
        .containsExactly(expectedArea);
  }

  @ParameterizedTest
  @ValueSource(strings = {"LSZH W0002/90 NOTAMC W0001/90\n\n", "12. W2/2090 NOTAMC W0001/90 "})
  void cancellationInABriefingIsNotReadAsANewNotam(String header) {
    List<AirspaceItem> items =
        parseAirspaceFile(NOTAM_PREFIX + "PJE\n" + header + NOTAM_FIELDS + "CNL").items();
    assertThat(items).map(item -> item.isCancellation).containsExactly(false, true);
    assertThat(describeArea(items.getFirst())).isEqualTo("import.superseded");
  }

  private static List<String> warningKeysPerItem(String fileText) {
    return parseAirspaceFile(fileText).items().stream()
        .map(item -> item.warnings.stream().map(Sentence::key).collect(joining()))
        .toList();
  }

  @Test
  void possiblyPartialNotamOutlineProducesWarning() {
    String fileText = NOTAM_PREFIX + "465960N0075960E-470000N0080600E-470600N0080600E";
    assertThat(parseAirspaceFile(fileText).items().getFirst().shapes.getFirst().positions())
        .startsWith(Position.ofDegrees(47, 8));
    assertThat(warningKeysPerItem(fileText)).containsExactly("");
    assertThat(warningKeysPerItem(fileText.replace("E009", "E190")))
        .containsExactly("import.notam-partial");
    assertThat(warningKeysPerItem(fileText.replace("A)LSAS", "A)LSAS PART 2 OF 3")))
        .containsExactly("import.notam-partial");
  }

  @Test
  void domesticNotamIsReportedAsErrorInsteadOfBeingDropped() {
    String domestic = "!FDC 0/0001 ZLA AIRSPACE 5NM RADIUS OF 340000N1180000W\n";
    assertThat(
            parseAirspaceFile(
                    NOTAM_PREFIX + "PJE F) SFC G) FL100\n" + domestic + NOTAM_FIELDS + "PJE")
                .items())
        .map(NotamParserTest::describeArea)
        .containsExactly("11 NM", "import.notam-domestic", "11 NM");
    assertThat(parseAirspaceFile(domestic).items())
        .map(NotamParserTest::describeArea)
        .containsExactly("import.notam-domestic");
  }

  @ParameterizedTest
  @CsvSource({
    "100/320, F)FL100 G)FL260, FL320 FL260",
    "100/260, F)FL100 G)FL 270, FL260 FL 270",
    "100/260, F)FL050 G)FL260, FL100 FL050",
    "000/095, F)GND G)4500FT AMSL, FL095 4500FT AMSL",
    "000/530, CLSD FM FL000 TO FL320. F)SFC G)FL530, FL320 FL530",
    "000/530, CLSD SFC-FL320., FL320 FL530",
    "000/530, CLSD SFC-FL320 AND FL400-FL530. F)SFC G)FL530, ''",
    "000/999, CLSD SFC-FL320., ''",
    "100/320, F)FL100 G)FL320, ''",
    "000/050, F)GND G)4500FT AMSL, ''",
    "000/095, F)GND G)500FT AGL, ''",
    "000/999, F)FL100 G)FL260, ''"
  })
  void notamWithConflictingCeilingsOrFloorsProducesWarning(
      String qLineLevels, String trailingText, String expectedWarningValues) {
    String notam = NOTAM_PREFIX.replace("000/004", qLineLevels) + "AREA ACTIVE. " + trailingText;
    assertThat(
            parseAirspaceFile(notam).items().getFirst().warnings.stream()
                .flatMap(each -> each.values().stream().map(Object::toString))
                .collect(joining(" ")))
        .isEqualTo(expectedWarningValues);
  }
}
