package hotline.airspace.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@GateTest
class TypedRouteTest {
  private static final Position ZURICH = Position.ofDegrees(47.46, 8.55);
  private static final Position BERN = Position.ofDegrees(46.91, 7.5);
  private static final Position GENEVA = Position.ofDegrees(46.24, 6.11);
  private static final InputReader INPUT_READER =
      new InputReader(
          epochUs("16:33:00"),
          List.of(
              Map.entry("Zürich", ZURICH),
              Map.entry("Bern", BERN),
              Map.entry("Gate to West", BERN),
              Map.entry("Geneva", GENEVA),
              Map.entry("Lake", ZURICH),
              Map.entry("Lake", GENEVA)),
          2_000);

  /**
   * A route of three degrees along the equator. Each degree is 111,319.49 m, so it is 180.32 NM
   * long.
   */
  private static final TypedRoute EQUATOR_ROUTE = parseRoute("0N 0E to 0N 1E to 0N 3E");

  private static long epochUs(String clock) {
    return Instant.parse("2026-12-22T" + clock + "Z").toEpochMilli() * 1_000;
  }

  private static TypedRoute parseRoute(String text) {
    return TypedRoute.read(List.of(text), INPUT_READER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Zurich to Bern to Geneva",
        "from zurich TO\n46.91 N 7.5 E to  Geneva",
        "Zurich→Bern -> Geneva",
        "Zurich DCT Bern DCT 46.24N - 6.11E",
        "Zurich to Geneva via Bern",
        "ZURICH-BERN-GENEVA",
        "Zurich – Bern — Geneva",
        "Zurich-46.91N 7.5E-Geneva",
        "Zurich - 46.91, 7.5 - Geneva",
        "Zurich via Bern to Geneva",
        "от Zurich до Bern до Geneva"
      })
  void readsThePointsInTheOrderOfFlight(String text) {
    assertThat(TypedRoute.looksLikeRoute(text.lines().toList(), INPUT_READER)).isTrue();
    assertThat(parseRoute(text).points()).containsExactly(ZURICH, BERN, GENEVA);
  }

  @Test
  void areasAndNamesThatContainASeparatorAreNotRoutes() {
    for (String text :
        List.of(
            "10 NM around Zurich", "Zurich\nGate to West\nGeneva", "5 NM around Gate to West")) {
      assertThat(TypedRoute.looksLikeRoute(text.lines().toList(), INPUT_READER)).as(text).isFalse();
    }
    assertThat(TypedRoute.read(List.of("Zurich", "Gate to West", "Zurich"), INPUT_READER).points())
        .containsExactly(ZURICH, BERN, ZURICH);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Zurich | 2 to 100 points
          Zurich to | 2 to 100 points
          Zurich to to Geneva | 2 to 100 points
          Zurich to Bern to Geneva via Bern | 2 to 100 points
          Bern to Zurich to 47.46 N 8.55 E | Points 2 and 3 of the route are the same place
          Zurich to Genva | Point 2 of the route (“Genva”): The terms have no point
          Lake to Bern | can mean
          Zurich to 47 S 170 W | too long
          """)
  void refusesImpossiblePoints(String text, String message) {
    assertThatThrownBy(() -> parseRoute(text))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(message);
  }

  @Test
  void refusesTooManyPoints() {
    String shuttle = String.join(" to ", Collections.nCopies(500, "Zurich to Bern"));
    assertThatThrownBy(() -> parseRoute(shuttle)).hasMessageContaining("2 to 100 points");
  }

  @ParameterizedTest
  @CsvSource({
    "17:00, , 360 kt, 17:00:00, 17:30:03",
    "17:00, 17:30, , 17:00:00, 17:30:00",
    "17:00, 17:31, 360 kt, 17:00:00, 17:31:00",
    "16:25, , 360 kt, 16:25:00, 16:55:03"
  })
  void derivesTheTimesFromSpeedOrArrival(
      String departure, @Nullable String arrival, @Nullable String speed, String from, String to) {
    assertThat(EQUATOR_ROUTE.parseTimes(departure, arrival, speed, INPUT_READER::interval))
        .isEqualTo(new TimeInterval(epochUs(from), epochUs(to)));
  }

  @ParameterizedTest
  @CsvSource({
    ", , a speed or an arrival time",
    "16:50, , not after the start",
    "17:01, , 10819 kt",
    "for 3 days, , 3 kt",
    "18:00, 360 kt, requires 180 kt",
    ", 25000 kt, not plausible",
    ", 0 kt, not plausible",
    ", -250 kt, not plausible",
    ", 250, with its unit",
    ", M0.78, with its unit"
  })
  void refusesImpossibleTimes(@Nullable String arrival, @Nullable String speed, String message) {
    assertThatThrownBy(
            () -> EQUATOR_ROUTE.parseTimes("17:00", arrival, speed, INPUT_READER::interval))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "250kts, 250",
    "N0250, 250",
    "463 km/h, 250",
    "K0463, 250",
    "463 км/ч, 250",
    "18.52 m/s, 36"
  })
  void convertsSpeedsToKnots(String text, double knots) {
    assertThat(TypedSpeed.parseKnots(text)).isCloseTo(knots, within(1e-9));
  }

  @Test
  void pathPointTimesAreProportionalToDistanceFlown() {
    List<PathPoint> points =
        EQUATOR_ROUTE
            .toFlightPath(INPUT_READER.interval("17:00", "17:30"), INPUT_READER.height("FL200"))
            .points();
    assertThat(points).extracting(PathPoint::height).containsOnly(20_000L);
    assertThat(points.get(1).timeUs()).isCloseTo(epochUs("17:10:00"), within(10L));
    assertThat(points.get(2).timeUs()).isEqualTo(epochUs("17:30:00"));
  }

  @Test
  void altitudeAboveSeaLevelIsWidenedToBandByDatumMargin() {
    assertThat(TypedRoute.parseUncertainLevel("FL200", INPUT_READER)).isEmpty();
    assertThat(TypedRoute.parseUncertainLevel("5000 ft AMSL", INPUT_READER))
        .contains(new HeightBand(Datum.STANDARD_PRESSURE, 2_600, 7_400));
    for (String level : List.of("GND", "UNL", "500 ft AGL")) {
      assertThatThrownBy(() -> TypedRoute.parseUncertainLevel(level, INPUT_READER))
          .hasMessageContaining("one level");
    }
  }
}
