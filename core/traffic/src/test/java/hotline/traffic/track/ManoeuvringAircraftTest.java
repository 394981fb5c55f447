package hotline.traffic.track;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.traffic.report.Place;
import hotline.traffic.report.Quality;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Flies random manoeuvres before ADS-B and a radar without addresses, whose filter lags in a turn.
 * The radar finds each aircraft late, and may drop it and give it a new number.
 */
@GateTest
class ManoeuvringAircraftTest {
  private static final int END_S = 300;
  private static final int FLIGHTS = 40;

  /** A place in metres and feet, and its rates per second. */
  private record Point(double x, double y, double feet, double east, double north, double climb) {}

  /** One aircraft, whose path ends at the origin, and the radar's track of it. */
  private static final class Flown {
    private final int index;
    private final Random random;
    private final List<Point> path = new ArrayList<>();
    private final int foundS;
    private final int droppedS;
    private @Nullable Point filtered;

    Flown(int index, boolean isFighter, Random random) {
      this.index = index;
      this.random = random;
      foundS = random.nextInt(20, 100);
      droppedS = random.nextInt(140, 200);
      double mps = 0.5144 * (isFighter ? random.nextInt(300, 500) : random.nextInt(90, 350));
      double radians = random.nextDouble(2 * Math.PI);
      double turn = 0;
      Point at = new Point(0, 0, 0, 0, 0, 0);
      for (int second = 0; second <= END_S; second++) {
        double climb = at.climb();
        if (random.nextInt(25) == 0) {
          turn =
              random.nextBoolean() ? 0 : random.nextDouble(-1, 1) * (isFighter ? 45 / mps : 0.052);
          climb = random.nextBoolean() ? 0 : random.nextDouble(-1, 1) * (isFighter ? 100 : 35);
        }
        double x = at.x() + mps * Math.sin(radians + turn / 2);
        double y = at.y() + mps * Math.cos(radians + turn / 2);
        radians += turn;
        at =
            new Point(
                x, y, at.feet() + climb, mps * Math.sin(radians), mps * Math.cos(radians), climb);
        path.add(at);
      }
    }

    void broadcast(TestSky sky, int second) {
      sky.hear(
          "adsb",
          report(second, path.get(second), 25)
              .aircraft("a0000" + index)
              .callsign("AC" + index)
              .quality(Quality.ofAdsB(8, 9)));
    }

    /** Reports the output of an alpha-beta filter (0.7, 0.4). A negative gap keeps the number. */
    void scan(TestSky sky, int second, int periodS, int gapS) {
      boolean isRenumbered = gapS >= 0 && second >= droppedS;
      filtered = isRenumbered && second == droppedS ? null : filtered;
      if (second < foundS || second % periodS != 0 || (isRenumbered && second < droppedS + gapS)) {
        return;
      }
      Point truth = path.get(second);
      double x = truth.x() + 100 + 40 * random.nextGaussian();
      double y = truth.y() + 40 * random.nextGaussian();
      Point last = filtered;
      if (last == null) {
        Point before = path.get(second - periodS);
        filtered =
            new Point(
                x,
                y,
                truth.feet(),
                (truth.x() - before.x()) / periodS,
                (truth.y() - before.y()) / periodS,
                truth.climb());
      } else {
        double missX = x - last.x() - last.east() * periodS;
        double missY = y - last.y() - last.north() * periodS;
        filtered =
            new Point(
                x - 0.3 * missX,
                y - 0.3 * missY,
                truth.feet(),
                last.east() + 0.4 * missX / periodS,
                last.north() + 0.4 * missY / periodS,
                truth.climb());
      }
      sky.hear(
          "radar",
          report(second, filtered, 100)
              .trackNumber(index + (isRenumbered ? 20 : 10))
              .quality(Quality.of(Sensor.INDEPENDENT)));
    }

    private TargetReport.Builder report(int second, Point at, int stepFt) {
      Point end = path.getLast();
      double degrees = Math.toDegrees(Math.atan2(at.east(), at.north()));
      return new TargetReport.Builder(TestSky.timeUs(second))
          .squawk(04310 + index)
          .place(
              new Place(
                  Math.round((1 + (at.y() - end.y()) / 110_574) * 1e9),
                  Math.round((9 + (at.x() - end.x()) / 111_300) * 1e9)))
          .pressureFt(stepFt * (int) Math.round((22_000 + at.feet() - end.feet()) / stepFt))
          .motion(Math.hypot(at.east(), at.north()) / 0.5144, (degrees + 360) % 360)
          .climbFpm((int) (60 * at.climb()));
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 4", "false, 10", "true, 4", "true, 10"})
  void loneAircraftNeverAlertsAgainstItself(boolean isFighter, int periodS) {
    assertThat(
            IntStream.range(0, 3 * FLIGHTS)
                .filter(seed -> !fly(seed, 1, isFighter, periodS).alertedSeconds.isEmpty()))
        .as("seeds with an alert")
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, 4", "false, 10", "true, 4", "true, 10"})
  void collisionHasAnAlertTenSecondsAhead(boolean isFighter, int periodS) {
    assertThat(
            IntStream.range(0, 3 * FLIGHTS)
                .filter(seed -> fly(seed, 2, isFighter, periodS).activeAlerts().isEmpty()))
        .as("seeds without an alert")
        .isEmpty();
  }

  /** Flies until 10 s before the origin. A second aircraft ends its broadcast after two minutes. */
  private static TestSky fly(int seed, int count, boolean isFighter, int periodS) {
    Random random = new Random(7_919L * seed);
    List<Flown> all =
        IntStream.range(0, count).mapToObj(i -> new Flown(i, isFighter, random)).toList();
    int gapS = List.of(-1, 0, 25).get(seed % 3);
    TestSky sky = new TestSky();
    sky.runUntil(
        END_S - 10,
        second -> {
          for (Flown each : all) {
            if (each.index == 0 || second < 120) {
              each.broadcast(sky, second);
            }
            each.scan(sky, second, periodS, gapS);
          }
        });
    return sky;
  }
}
