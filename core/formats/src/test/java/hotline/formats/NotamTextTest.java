package hotline.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedDistance;
import hotline.formats.schedule.Schedule;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the areas and periods of a NOTAM enclose what its text describes. */
class NotamTextTest {
  private static final long MICROS_PER_DAY = 86_400_000_000L;
  private static final long MONDAY_MIDNIGHT_US =
      1_000 * Instant.parse("2031-03-03T00:00:00Z").toEpochMilli();
  private static final List<String> POSITION_FORMAT_STRINGS =
      List.of(
          "%02d%02d%02dN%03d%02d%02dE",
          "%02d%02d%02d.00N %03d%02d%02d.00E",
          "N%02d%02d%02d E%03d%02d%02d",
          "%02d %02d %02dN %03d %02d %02dE",
          "%02d°%02d'%02d\"N %03d°%02d'%02d\"E");

  /** Templates of area descriptions, in which $a, $b and $c are positions and $r is a distance. */
  private static final List<String> AREA_DESCRIPTION_TEMPLATES =
      List.of(
          "WI $r RADIUS OF $a.",
          "AREA 4 $r RADIUS CENTRED ON PSN $a (ALFA).",
          "CIRCLE CENTRE $a RADIUS $r.",
          "WI SECTOR CENTRE $a AZM 010-120 DEG RADIUS $r.",
          "WI $r EITHER SIDE OF LINE JOINING POINTS: $a - $b - $c.",
          "RADIUS $r OF $a AND $b.",
          "$a - $b - $c - $a PLUS A BUFFER OF $r.",
          "$a - $b - $c - $a.",
          "$a TO $b TO $c TO POINT OF ORIGIN");

  private static AirspaceItem parseNotamWithFieldE(String text) {
    String notam =
        "A0001/31 NOTAMN\nQ) LSAS/QRTCA/IV/BO/W/000/095/4630N00730E005\n"
            + "A) LSAS B) 3103040700 C) 3103041500\nE) FIRING "
            + text
            + "\nF) SFC G) FL095";
    return AirspaceFile.read(notam.getBytes(UTF_8), Long.MAX_VALUE).items().getFirst();
  }

  @GateTest
  @Test
  void importedAreaContainsTheDescribedAreaOrHasAWarning() {
    Chance.seeds()
        .limit(600)
        .forEach(seed -> {
          Chance random = Chance.of(seed);
          String template = random.pick(AREA_DESCRIPTION_TEMPLATES);
          long miles = random.between(1, 9);
          String text =
              template.replace("$r", random.oneIn(2) ? miles + "NM" : miles * 1_852 + " M");
          String positionFormat = random.pick(POSITION_FORMAT_STRINGS);
          var points = new ArrayList<Position>();
          for (int i = 0; i < 3 && template.contains("$" + (char) ('a' + i)); i++) {
            long[] at = {
              27 + 5 * (i / 2), random.between(0, 59), 26 + 7 * (i % 2), random.between(0, 59)
            };
            points.add(
                Position.ofDegrees(
                    46 + at[0] / 60.0 + at[1] / 3600.0, 7 + at[2] / 60.0 + at[3] / 3600.0));
            text =
                text.replace(
                    "$" + (char) ('a' + i),
                    String.format(Locale.ROOT, positionFormat, 46, at[0], at[1], 7, at[2], at[3]));
          }
          boolean mistyped = random.oneIn(2);
          if (mistyped) {
            List<String> typo =
                random.pick(
                    List.of(List.of("007", "O07"), List.of("46", "4G"), List.of("007", "0007")));
            int at = text.lastIndexOf(typo.getFirst());
            text =
                text.substring(0, at)
                    + typo.getLast()
                    + text.substring(at + typo.getFirst().length());
          }
          AirspaceItem item = parseNotamWithFieldE(text);
          assertThat(item.error).as(text).isNull();
          if (!mistyped && !template.contains("BUFFER") && !template.contains(" AND ")) {
            assertThat(item.warnings).as(text).isEmpty();
          }
          long reachMm = template.contains("$r") ? miles * 1_852_000 - 1_000 : 0;
          for (Position point : item.warnings.isEmpty() ? points : List.<Position>of()) {
            Position edge = point.toward(random.between(10_000, 120_000), reachMm);
            assertThat(item.shapes).as(text).anyMatch(shape -> shapeContains(shape, edge));
          }
        });
  }

  @ParameterizedTest
  @CsvSource({"LATERAL LIMITS 5000M", "HORIZONTAL LIMIT 5KM", "LATERAL LIMIT 16500FT"})
  void lateralLimitIsNotMistakenForAHeight(String limit) {
    AirspaceItem item = parseNotamWithFieldE("WI 1NM RADIUS OF 463000N0073000E. " + limit);
    Position edge = Position.ofDegrees(46.5, 7.5).toward(90_000, 4_999_000);
    assertThat(item.shapes).anyMatch(shape -> shapeContains(shape, edge));
  }

  private static boolean shapeContains(Shape shape, Position point) {
    long radiusMm = TypedDistance.mm(shape.properties().getOrDefault("radius", "1 m"));
    return shape.positions().stream().anyMatch(at -> at.distanceMm(point) <= radiusMm)
        || (shape.kind() == Shape.Kind.RING
            && new Outline(shape.positions().stream().distinct().toList()).contains(point));
  }

  @ParameterizedTest
  @CsvSource({
    "UP TO FL120, true",
    "MAX HGT 3500M, true",
    "UPPER LIMIT: 3500M, true",
    "VERTICAL LIMITS 3500M, true",
    "HEIGHT LIMIT 12000, true",
    "APOGEE 12KM, true",
    "MAX ALT 12000, true",
    "UP TO 12000 AMSL, true",
    "SFC-12000, true",
    "FL050-245, true",
    "UP TO 9000MSL, false",
    "MAX 400FT AGL, false",
    "SFC-FL095, false"
  })
  void heightInTheTextCausesAWarningOnlyIfAboveTheCeiling(String text, boolean expectsWarning) {
    assertThat(parseNotamWithFieldE(text).checkStatedHeights("SFC", "FL095").isPresent())
        .isEqualTo(expectsWarning);
  }

  /** Checks each text against a validity period of 07:00 to 15:00 on Tuesday, 4 March 2031. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0700-1800 | 0700-1800
          BTN 06:30 AND 12:00 UTC | 06:30
          1600-1700 | 1600-1700
          0800-1400 LT | LT
          MAY CONTINUE UNTIL 1800 | 1800
          UNTIL 04 MAR 1800 | 1800
          UNTIL 3103041800 | 1800
          BACKUP DATE 05 MAR | 05 MAR
          MARCH 4-6, 2031 | MARCH 4-6
          RESERVE DAY 2031-03-05 | 2031-03-05
          RESERVE DAY 05.03.2031 | 05.03.2031
          ALSO ON WED | WED
          MON-FRI | MON
          UNTIL SUNSET | SUNSET
          UNTIL FURTHER NOTICE | FURTHER
          TUESDAY 04 MAR 2031 0700-1500, LAST SHOT AT 1430 | ''
          SEE AIP SUP OF 12 DEC 2030, SEASON 2030-2031, REF 2031-04-0105 | ''
          AT SUN VALLEY FM 1000-2000FT AMSL, FREQ 124.600MHZ. AREA 2 MAY BE USED | ''
          """)
  void warningQuotesATimeOutsideTheValidityPeriod(String text, String expectedQuote) {
    long startUs = MONDAY_MIDNIGHT_US + MICROS_PER_DAY + 7 * MICROS_PER_DAY / 24;
    String warning =
        parseNotamWithFieldE(text)
            .checkStatedTimes(
                new TimeInterval(startUs, startUs + MICROS_PER_DAY / 3), MONDAY_MIDNIGHT_US)
            .map(each -> each.values().toString())
            .orElse("");
    assertThat(warning).contains(expectedQuote);
    assertThat(warning.isEmpty()).as(warning).isEqualTo(expectedQuote.isEmpty());
  }

  /**
   * Returns a schedule's periods as {@code DDhhmm-DDhhmm}, at the given latitude and longitude 0.
   */
  private static String expandAndFormatSchedule(
      String schedule, long fromUs, int dayCount, double lat) {
    return Schedule.parse(schedule)
        .orElseThrow()
        .periodsOverlapping(
            new TimeInterval(fromUs, fromUs + dayCount * MICROS_PER_DAY),
            List.of(Position.ofDegrees(lat, 0)))
        .stream()
        .map(each -> formatDayAndTime(each.startUs()) + "-" + formatDayAndTime(each.endUs()))
        .collect(joining(" "));
  }

  private static String formatDayAndTime(long us) {
    return Instant.ofEpochMilli(us / 1_000).toString().substring(8, 16).replaceAll("\\D", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MON WED 0700-1500 | 030700-031500 050700-051500
          SAT-MON H24 | 010000-040000 080000-110000
          04 0700-0900 1300-1500, 06 2200-0300 | 040700-040900 041300-041500 062200-070300
          FEB 27-MAR 04 0800-1000 EXC MAR 03 | 040800-041000
          04 MAR 0800-1000, 05 APR 0800-1000 | 040800-041000
          DAILY 0800-1000 EXC TUE-SAT | 030800-031000 090800-091000
          MAR 04-05 0000-2359 | 040000-060000
          """)
  void scheduleExpandsToTheExpectedPeriods(String schedule, String expected) {
    assertThat(expandAndFormatSchedule(schedule, MONDAY_MIDNIGHT_US, 7, 47)).isEqualTo(expected);
  }

  @Test
  void scheduleWithAnUnknownPartIsNotUsed() {
    assertThat(List.of("0700-1500 LT", "0700-1500 EXC SAT 0900-1000", "0700-15OO", "MON"))
        .allMatch(text -> Schedule.parse(text).isEmpty());
  }

  @Test
  void sunriseToSunsetIsRoundedOutwardAndContinuousInPolarDay() {
    // At the March equinox, at latitude and longitude 0, the sun is up from 06:04 to 18:11 UTC.
    assertThat(expandAndFormatSchedule("SR-SS", MONDAY_MIDNIGHT_US + 17 * MICROS_PER_DAY, 1, 0))
        .matches("200(559|60[0-3])-20181[2-6]");
    assertThat(
            expandAndFormatSchedule(
                "SR MINUS30-SS PLUS30", MONDAY_MIDNIGHT_US + 17 * MICROS_PER_DAY, 1, 0))
        .matches("2005(29|3[0-3])-20184[2-6]");
    assertThat(expandAndFormatSchedule("HJ", MONDAY_MIDNIGHT_US + 110 * MICROS_PER_DAY, 3, 80))
        .hasSize(13);
    assertThat(expandAndFormatSchedule("HN", MONDAY_MIDNIGHT_US + 110 * MICROS_PER_DAY, 3, -80))
        .hasSize(13);
  }

  @Test
  void simplifiedOutlineContainsEveryCornerOfAVeryLargeRing() {
    for (Position centre : List.of(Position.ofDegrees(47, 8), Position.ofDegrees(85, 170))) {
      List<Position> ring =
          IntStream.range(0, 3_000)
              .mapToObj(i -> centre.toward(120L * i, 1_500_000_000L + i % 7 * 9_000_000L))
              .toList();
      Shape shape = Shape.of(Shape.Kind.RING, ring, 0);
      Outline outline =
          new Outline(PolygonConverter.toOutlineCorners(shape, new HashSet<>(), new HashSet<>()));
      assertThat(ring).allMatch(outline::contains);
    }
  }
}
