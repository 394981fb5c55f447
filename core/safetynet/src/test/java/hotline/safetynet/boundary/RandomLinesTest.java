package hotline.safetynet.boundary;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.line.terms.AgreedLine;
import hotline.safetynet.flight.MatchedFlights;
import hotline.safetynet.picture.TrafficPicture;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.Suite;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.Formations;
import hotline.traffic.watch.Scene;
import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * Compares the crossings of random lines with a computation in a plane, which shares no code with
 * the product. It uses two hours of Swiss traffic, or the recording in {@code hotline.recording}.
 *
 * <p>A path is divided wherever two successive reports are over 0.55 NM from the line. Each part
 * must have an odd number of crossings exactly if it meets the line an odd number of times, and
 * never more crossings than that.
 */
@GateTest
class RandomLinesTest {
  private record Seen(long timeUs, Point2D point) {}

  /** Projects onto a plane in which great circles are straight, in nautical miles. */
  private static Point2D project(long latNanodegrees, long lngNanodegrees) {
    double lat = Math.toRadians(latNanodegrees / 1e9);
    double east = Math.toRadians(lngNanodegrees / 1e9 - 8);
    double centre = Math.toRadians(47);
    double scale =
        3_440
            / (Math.sin(centre) * Math.sin(lat)
                + Math.cos(centre) * Math.cos(lat) * Math.cos(east));
    return new Point2D.Double(
        scale * Math.cos(lat) * Math.sin(east),
        scale
            * (Math.cos(centre) * Math.sin(lat)
                - Math.sin(centre) * Math.cos(lat) * Math.cos(east)));
  }

  private static Map<Long, List<TargetReport>> readReports() throws IOException {
    Path file =
        ProjectRoot.resolve(
            System.getProperty(
                "hotline.recording",
                "evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz"));
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      List<List<String>> rows =
          new String(in.readAllBytes(), StandardCharsets.US_ASCII)
              .lines()
              .map(each -> List.of(each.split(",", -1)))
              .toList();
      Map<Long, List<TargetReport>> byTime = new TreeMap<>();
      for (List<String> row : rows.subList(1, rows.size())) {
        Function<String, String> cell = name -> row.get(rows.getFirst().indexOf(name));
        long timeUs = Math.round(Double.parseDouble(cell.apply("time_s")) * 1e6);
        var place =
            new Place(
                Math.round(Double.parseDouble(cell.apply("lat_deg")) * 1e9),
                Math.round(Double.parseDouble(cell.apply("lon_deg")) * 1e9));
        byTime
            .computeIfAbsent(timeUs, _ -> new ArrayList<>())
            .add(
                new TargetReport.Builder(timeUs)
                    .aircraft(cell.apply("icao24"))
                    .place(place)
                    .build());
      }
      return byTime;
    }
  }

  @Test
  void noCrossingIsMissedOrCountedTwice() throws IOException {
    Tracks tracks = new Tracks();
    List<TrafficPicture> pictures = new ArrayList<>();
    Map<String, List<Seen>> paths = new HashMap<>();
    readReports()
        .forEach((timeUs, reports) -> {
          reports.forEach(each -> tracks.hear("swiss", each));
          // Tracks that have long been lost are left out, because they would only slow the test.
          List<Track> all =
              tracks.at(timeUs).stream()
                  .filter(each -> timeUs - each.lastUs() < 11 * Tracks.LOST_US)
                  .toList();
          pictures.add(
              new TrafficPicture(
                  timeUs,
                  0,
                  all,
                  Scene.EMPTY,
                  List.of(),
                  Formations.NONE,
                  MatchedFlights.NONE,
                  FeedOutages.NONE,
                  TrafficPicture.EMPTY.totals()));
          all.stream()
              .filter(each -> each.placeUs() == timeUs)
              .forEach(each ->
                  paths
                      .computeIfAbsent(each.id(), _ -> new ArrayList<>())
                      .add(
                          new Seen(
                              timeUs,
                              project(
                                  Objects.requireNonNull(each.place()).latNanodegrees(),
                                  each.place().lngNanodegrees()))));
        });
    int lines = Integer.getInteger("hotline.lines", Suite.isLong() ? 1_000 : 50);
    long total = 0;
    for (int seed = 0; seed < lines; seed++) {
      var random = new SplittableRandom(seed);
      List<Position> points =
          Stream.generate(() ->
                  Position.ofDegrees(random.nextDouble(45.8, 47.8), random.nextDouble(6, 10.5)))
              .limit(random.nextInt(2, 6))
              .toList();
      var log = new CrossingLog(_ -> {});
      var check =
          new BoundaryCheck(
              new AgreedLine(
                  "line",
                  "Line",
                  AgreedLine.Sort.LINE,
                  points,
                  0,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  0),
              "north",
              log);
      pictures.forEach(each -> check.update(each, Map.of(), Set.of(), 0));
      List<Point2D> corners =
          points.stream()
              .map(each -> project(each.latNanodegrees(), each.lngNanodegrees()))
              .toList();
      List<Line2D> legs =
          IntStream.range(1, corners.size())
              .<Line2D>mapToObj(i -> new Line2D.Double(corners.get(i - 1), corners.get(i)))
              .toList();
      Map<String, List<SeenCrossing>> found =
          log.list(0).stream().collect(Collectors.groupingBy(SeenCrossing::track));
      for (var each : paths.entrySet()) {
        compare(
            "seed " + seed + ", " + each.getKey(),
            each.getValue(),
            legs,
            found.getOrDefault(each.getKey(), List.of()));
      }
      total += log.list(0).size();
    }
    System.out.printf("%d lines, %d crossings%n", lines, total);
    assertThat(total).isGreaterThan(10L * lines);
  }

  private static void compare(
      String name, List<Seen> path, List<Line2D> legs, List<SeenCrossing> found) {
    long fromUs = 0;
    long cuts = 0;
    boolean isWhole = isClear(path.getFirst(), legs, 0.02);
    for (int i = 1; i <= path.size(); i++) {
      Seen before = path.get(i - 1);
      boolean isEnd = i == path.size() || path.get(i).timeUs() - before.timeUs() > Tracks.LOST_US;
      Seen now = i == path.size() ? before : path.get(i);
      var step = new Line2D.Double(before.point(), now.point());
      long added = legs.stream().filter(step::intersectsLine).count();
      cuts += added;
      isWhole &= !isEnd;
      if (i == path.size()
          || (added == 0 && !isEnd && isClear(before, legs, 0.55) && isClear(now, legs, 0.55))) {
        long startUs = fromUs;
        long counted =
            found.stream()
                .filter(each -> each.atUs() > startUs && each.atUs() <= now.timeUs())
                .count();
        // A path that begins within the error of the projection may have one more.
        long allowed = cuts + (fromUs == 0 && !isClear(path.getFirst(), legs, 0.02) ? 1 : 0);
        if (counted > allowed || (isWhole && (cuts - counted) % 2 != 0)) {
          assertThat(counted).as("%s at %d", name, now.timeUs()).isEqualTo(cuts);
        }
        fromUs = now.timeUs();
        cuts = 0;
        isWhole = true;
      }
    }
  }

  private static boolean isClear(Seen seen, List<Line2D> legs, double nm) {
    return legs.stream().allMatch(each -> each.ptSegDist(seen.point()) > nm);
  }
}
