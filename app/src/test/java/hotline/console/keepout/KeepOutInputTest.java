package hotline.console.keepout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.api.view.KeepOutViews;
import hotline.atlas.WorldGazetteer;
import hotline.console.present.KeepOutPhrases;
import hotline.line.message.KeepOutArea;
import hotline.line.message.KeepOutText;
import hotline.line.message.MessageMeaning;
import hotline.node.message.KeepOutWording;
import hotline.node.service.keepout.KeepOutParser;
import hotline.node.service.message.KeepOutGeometry;
import hotline.node.service.message.KeepOutLabels;
import hotline.terrain.Terrain;
import hotline.testkit.GateTest;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows text from the fields of the form to the signed wording, and from a card back to the form.
 */
class KeepOutInputTest {
  private static final Instant NOW = Instant.parse("2031-03-04T10:00:00Z");
  private static final long NOW_US = NOW.toEpochMilli() * 1_000;
  private static final InputReader INPUT =
      new InputReader(NOW_US, List.of(), 1_000).withGazetteer(WorldGazetteer.INSTANCE);
  private static final Terrain EARTH = new Terrain(null);
  private static final KeepOutWording WORDING = KeepOutLabels.wordingFor(INPUT, EARTH);
  private static final String CIRCLE = "20 NM around 47N 8E";

  private final Random random = new Random(Long.getLong("seed", 1));

  private static KeepOutParser.Parsed parse(String where, String levels, String when) {
    String text =
        where
            .replace("$A", "400000N0300000W")
            .replace("$B", "400000N0280000W")
            .replace("$C", "383000N0280000W")
            .replace('~', '\n');
    return KeepOutParser.parse(
        KeepOutForm.volumeOf(text, levels, when), new BandReader(INPUT, EARTH, 100));
  }

  @ParameterizedTest
  @ValueSource(ints = {129, 130})
  void outlineWithTooManyCornersIsRefusedWithTheLimit(int corners) {
    String outline =
        IntStream.range(0, corners)
            .mapToDouble(i -> 2 * Math.PI * i / corners)
            .mapToObj(angle ->
                String.format(
                    Locale.ROOT, "%.3fN %.3fE", 47 + Math.sin(angle), 8 + Math.cos(angle)))
            .collect(Collectors.joining("~"));

    assertThatThrownBy(() -> parse(outline, "", "")).hasMessageContaining("3 to 128 positions");
  }

  private static String signed(String where, String levels, String when) {
    return KeepOutText.format(parse(where, levels, when).area(), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Keep 5 NM clear of Luzern | 5 NM around Luzern
          Keep out 5 NM around Luzern. | 5 NM around Luzern
          Keep-out: within 5 NM of Luzern | 5 NM around Luzern
          stay at least 5 nautical miles away from 47N 8E | 5 NM around 47N 8E
          Keep clear of Clermont-Ferrand by 9 km | 9 km around Clermont-Ferrand
          Keep 5 NM clear of 090 10 NM from Luzern | 5 NM around 090 10 NM from Luzern
          10NM (18.5KM) RADIUS OF LUZERN | 10 NM around Luzern
          Luzern, 10 NM (18,5 km) radius | 10 NM around Luzern
          Keep out 2 NM (3.7 km) each side of Luzern - Basel | 2 NM each side of Luzern - Basel
          Keep out of Zurich - Luzern - Basel | Zurich - Luzern - Basel
          """)
  void everydayWordingIsReadLikeThePlainForm(String everyday, String plain) {
    assertThat(signed(everyday, "", "")).isEqualTo(signed(plain, "", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Keep 10 NM (25 km) clear of Luzern | can mean 10 NM or 25 KM
          Keep 5 NM clear of Luzern and Basel | No town or airport
          Keep 5 NM clear of Bor | matches 4 places
          Keep out of Luzern | a radius
          """)
  void everydayWordingIsRefusedUnlessAllOfItIsUsed(String where, String message) {
    assertThatThrownBy(() -> parse(where, "", "")).hasMessageContaining(message);
  }

  @Test
  void dashesBetweenNamesGiveACorridorOnlyWithAWidth() {
    assertThat(signed("Zurich - Luzern - Basel", "", "")).contains("the polygon");
    assertThat(signed("2 NM each side of Zurich-Luzern-Basel", "", ""))
        .isEqualTo(signed("2 NM each side of Zurich to Luzern to Basel", "", ""));
    assertThatThrownBy(() -> parse("Zurich-Luzern-Basel", "", ""))
        .hasMessageContaining("“A - B - C” for a polygon");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$A TO $B TO $C TO $A",
        "$A TO~$B TO~$C TO $A.",
        "$A-$B-~$C-$A",
        "$A $B $C",
        "TEMPO DANGER AREA ESTABLISHED $A - $B - $C.",
        "N400000W0300000-N400000W0280000-N383000W0280000 BACK TO START. VERTICAL LIMITS: SFC-UNL.",
        "4000N 03000W, 4000N 02800W, 3830N 02800W",
        "!FDC 1/2345 ZZZ AIRSPACE TEMPORARY FLIGHT RESTRICTIONS WI AN AREA DEFINED AS $A"
            + " (ABC272036.5) TO~$B (ABC270034.6) TO $C (ABC266036.4) TO THE POINT OF ORIGIN"
            + " SFC-UNL FOR SPACE OPS. PURSUANT TO 14 CFR SECTION 91.143, EFFECTIVE 3103041200"
            + " UTC UNTIL 3103041500 UTC. 3103041200-3103041500",
        "$A; $B; $C",
        "40N 30W – 40N 28W – 38.5N 28W",
        "AREA BOUNDED BY $A TO $B TO $C",
        "wi: $A -~$B -~$C. EXC HEMS FLT",
        "40N 30W to 40N 28W to 38.5N 28W to point of origin",
        "AN AREA DEFINED AS $A (ABC272036.5) TO $B TO $C (ABC266036.4) TO POINT OF ORIGIN"
            + " SFC-FL180",
        "NAVAREA IV 123/31.~NORTH ATLANTIC.~1. HAZARDOUS OPERATIONS, SPACE DEBRIS 041200Z TO"
            + " 041500Z MAR IN AREA BOUND BY~40-00.00N 030-00.00W, 40-00.00N 028-00.00W,~38-30.00N"
            + " 028-00.00W.~2. CANCEL THIS MSG 041600Z MAR 31."
      })
  void polygonIsReadInEachNotation(String where) {
    assertThat(signed(where, "", "")).contains("the polygon 40N 30W - 40N 28W - 38.5N 28W,");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Luzern radius 20 NM | 20 NM around 47.05
          within 20 km of Lucerne | 20000 m around 47.05
          WI 20NM OF $A | 20 NM around 40N 30W
          FIRING WI 5NM RADIUS CENTRED ON $A (RANGE). | 5 NM around 40N 30W
          Zurich to Geneva | 5 NM each side of 47.3
          10 NM along Bern to Chur | 10 NM each side of 46.9
          $A to $B to $C | 5 NM each side of 40N
          3 NM each side of $A TO $B TO $C TO $A | 3 NM each side of 40N
          WI 2NM EITHER SIDE OF A LINE $A-$B | 2.27 NM each side of 40N 30W - 40N 28W
          WI 5NM OF $A-$B-$C-$A | the polygon
          """)
  void circlesAndCorridorsAreRead(String where, String expected) {
    assertThat(signed(where, "", "")).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          WI 5NM OF $A AND WI 5NM OF $B | several areas
          $A TO $B TO $C TO $A TO 41N 30W TO 42N 30W TO 42N 31W | several areas
          E) WI 5NM OF $A F) SFC G) UNL~E) WI 5NM OF $B | several areas
          $A-$B-$C-$A EXCLUDING THE CTR | outer boundary
          WI 5NM OF $A DLY 0800-1600 | schedule
          D) 0800-1600 E) WI 5NM OF $A | schedule
          $A-$B THEN ALONG THE BORDER TO $C-$A | A - B - C
          Xqzzy~$A~$B~$C | A - B - C
          AREA 39N 31W, $A, $B, $C | A - B - C
          5 NM each side of $A - $B - Xqzzy | A - B - C
          WI 5NM OF $A AND Bern | A - B - C
          $A - $B | A - B - C
          Sion radius 5 NM | Sitten
          """)
  void textThatIsNotOneWholeAreaIsRefusedWithAdvice(String where, String advice) {
    assertThatThrownBy(() -> parse(where, "", "")).hasMessageContaining(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          below FL250 | 40 min | GND to FL250 | 10:00:00Z until 2031-03-04T10:40
          up to FL250 | now-12:00 | GND to FL250 | 10:00:00Z until 2031-03-04T12:00
          FL100 and above | until further notice | FL100 to UNL | 10:00:00Z until lifted
          GND-5000 ft AMSL | 1100-UFN | GND to 160 | 11:00:00Z until lifted
          SFC/FL90 | 14h30 | GND to FL090 | 14:30:00Z until lifted
          """)
  void levelsAndPeriodsAreRead(String levels, String when, String band, String period) {
    assertThat(signed(CIRCLE, levels, when)).contains(band, period);
  }

  @Test
  void notamSuppliesOnlyTheFieldsThatAreEmpty() {
    String notam =
        "A0001/31 NOTAMN~Q) LPPO/QWMLW/IV/BO/W/000/120/4000N03000W005~A) LPPO"
            + " B) 3103041200 C) 3103041400~E) FIRING WI 5NM RADIUS OF~$A~F) SFC G) FL120";
    assertThat(signed(notam, "", "")).contains("GND to FL120", "T12:00", "T14:00");
    assertThat(signed(notam, "GND-UNL", "UFN")).contains("GND to UNL", "T10:00", "lifted");
    assertThat(parse(notam, "GND-FL050", "").note().toString()).contains("not used");
  }

  @ParameterizedTest
  @CsvSource({"CLOCKWISE, 0", "COUNTERCLOCKWISE, 180"})
  void arcIsEnclosedOnItsOwnSide(String direction, int firstBearing) {
    var parsed =
        parse(
            "402000N0300000W THEN "
                + direction
                + " ON A 20NM ARC CENTERED ON $A TO 394000N0300000W TO POINT OF ORIGIN",
            "",
            "");
    Outline outline = new Outline(parsed.area().points());
    Position centre = Position.ofDegrees(40, -30);
    for (int bearing = firstBearing; bearing < firstBearing + 180; bearing++) {
      assertThat(outline.contains(centre.toward(1_000L * bearing, 37_040_000))).isTrue();
    }
    assertThat(outline.contains(centre.toward(1_000L * (270 - firstBearing), 2_000_000))).isFalse();
    assertThat(parsed.note().toString()).containsPattern(" \\d% larger");
  }

  @GateTest
  @Test
  void polygonWithManyCornersIsEnclosed() {
    for (int i = 0; i < 60; i++) {
      List<Position> ring = randomRing(random.nextInt(13, 60));
      Outline outline =
          new Outline(
              parse(
                      ring.stream()
                          .map(KeepOutText::formatPoint)
                          .collect(Collectors.joining(" - ")),
                      "",
                      "")
                  .area()
                  .points());
      Position from = ring.getLast();
      for (Position to : ring) {
        for (int step = 0; step < 5; step++) {
          assertThat(
                  outline.contains(
                      from.toward(
                          from.initialBearingMillidegrees(to), from.distanceMm(to) * step / 5)))
              .as("%s", ring)
              .isTrue();
        }
        from = to;
      }
    }
  }

  @Test
  void changeFormShowsMinutesAndSecondsAsTheyWereTyped() {
    for (String where :
        List.of(
            "3 NM around 4605N 00720E",
            "460501N 0072002E - 4620N 00750E - 4605N 00800E",
            "2 NM each side of 460501N 0072002E - 4620N 00750E")) {
      KeepOutArea area = parse(where, "", "").area();
      String shown =
          KeepOutForm.fieldsOf(viewOf(area, WORDING)).getOrDefault("where", List.of()).getFirst();
      assertThat(shown).contains("46°05");
      assertThat(parse(shown, "", "").area()).isEqualTo(area);
    }
  }

  @GateTest
  @Test
  void exactFormTypedBackMeansTheSame() {
    for (int i = 0; i < 300; i++) {
      KeepOutArea area = randomArea();
      var view = viewOf(area, WORDING);
      var fields =
          KeepOutForm.fieldsOf(view).entrySet().stream()
              .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().getFirst()));
      assertThat(
              parse(
                      fields.getOrDefault("where", ""),
                      fields.getOrDefault("levels", ""),
                      fields.getOrDefault("when", ""))
                  .area())
          .isEqualTo(area);
      String[] wording =
          KeepOutText.format(area, Optional.empty())
              .substring(KeepOutText.PREFIX.length())
              .split(", |\\.$", -1);
      assertThat(parse(wording[0], wording[1], wording[2]).area()).isEqualTo(area);
    }
  }

  @GateTest
  @Test
  void roundedFormTypedBackNeverProtectsLess() {
    for (int i = 0; i < 300; i++) {
      KeepOutArea area = randomArea();
      var view = viewOf(area, random.nextBoolean() ? WORDING : KeepOutWording.WITHOUT_LOOKUPS);
      KeepOutArea typed =
          parse(
                  view.words().values().getFirst().toString(),
                  view.label().levels(),
                  KeepOutPhrases.period(view, NOW).toString())
              .area();
      assertThat(KeepOutGeometry.describeLoss(area, typed, NOW_US, 1_000)).as("%s", area).isEmpty();
      assertThat(view.label().levels()).doesNotContain("W84", "STD", "-");
      KeepOutArea whole = parse(view.words().values().getFirst().toString(), "", "").area();
      Typed.of(() -> parse(view.label().where().toString(), "", "").area())
          .asOptional()
          .ifPresent(each -> assertThat(covers(each, whole)).as("%s", view.label()).isTrue());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          20 NM around 47N 8E | 30 NM around 47.1N 8E | false
          20 NM around 47N 8E | 25 NM around 47.1N 8E | true
          20 NM around 47N 8E | 20 NM around 47S 172W | true
          5 NM around 39.5N 28.5W | $A - $B - $C | false
          $A - $B - $C | $C - $B - $A | false
          $A - $B - $C | $A - $B - $C - 38N 30W | false
          $A - $B - $C | 5 NM each side of $A - $B - $C - $A | true
          $A - $B - $C | $A - $B - $C - 39.5N 28.8W | true
          $A - $B - 41N 28W - 41N 30W | $A - 40N 27W - 41N 27W - 41N 30W | false
          $A to $B | $A to $B to $C | false
          $A to $B to $C | $A to $C | true
          """)
  void lossOfAreaIsDetected(String before, String after, boolean isLoss) {
    assertThat(
            KeepOutGeometry.describeLoss(
                    parse(before, "", "").area(), parse(after, "", "").area(), NOW_US, 1_000)
                .isPresent())
        .isEqualTo(isLoss);
  }

  @ParameterizedTest
  @CsvSource({
    "FL110-300, until 13:00, heights",
    "GND-20000 ft AMSL, until 13:00, heights",
    "FL100-200, 11:30-13:00, time before",
    "FL100-200, 40 min, time after"
  })
  void lossOfLevelsOrTimeIsNamed(String levels, String when, String lost) {
    assertThat(
            KeepOutGeometry.describeLoss(
                    parse(CIRCLE, "FL100-200", "until 11:30").area(),
                    parse(CIRCLE, levels, when).area(),
                    NOW_US,
                    1_000)
                .orElseThrow()
                .toString())
        .contains(lost);
  }

  /** Compares corridors by their points, because their outlines only approximate the round ends. */
  private static boolean covers(KeepOutArea outer, KeepOutArea inner) {
    List<Position> points = inner.points();
    return (inner.isPolygon() || outer.isPolygon())
        ? KeepOutGeometry.describeLoss(inner, outer, NOW_US, 1_000).isEmpty()
        : IntStream.range(0, points.size())
            .allMatch(i ->
                outer.points().get(outer.isCircle() ? 0 : i).distanceMm(points.get(i))
                        + inner.radiusMm()
                    <= outer.radiusMm());
  }

  private static KeepOutViews.KeepOutArea viewOf(KeepOutArea area, KeepOutWording wording) {
    return KeepOutWording.toView(
        new MessageMeaning.KeepOut(area, Optional.empty()), wording.label(area, null, null));
  }

  private List<Position> randomRing(int corners) {
    Position centre = Position.ofDegrees(random.nextDouble(-80, 80), random.nextDouble(-180, 180));
    long sizeMm = random.nextLong(2_000_000, corners > 12 ? 900_000_000 : 150_000_000);
    return IntStream.range(0, corners)
        .mapToObj(i -> centre.toward(360_000L * i / corners, random.nextLong(sizeMm / 3, sizeMm)))
        .toList();
  }

  private KeepOutArea randomArea() {
    int points = random.nextInt(3) == 0 ? 1 : random.nextInt(2, 13);
    Datum datum = random.nextBoolean() ? Datum.W84 : Datum.STANDARD_PRESSURE;
    long height = random.nextLong(datum.least() / 4, datum.most() / 20);
    long startUs = NOW_US + random.nextLong(-100_000_000_000L, 200_000_000_000L);
    var area =
        new KeepOutArea(
            randomRing(points),
            points > 2 && random.nextBoolean()
                ? 0
                : random.nextBoolean()
                    ? 18_520 * random.nextLong(1, 3_000)
                    : random.nextLong(1_000, 50_000_000),
            new HeightBand(
                datum,
                random.nextInt(3) == 0 ? datum.least() : height,
                random.nextInt(4) == 0
                    ? datum.most()
                    : height + random.nextLong(1, datum.most() / 20)),
            new TimeInterval(
                startUs,
                random.nextInt(4) == 0
                    ? TimeInterval.MAX_US
                    : Math.max(startUs, NOW_US)
                        + random.nextLong(1, 1L << random.nextInt(25, 46))));
    return KeepOutText.parse(KeepOutText.format(area, Optional.empty())).orElseThrow().area();
  }
}
