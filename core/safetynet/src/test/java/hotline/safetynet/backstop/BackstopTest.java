package hotline.safetynet.backstop;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the backstop with straight flights that pass one point at 60 s. */
class BackstopTest {
  private static final int MEETING_S = 60;
  private static final Backstop.Source ADSB = new Backstop.Source("adsb", false);
  private static final Backstop.Source RADAR = new Backstop.Source("radar", false);

  private double meetingLng = 8;
  private OptionalInt airfieldFt = OptionalInt.empty();
  private final Backstop backstop = new Backstop((_, _) -> airfieldFt);

  private Place placeAt(int second, double degrees, double knots, double eastNm) {
    double nm = knots * (second - MEETING_S) / 3_600;
    double lat = 60.5 + nm * Math.cos(Math.toRadians(degrees)) / 60;
    double east = eastNm + nm * Math.sin(Math.toRadians(degrees));
    double lng = Math.IEEEremainder(meetingLng + east / 60 / Math.cos(Math.toRadians(lat)), 360);
    return new Place(Math.round(lat * 1e9), Math.round(lng * 1e9));
  }

  private TargetReport.Builder flying(int second, double degrees, double knots, double eastNm) {
    return new TargetReport.Builder(second * 1_000_000L)
        .place(placeAt(second, degrees, knots, eastNm))
        .motion(knots, degrees);
  }

  private TargetReport ours(int second) {
    return flying(second, 0, 150, 0)
        .aircraft(1)
        .callsign("HAWK1")
        .squawk(04321)
        .pressureFt(2_000)
        .build();
  }

  private void hear(Backstop.Source source, TargetReport.Builder report) {
    backstop.hear(source, List.of(report.build()));
  }

  /**
   * Plays our aircraft and the given traffic, and returns the seconds at which they will collide.
   */
  private List<Integer> play(IntConsumer traffic) {
    List<Integer> found = new ArrayList<>();
    for (int second = 0; second < MEETING_S; second++) {
      backstop.hear(ADSB, List.of(ours(second)));
      traffic.accept(second);
      if (!backstop.check(second * 1_000_000L, Map.of("HAWK1", "HAWK1")).isEmpty()) {
        found.add(second);
      }
    }
    return found;
  }

  @ParameterizedTest
  @CsvSource({"8, 0, 2000, true", "180, 0, 2200, true", "8, 0.5, 2000, false", "8, 0, 2500, false"})
  void findsOnlyACollision(double lng, double abeamNm, int feet, boolean collides) {
    meetingLng = lng;
    double degrees = abeamNm == 0 ? 250 : 180;
    var found =
        play(s -> hear(ADSB, flying(s, degrees, 200, abeamNm).aircraft(2).pressureFt(feet)));
    assertThat(found.contains(MEETING_S - 33)).isEqualTo(collides);
    assertThat(found.isEmpty()).isEqualTo(!collides);
  }

  @ParameterizedTest
  @CsvSource({", , true", "1900, , false", "1900, 2000, false", "500, 2000, true"})
  void believesAGroundFlagOnlyOnAnAirfieldsSurface(
      @Nullable Integer elevationFt, @Nullable Integer feet, boolean collides) {
    airfieldFt = elevationFt == null ? OptionalInt.empty() : OptionalInt.of(elevationFt);
    var found =
        play(s -> hear(ADSB, flying(s, 90, 5, 0).aircraft(2).pressureFt(feet).onGround(true)));
    assertThat(found.isEmpty()).isEqualTo(!collides);
  }

  @Test
  void derivesAVelocityThatIsNotReported() {
    var found =
        play(s ->
            hear(
                RADAR,
                new TargetReport.Builder(s * 1_000_000L)
                    .place(placeAt(s, 270, 300, 0))
                    .trackNumber(7)));
    assertThat(found).contains(MEETING_S - 30);
  }

  @Test
  void radarsCopyOfOurAircraftIsNoTrafficWhateverItsVelocity() {
    assertThat(play(s -> hear(RADAR, flying(s, 0, 150, 0.3).motion(150, 340).trackNumber(7))))
        .isEmpty();
  }

  @Test
  void secondAircraftWithTheSameAddressInOneFeedHidesNothing() {
    var found =
        play(s -> {
          hear(ADSB, flying(s, 180, 200, 0).aircraft(2).pressureFt(2_000));
          hear(ADSB, flying(s, 90, 400, 60).aircraft(2).pressureFt(30_000));
        });
    assertThat(found).contains(MEETING_S - 30);
  }

  @GateTest
  @Test
  void floodInOneSourceIsReportedAndHidesNothingInAnother() {
    var found =
        play(s -> {
          if (s == 20 || s == 21) {
            backstop.hear(
                RADAR,
                IntStream.range(0, 60_000)
                    .mapToObj(i -> flying(s, 0, 150, 0.5).trackNumber(i).pressureFt(2_000).build())
                    .toList());
          }
          hear(new Backstop.Source("south", true), flying(s, 180, 200, 0).aircraft(2));
        });
    assertThat(found).contains(MEETING_S - 30);
    assertThat(backstop.isOverloaded(MEETING_S * 1_000_000L)).isTrue();
    assertThat(backstop.check(300_000_000, Map.of("HAWK1", "HAWK1"))).isEmpty();
    assertThat(backstop.isOverloaded(300_000_000)).isFalse();
  }
}
