package hotline.console.keepout;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.geometry.S2Point;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.InputReader;
import hotline.api.input.AreaWording;
import hotline.api.input.FieldReader;
import hotline.api.input.PlaceReader;
import hotline.atlas.WorldGazetteer;
import hotline.line.message.KeepOutArea;
import hotline.node.message.KeepOutWording;
import hotline.node.service.guidance.KeepOutCall;
import hotline.node.service.message.KeepOutLabels;
import hotline.terrain.Terrain;
import hotline.testkit.GateTest;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Reads the call for a keep-out back from its text in every language, as a pilot would, and checks
 * that it contains the keep-out. The geometry is computed here, with vectors from the Earth's
 * centre.
 */
class KeepOutCallTest {
  private static final long NOW_US = Instant.parse("2031-03-04T10:00:20Z").toEpochMilli() * 1_000;
  private static final InputReader INPUT =
      new InputReader(NOW_US, List.of(), 1_000).withGazetteer(WorldGazetteer.INSTANCE);
  private static final PlaceReader PLACES = new FieldReader(INPUT, _ -> {}).placeReader();
  private static final KeepOutWording WORDING = KeepOutLabels.wordingFor(INPUT, new Terrain(null));

  private static final double EQUATOR_M = 6_378_137;
  private static final double POLE_M = 6_356_752.314;
  private static final double MEAN_RADIUS_M = 6_371_000;

  /** The error of this test's geometry. */
  private static final double TOLERANCE_M = 5;

  private static final Pattern POINT =
      Pattern.compile("(\\d+)°(\\d+)'([NS]) (\\d+)°(\\d+)'([EW])|@(\\d+)@");
  private static final Pattern TIME =
      Pattern.compile("(?<![\\d.])(\\d\\d)(\\d\\d)(?![\\d-])(?:\\D{1,16}(\\d{4}-\\d\\d-\\d\\d))?");

  /** The words by which a listener understands a call. */
  private record Words(
      String isTrue,
      String radius,
      String line,
      String corners,
      String surface,
      String unlimited,
      String level,
      String now,
      String open) {}

  private static final Map<String, Words> WORDS =
      Map.of(
          "en",
              new Words(
                  "true",
                  "radius",
                  "line",
                  "corners",
                  "the surface",
                  "unlimited",
                  "flight level",
                  "now",
                  "further notice"),
          "ru",
              new Words(
                  "истинный",
                  "радиус",
                  "линии",
                  "вершинами",
                  "земля",
                  "без ограничения",
                  "эшелон",
                  "с этого момента",
                  "особого указания"),
          "tr",
              new Words(
                  "hakiki",
                  "yarıçap",
                  "hattına",
                  "köşeleri",
                  "yer ile",
                  "sınırsız",
                  "uçuş seviyesi",
                  "şu andan",
                  "ikinci bir bildirime"),
          "ar",
              new Words(
                  "الحقيقي",
                  "نصف القطر",
                  "الخط",
                  "رؤوسه",
                  "سطح الأرض",
                  "بلا حد",
                  "مستوى الطيران",
                  "من الآن",
                  "إشعار آخر"));

  /** The places within a distance of a line, and inside it if it is closed. */
  private record Figure(List<S2Point> points, boolean isClosed, double marginM) {
    int sides() {
      return isClosed ? points.size() : Math.max(1, points.size() - 1);
    }

    S2Point end(int side) {
      return points.get((side + 1) % points.size());
    }

    /** Returns how far outside a point lies, or a negative number if it is inside. */
    double outsideM(S2Point point) {
      double nearestM = Double.POSITIVE_INFINITY;
      double winding = 0;
      S2Point up = point.normalize();
      for (int i = 0; i < sides(); i++) {
        S2Point from = points.get(i);
        S2Point to = end(i);
        S2Point normal = from.crossProd(to);
        nearestM = Math.min(nearestM, Math.min(distanceM(point, from), distanceM(point, to)));
        if (from.crossProd(point).dotProd(normal) > 0 && point.crossProd(to).dotProd(normal) > 0) {
          S2Point foot = point.sub(normal.mul(point.dotProd(normal) / normal.norm2()));
          nearestM = Math.min(nearestM, distanceM(point, onSurface(foot)));
        }
        winding += Math.atan2(normal.dotProd(up), from.crossProd(up).dotProd(to.crossProd(up)));
      }
      return (isClosed && Math.abs(winding) > Math.PI ? -nearestM : nearestM) - marginM;
    }
  }

  private final Random random = new Random(Long.getLong("seed", 1));

  private static S2Point onSurface(S2Point point) {
    double across = Math.hypot(point.getX(), point.getY());
    return point.div(Math.hypot(across / EQUATOR_M, point.getZ() / POLE_M));
  }

  private static S2Point pointAt(double latDegrees, double lngDegrees) {
    double lat = Math.toRadians(latDegrees);
    double lng = Math.toRadians(lngDegrees);
    return onSurface(
        new S2Point(
            Math.cos(lat) * Math.cos(lng),
            Math.cos(lat) * Math.sin(lng),
            Math.sin(lat) * Math.pow(POLE_M / EQUATOR_M, 2)));
  }

  private static S2Point pointAt(Position at) {
    return pointAt(at.latNanodegrees() / 1e9, at.lngNanodegrees() / 1e9);
  }

  private static double distanceM(S2Point one, S2Point other) {
    return 2 * MEAN_RADIUS_M * Math.asin(one.sub(other).norm() / 2 / MEAN_RADIUS_M);
  }

  private static S2Point go(S2Point from, double degrees, double metres) {
    S2Point up =
        new S2Point(from.getX(), from.getY(), from.getZ() * Math.pow(EQUATOR_M / POLE_M, 2))
            .normalize();
    S2Point east = S2Point.Z_POS.crossProd(up).normalize();
    S2Point ahead =
        up.crossProd(east)
            .mul(Math.cos(Math.toRadians(degrees)))
            .add(east.mul(Math.sin(Math.toRadians(degrees))));
    double angle = metres / MEAN_RADIUS_M;
    return onSurface(
        from.add(ahead.mul(MEAN_RADIUS_M * Math.sin(angle)))
            .sub(up.mul(MEAN_RADIUS_M * (1 - Math.cos(angle)))));
  }

  private static List<Double> numbers(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(each -> Double.valueOf(each.group(1)))
        .toList();
  }

  /** Reads the area. A place's name is looked up among those that a chart shows near the area. */
  private static Figure readArea(String phrase, Words words, KeepOutArea area) {
    List<PlaceReader.Found> chart =
        Stream.concat(area.points().stream(), Stream.of(AreaWording.centreOf(area.points())))
            .map(each -> PLACES.nearestLandmark(each.latNanodegrees(), each.lngNanodegrees()))
            .sorted(Comparator.comparingInt(each -> -each.title().length()))
            .toList();
    String text = phrase;
    for (int i = 0; i < chart.size(); i++) {
      text = text.replace(chart.get(i).title(), "@" + i + "@");
    }
    List<S2Point> points = new ArrayList<>();
    for (MatchResult each : POINT.matcher(text).results().toList()) {
      PlaceReader.Found place =
          each.group(7) == null ? null : chart.get(Integer.parseInt(each.group(7)));
      points.add(
          place == null
              ? pointAt(readAngle(each, 1), readAngle(each, 4))
              : pointAt(place.latNanodegrees() / 1e9, place.lngNanodegrees() / 1e9));
    }
    List<Double> miles = new ArrayList<>(numbers("([\\d.]+) NM", text));
    for (double bearing : numbers("(\\d{3})°(?!\\d)", text)) {
      assertThat(text).contains(words.isTrue());
      points.set(0, go(points.getFirst(), bearing, 1_852 * miles.removeFirst()));
    }
    assertThat(miles).as(text).hasSizeLessThan(2);
    assertThat(text)
        .containsAnyOf(
            points.size() == 1
                ? new String[] {words.radius()}
                : new String[] {words.line(), words.corners()});
    return new Figure(
        points, text.contains(words.corners()), miles.isEmpty() ? 0 : 1_852 * miles.getFirst());
  }

  private static double readAngle(MatchResult match, int group) {
    double size =
        Integer.parseInt(match.group(group)) + Integer.parseInt(match.group(group + 1)) / 60.0;
    return "SW".contains(match.group(group + 2)) ? -size : size;
  }

  private KeepOutArea randomArea() {
    // Half of the areas lie among towns, and the others anywhere, including at the antimeridian.
    Position centre =
        random.nextBoolean()
            ? Position.ofDegrees(random.nextDouble(30, 50), random.nextDouble(5, 45))
            : Position.ofDegrees(
                random.nextDouble(-88, 88),
                random.nextInt(4) == 0 ? 180 : random.nextDouble(-180, 180));
    int count = random.nextInt(3) == 0 ? 1 : random.nextInt(2, 13);
    long sizeMm = (long) Math.pow(10, random.nextDouble(6, 8.1));
    List<Position> points =
        IntStream.range(0, count)
            .mapToObj(i -> centre.toward(360_000L * i / count, random.nextLong(sizeMm / 8, sizeMm)))
            .toList();
    boolean isPolygon = count > 2 && random.nextBoolean() && Outline.check(points).isEmpty();
    Datum datum = Datum.STANDARD_PRESSURE;
    long floorFt = random.nextLong(-500, 30_000);
    long startUs = NOW_US + random.nextLong(-3_600_000_000L, 100_000_000_000L);
    return new KeepOutArea(
        points,
        isPolygon ? 0 : (long) Math.pow(10, random.nextDouble(5, 7.9)),
        new HeightBand(
            datum,
            random.nextInt(3) == 0 ? datum.least() : floorFt,
            random.nextInt(4) == 0 ? datum.most() : floorFt + random.nextLong(1, 20_000)),
        new TimeInterval(
            startUs,
            random.nextInt(4) == 0
                ? TimeInterval.MAX_US
                : Math.max(NOW_US, startUs) + random.nextLong(1, 9_000_000_000L)));
  }

  private static Sentence callFor(KeepOutArea area, KeepOutWording wording) {
    return KeepOutCall.of(wording.label(area, null, null), area.times(), NOW_US);
  }

  @GateTest
  @Test
  void callContainsTheAreaLevelsAndPeriodInEveryLanguage() {
    assertThat(WORDS).containsOnlyKeys(Languages.BUILT_IN.codes());
    var forms = new TreeSet<String>();
    for (int i = 0; i < 600; i++) {
      KeepOutArea area = randomArea();
      Sentence call = callFor(area, i % 4 == 0 ? KeepOutWording.WITHOUT_LOOKUPS : WORDING);
      WORDS.forEach((code, words) -> {
        String text = Languages.BUILT_IN.get(code).format(call);
        assertContainsGround(readArea(text, words, area), area, text);
        assertContainsLevels(text, words, area.heights());
        assertContainsPeriod(text, words, area.times());
      });
      Stream.of("true", "radius", "line", "corners")
          .filter(call.toString()::contains)
          .forEach(forms::add);
    }
    assertThat(forms).hasSize(4);
  }

  private void assertContainsGround(Figure heard, KeepOutArea area, String text) {
    var real =
        new Figure(
            area.points().stream().map(KeepOutCallTest::pointAt).toList(),
            area.isPolygon(),
            area.radiusMm() / 1e3);
    double worstM = Double.NEGATIVE_INFINITY;
    for (int side = 0; side < real.sides(); side++) {
      for (int quarter = 0; quarter <= 4; quarter++) {
        S2Point on =
            onSurface(real.points().get(side).mul(4 - quarter).add(real.end(side).mul(quarter)));
        for (int degrees = 0; degrees < 360; degrees += area.isPolygon() ? 360 : 20) {
          worstM =
              Math.max(
                  worstM, heard.outsideM(go(on, degrees + random.nextDouble(20), real.marginM())));
        }
      }
    }
    assertThat(worstM).as("%s for %s", text, area).isLessThan(TOLERANCE_M);
    if (area.isCircle() || heard.points().size() > 1) {
      assertThat(heard.marginM()).as(text).isLessThan(1.1 * real.marginM() + 1.11 * 1_852);
    }
  }

  private static void assertContainsLevels(String text, Words words, HeightBand band) {
    List<Double> levels = new ArrayList<>(numbers(words.level() + " (\\d+)", text));
    if (!text.contains(words.surface())) {
      assertThat(band.floor() - 100 * levels.removeFirst()).as(text).isBetween(0.0, 99.0);
    }
    if (!text.contains(words.unlimited())) {
      assertThat(100 * levels.removeFirst())
          .as(text)
          .isGreaterThanOrEqualTo((double) band.ceiling());
    }
    assertThat(levels).as(text).isEmpty();
  }

  private static void assertContainsPeriod(String text, Words words, TimeInterval period) {
    Matcher times = TIME.matcher(text);
    long fromUs = text.contains(words.now() + " ") ? NOW_US : nextTimeUs(times);
    assertThat(Math.max(NOW_US, period.startUs()) - fromUs).as(text).isBetween(0L, 60_000_000L);
    if (period.endUs() == TimeInterval.MAX_US) {
      assertThat(text).contains(words.open());
    } else {
      assertThat(nextTimeUs(times) - period.endUs()).as(text).isBetween(0L, 60_000_000L);
    }
  }

  private static long nextTimeUs(Matcher times) {
    assertThat(times.find()).isTrue();
    String date = times.group(3) == null ? "2031-03-04" : times.group(3);
    return Instant.parse("%sT%s:%s:00Z".formatted(date, times.group(1), times.group(2)))
            .toEpochMilli()
        * 1_000;
  }

  @Test
  void distantCircleHasABearingAndANarrowPolygonHasCorners() {
    Position centre = INPUT.position("Tadmur").toward(66_000, 44 * 1_852_000L);
    var band = new HeightBand(Datum.STANDARD_PRESSURE, Datum.STANDARD_PRESSURE.least(), 10_000);
    var period = new TimeInterval(0, TimeInterval.MAX_US);
    assertThat(callFor(new KeepOutArea(List.of(centre), 3 * 1_852_000L, band, period), WORDING))
        .hasToString(
            "stay clear of the area: 066° true 44 NM from Tadmur, radius 3.3 NM, from the surface"
                + " to flight level 100, effective now until further notice");
    List<Position> corners =
        List.of(
            Position.ofDegrees(40, -30),
            Position.ofDegrees(40, -29),
            Position.ofDegrees(40.1, -29));
    assertThat(callFor(new KeepOutArea(corners, 0, band, period), WORDING).toString())
        .contains("the corners 40°00'N 030°00'W – 40°00'N 029°00'W – 40°06'N 029°00'W, from");
  }

  @Test
  void callContainsAnAreaOnATownTheEquatorOrAWholeDegree() {
    var band = new HeightBand(Datum.STANDARD_PRESSURE, Datum.STANDARD_PRESSURE.least(), 10_000);
    Position town = INPUT.position("Tadmur");
    for (List<Position> points :
        List.of(
            List.of(town),
            List.of(town.toward(359_800, 20 * 1_852_000L)),
            List.of(town, town.toward(90_000, 80 * 1_852_000L)),
            List.of(Position.ofDegrees(-0.004, -0.004)),
            List.of(Position.ofDegrees(39.9999, -30.9999)))) {
      var area = new KeepOutArea(points, 500_000, band, new TimeInterval(0, TimeInterval.MAX_US));
      WORDS.forEach((code, words) -> {
        String text = Languages.BUILT_IN.get(code).format(callFor(area, WORDING));
        assertContainsGround(readArea(text, words, area), area, text);
      });
    }
  }
}
