package hotline.flight;

import static hotline.flight.TerrainCheckTest.EARTH;
import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.flight.Itinerary.Progress;
import hotline.flight.SortieBuilder.Level;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.TermsDefaults;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a flight with the default tolerances is followed. It flies 5 NM in a minute. */
class DefaultTolerancesTest {
  private static final long SECOND_US = 1_000_000;
  private static final long MINUTE_US = 60 * SECOND_US;
  private static final long START_US = 30_000_000 * MINUTE_US;
  private static final long NM_MM = 1_852_000;
  private static final Position BASE = Position.ofDegrees(20, 38);
  private static final Level LEVEL = Level.of("FL150");

  private static SortieBuilder from(Position origin, Tolerances tolerances) {
    return new SortieBuilder(
        new BandReader(new InputReader(START_US, List.of(), 1_500), EARTH, 100),
        new SortieBuilder.Clauses(SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS),
        new SortieBuilder.Options(2_000, tolerances, false),
        origin,
        START_US);
  }

  private static Position north(long nm) {
    return BASE.toward(0, nm * NM_MM);
  }

  private static SortieBuilder northTo(long nm) {
    return from(BASE, Tolerances.DEFAULT).flyTo(1, north(nm), LEVEL, 300);
  }

  private static List<PathPoint> pointsOf(List<ExactVolume> volumes) {
    return volumes.stream()
        .flatMap(each -> Stream.ofNullable(each.path()))
        .flatMap(each -> each.points().stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "20, 38, 0, 30, 300",
    "20, 38, 270, 120, 480",
    "0, 38, 90, 0, 90",
    "-65, 179.9, 100, -60, 550",
    "78, 15, 200, 180, 250"
  })
  void centreLineIsThePathOfAPreciseFlight(double lat, double lng, long track, long turn, int kt) {
    Position origin = Position.ofDegrees(lat, lng);
    Position corner = origin.toward(1_000 * track, 60 * NM_MM);
    Position end = corner.toward(1_000 * (track + turn), 45 * NM_MM);
    List<List<ExactVolume>> both =
        Stream.of(Tolerances.DEFAULT, Tolerances.NONE)
            .map(it -> from(origin, it).flyTo(1, corner, LEVEL, kt).flyTo(2, end, LEVEL, kt))
            .map(it -> it.build("").volumes())
            .toList();
    var lines = new CentreLines(both.getFirst());

    assertThat(pointsOf(both.getFirst())).isEmpty();
    assertThat(lines.areOnlyLegs()).isTrue();
    assertThat(pointsOf(lines.withPaths()))
        .zipSatisfy(
            pointsOf(both.getLast()),
            (found, flown) -> {
              assertThat(found.position().distanceMm(flown.position())).isLessThan(20_000);
              assertThat(found.timeUs()).isCloseTo(flown.timeUs(), within(2 * SECOND_US));
              assertThat(found.height()).isEqualTo(flown.height());
            });
  }

  @Test
  void twoDisclosedPiecesShowTheLineButOneDoesNot() {
    List<ExactVolume> volumes = northTo(100).build("").volumes();

    assertThat(pointsOf(new CentreLines(volumes.subList(4, 6)).withPaths())).hasSize(4);
    assertThat(pointsOf(new CentreLines(volumes.subList(4, 5)).withPaths())).isEmpty();
  }

  @Test
  void bandsAndStaysHaveNoLine() {
    Sortie band =
        from(BASE, Tolerances.DEFAULT)
            .flyTo(1, north(50), new Level("FL150", "FL160"), 300)
            .build("");
    Sortie withStay =
        northTo(50).stay(1, MINUTE_US, 8 * NM_MM, LEVEL).flyTo(2, north(100), LEVEL, 300).build("");

    assertThat(pointsOf(new CentreLines(band.volumes()).withPaths())).isEmpty();
    assertThat(new CentreLines(withStay.volumes()).areOnlyLegs()).isFalse();
  }

  /** The first landing is due after 60 minutes. After 40, the margin is 8 minutes. */
  @ParameterizedTest
  @CsvSource({
    "landing, 10, 5, false",
    "landing, 40, 7, true",
    "landing, 40, -7, true",
    "landing, 40, 9, false",
    "landing, 50, 7, true",
    "stop, 40, 7, true",
    "stop, 50, 7, false",
    "follower, 40, 7, true",
    "follower, 50, 7, false"
  })
  void delayIsLeftToTheGrownMarginUntilTheNextTakeOffIsNear(
      String end, long flownMin, long lateMin, boolean isLeft) {
    SortieBuilder sortie =
        northTo(300).ground(1, end.equals("stop") ? 30 * MINUTE_US : 0, "0 ft AMSL");
    if (end.equals("stop")) {
      sortie.flyTo(2, BASE, LEVEL, 300);
    }
    long nowUs = START_US + (flownMin + lateMin) * MINUTE_US;

    assertThat(
            FlightDelay.isWithinGrownMargin(
                FlownRoute.of(sortie.build("")),
                Progress.lateBy(lateMin * MINUTE_US),
                nowUs,
                nowUs,
                () -> end.equals("follower")))
        .isEqualTo(isLeft);
  }

  @ParameterizedTest
  @CsvSource({"-20, true", "-10, false", "55, false", "65, true"})
  void readyAmendsOnlyIfLessThanHalfOfTheMarginRemains(long lateS, boolean amends) {
    var flight = FlightAirspace.exact(FlownRoute.of(northTo(50).build("")));

    assertThat(
            Departure.of(flight, START_US + lateS * SECOND_US)
                .now(SEPARATION)
                .orElseThrow()
                .amends())
        .isEqualTo(amends);
  }

  @Test
  void lapIsKnownForAnAircraftThatIsFirstSeenWithinItsMargin() {
    Sortie patrol =
        northTo(30).flyTo(2, BASE, LEVEL, 300).flyTo(3, north(30), LEVEL, 300).build("");
    var fix = new Itinerary.Fix(north(15).toward(90_000, 4 * NM_MM), 0, START_US + 280 * SECOND_US);

    assertThat(
            Itinerary.of(FlownRoute.of(patrol))
                .measure(fix, null, SEPARATION)
                .orElseThrow()
                .delayUs())
        .isCloseTo(100 * SECOND_US, within(SECOND_US));
  }

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void aircraftIsSettingOutOnEveryLegThatBeginsNearItsOrigin(int leg, boolean isSettingOut) {
    Sortie route =
        northTo(3)
            .flyTo(2, north(6), LEVEL, 300)
            .flyTo(3, north(40), LEVEL, 300)
            .flyTo(4, BASE, LEVEL, 300)
            .build("");

    assertThat(Itinerary.of(FlownRoute.of(route)).isSettingOut(new Progress(0, leg, 0), 10 * NM_MM))
        .isEqualTo(isSettingOut);
  }
}
