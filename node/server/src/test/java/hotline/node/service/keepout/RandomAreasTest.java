package hotline.node.service.keepout;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.Typed;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.KeepOutArea;
import hotline.line.message.KeepOutText;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.Suite;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * Compares the affected flights of random areas with a computation that shares no geometry with the
 * product. It uses two hours of Swiss traffic, or the recording in {@code hotline.recording}.
 *
 * <p>A flight is missed if its recorded aircraft comes within the minima during the period. It is
 * listed wrongly if none of its declared segments that overlap the period does so. The declared
 * volume of a turn includes the inside of that turn, as it does for every conflict check.
 */
@GateTest
class RandomAreasTest {
  private static final AgreedMinima MINIMA = TermsDefaults.SEPARATION.minimaWith(List.of());
  private static final double HORIZONTAL_M = TermsDefaults.SEPARATION.horizontalMm() / 1e3;
  private static final long MINUTE_US = 60_000_000;

  /** Covers the plane approximation below, and the corners that enclose a corridor. */
  private static final double TOLERANCE_M = 400;

  private record Flight(RecordedTrack track, List<ExactVolume> volumes) {}

  @Test
  void noFlightIsMissedOrListedBeyondTheMinima() throws IOException {
    List<Flight> flights = loadFlights();
    Random random = new Random(Long.getLong("seed", 1));
    int areas = Integer.getInteger("hotline.areas", Suite.sizeForCurrentSuite(100, 100, 1_000));
    List<String> faults = new ArrayList<>();
    int listed = 0;
    int required = 0;
    for (int i = 0; i < areas; i++) {
      long nearUs = flights.get(random.nextInt(flights.size())).track().startUs();
      KeepOutArea area = randomArea(random, nearUs);
      String text = KeepOutText.format(area, Optional.empty());
      KeepOutArea received = KeepOutText.parse(text).orElseThrow().area();
      var volumes = new KeepOutRegister().volumesOf(received, received.times());
      var blocks = new KeepOutObstacle("", "south", false, volumes).blocksUnder(MINIMA);
      for (Flight flight : flights) {
        boolean isListed = !FlightCrossings.find(flight.volumes(), blocks, MINIMA).isEmpty();
        boolean isRequired = fliesWithinMinima(flight.track(), area);
        listed += isListed ? 1 : 0;
        required += isRequired ? 1 : 0;
        if (isListed ? !isRequired && !isDeclaredWithinMinima(flight, received) : isRequired) {
          faults.add((isListed ? "listed " : "missed ") + flight.track().callsign() + ": " + text);
        }
      }
    }
    System.out.printf(
        "%d areas, %d flights: %d listed, %d within the minima as flown, %d faults%n",
        areas, flights.size(), listed, required, faults.size());
    assertThat(faults).isEmpty();
    assertThat(required).isGreaterThan(areas);
  }

  @Test
  void extremeAreasCoverTheirPointsAndCanBeChecked() throws IOException {
    List<ExactVolume> flight = loadFlights().getFirst().volumes();
    Random random = new Random(Long.getLong("seed", 1));
    var always = new TimeInterval(0, TimeInterval.MAX_US);
    var heights = new HeightBand(Datum.W84, Datum.W84.least(), Datum.W84.most());
    for (int valid = 0; valid < 150; ) {
      Position centre = Position.ofDegrees(45 * random.nextInt(-2, 3), 90 * random.nextInt(4));
      long reachMm = (long) Math.pow(10, random.nextDouble(0, 9.7));
      int count = 1 + random.nextInt(KeepOutArea.POINTS_MAX);
      List<Position> points =
          IntStream.range(0, count)
              .mapToObj(i -> centre.toward(i * 360_000L / count, random.nextLong(reachMm + 1)))
              .toList();
      long radiusMm = List.of(0L, 0L, 1_000L, 100_000_000L, 5_000_000_000L).get(random.nextInt(5));
      KeepOutArea area =
          Typed.of(() -> new KeepOutArea(points, radiusMm, heights, always))
              .asOptional()
              .orElse(null);
      if (area != null) {
        valid++;
        var volumes = new KeepOutRegister().volumesOf(area, always);
        var blocks = new KeepOutObstacle("", "south", false, volumes).blocksUnder(MINIMA);
        assertThat(points)
            .as("%s", area)
            .allMatch(point ->
                volumes.stream().anyMatch(each -> each.footprint().distanceMm(point) < 1_000));
        assertThat(FlightCrossings.find(flight, blocks, MINIMA))
            .hasSizeLessThanOrEqualTo(flight.size());
      }
    }
  }

  private static List<Flight> loadFlights() throws IOException {
    String given = System.getProperty("hotline.recording");
    Path file =
        given != null
            ? Path.of(given)
            : ProjectRoot.resolve(
                "evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
    List<Flight> flights = new ArrayList<>();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      String csv = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
      for (RecordedTrack track : RecordedTraffic.read(csv).tracks()) {
        var result =
            FlightPathConverter.toFlightPath(track)
                .map(path ->
                    FlightPathConverter.toVolumes(
                        path,
                        TermsDefaults.SEPARATION,
                        TermsDefaults.PLANNING,
                        TermsDefaults.LIMITS));
        if (result.orElse(null) instanceof FlightPathConverter.Result.Volumes(var volumes)) {
          flights.add(new Flight(track, volumes));
        }
      }
    }
    return flights;
  }

  /** Returns a circle, a corridor, or a polygon that may be concave. */
  private static KeepOutArea randomArea(Random random, long nearUs) {
    Position centre = Position.ofDegrees(random.nextDouble(45.9, 47.7), random.nextDouble(6, 10.4));
    int shape = random.nextInt(3);
    int count = shape == 0 ? 1 : random.nextInt(shape + 1, KeepOutArea.POINTS_MAX + 1);
    List<Position> points =
        IntStream.range(0, count)
            .mapToObj(
                i -> centre.toward(i * 360_000L / count, random.nextLong(5_000_000, 40_000_000)))
            .toList();
    long radiusMm = shape == 2 ? 0 : random.nextLong(500_000, shape == 0 ? 50_000_000 : 10_000_000);
    long floor = random.nextBoolean() ? -6_000 : 100L * random.nextInt(250, 420);
    long startUs = nearUs + random.nextLong(-30 * MINUTE_US, 10 * MINUTE_US);
    return new KeepOutArea(
        points,
        radiusMm,
        new HeightBand(
            Datum.STANDARD_PRESSURE,
            floor,
            Math.max(floor, 28_000) + 100L * random.nextInt(1, 150)),
        new TimeInterval(startUs, startUs + random.nextLong(MINUTE_US, 90 * MINUTE_US)));
  }

  private static boolean fliesWithinMinima(RecordedTrack track, KeepOutArea area) {
    long endUs = Math.min(track.endUs() + 1, area.times().endUs());
    for (long us = Math.max(track.startUs(), area.times().startUs()); us < endUs; us += 2_000_000) {
      var at = track.at(us).orElseThrow();
      if (verticalGapFt(at.heightFt(), at.heightFt(), area) < TermsDefaults.SEPARATION.verticalFt()
          && distanceM(at.latNanodegrees(), at.lngNanodegrees(), area)
              < HORIZONTAL_M - TOLERANCE_M) {
        return true;
      }
    }
    return false;
  }

  private static boolean isDeclaredWithinMinima(Flight flight, KeepOutArea area) {
    for (ExactVolume segment : flight.volumes()) {
      TimeInterval times = segment.volume().times();
      List<PathPoint> path = Objects.requireNonNull(segment.path()).points();
      var heights = path.stream().mapToLong(PathPoint::height).summaryStatistics();
      long minimumFt =
          Math.max(heights.getMax(), area.heights().ceiling()) > 41_000
              ? 2_000
              : TermsDefaults.SEPARATION.verticalFt();
      if (times.startUs() < area.times().endUs()
          && area.times().startUs() <= times.endUs()
          && verticalGapFt(heights.getMin(), heights.getMax(), area) < minimumFt
          && IntStream.range(1, path.size())
              .anyMatch(gap -> closestDistanceM(path, gap, area) < HORIZONTAL_M + TOLERANCE_M)) {
        return true;
      }
    }
    return false;
  }

  private static long verticalGapFt(long lowFt, long highFt, KeepOutArea area) {
    return Math.max(lowFt - area.heights().ceiling(), area.heights().floor() - highFt);
  }

  /** Returns the distance to the straight lines between the points that are {@code gap} apart. */
  private static double closestDistanceM(List<PathPoint> path, int gap, KeepOutArea area) {
    double closestM = Double.POSITIVE_INFINITY;
    for (int i = gap; i < path.size(); i++) {
      Position from = path.get(i - gap).position();
      Position to = path.get(i).position();
      long steps = 1 + (path.get(i).timeUs() - path.get(i - gap).timeUs()) / 500_000;
      for (long step = 0; step <= steps; step++) {
        long lat =
            from.latNanodegrees() + (to.latNanodegrees() - from.latNanodegrees()) * step / steps;
        long lng =
            from.lngNanodegrees() + (to.lngNanodegrees() - from.lngNanodegrees()) * step / steps;
        closestM = Math.min(closestM, distanceM(lat, lng, area));
      }
    }
    return closestM;
  }

  /** Returns the distance to the area in a plane around the position, with the scales of 47° N. */
  private static double distanceM(long lat, long lng, KeepOutArea area) {
    int count = area.points().size();
    double[] x = new double[count];
    double[] y = new double[count];
    for (int i = 0; i < count; i++) {
      Position point = area.points().get(i);
      double middle = Math.toRadians((point.latNanodegrees() + lat) / 2e9);
      x[i] = Math.toRadians((point.lngNanodegrees() - lng) / 1e9) * 6_389_590 * Math.cos(middle);
      y[i] = Math.toRadians((point.latNanodegrees() - lat) / 1e9) * 6_369_620;
    }
    double closestM = Math.hypot(x[0], y[0]);
    boolean inside = false;
    for (int i = 0; i < (area.isPolygon() ? count : count - 1); i++) {
      double dx = x[(i + 1) % count] - x[i];
      double dy = y[(i + 1) % count] - y[i];
      double along = Math.clamp(-(x[i] * dx + y[i] * dy) / (dx * dx + dy * dy), 0, 1);
      closestM = Math.min(closestM, Math.hypot(x[i] + along * dx, y[i] + along * dy));
      inside ^= (y[i] > 0) != (y[i] + dy > 0) && x[i] - y[i] * dx / dy > 0;
    }
    return area.isPolygon() && inside ? 0 : closestM - area.radiusMm() / 1e3;
  }
}
