package hotline.positions;

import static hotline.positions.ReportedTracksTest.flight;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.disclosure.PositionBatch;
import hotline.line.terms.PositionSharing;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import hotline.traffic.TrackPoint;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * Superimposes two recorded hours as two parties. North sees only its own aircraft, and South sends
 * it positions every 4 s within 15 NM and 3,000 ft. The reference is a watch that sees everything.
 */
@LongTest
class SwissSharingTest {
  private static final long SECOND_US = 1_000_000;
  private static final long HOUR_US = 3_600 * SECOND_US;
  private static final long START_US = 1_533_114_000 * SECOND_US;
  private static final long STEP_US = 2 * SECOND_US;
  private static final long INTERVAL_US = 4 * SECOND_US;
  private static final long EXTENT_US = 300 * SECOND_US;
  private static final int SCOPE_M = 27_780;
  private static final int SCOPE_FT = 3_000;
  private static final long OFFSET_MM = 370_400;
  private static final Minima MINIMA = new Minima(9_260_000, 900);
  private static final PositionSharing AGREEMENT =
      new PositionSharing(
          "south",
          "north",
          List.of("transit"),
          INTERVAL_US,
          Optional.of(new PositionSharing.Near(SCOPE_M * 1_000L, SCOPE_FT)),
          false);

  private final Map<EntityId, List<Extent>> northExtents = new HashMap<>();
  private int sentCount;
  private int airborneCount;
  private long lossCount;
  private long foreseenByReference;
  private long foreseenBySharing;

  /** One hour has too few losses to resolve two points, so South's hour is also shifted. */
  @Test
  void sharedPositionsForeseeAlmostAsManyLossesAsAFullPicture() throws IOException {
    RecordedTraffic traffic = readRecording();
    List<RecordedTrack> north = traffic.during(START_US, START_US + HOUR_US);
    IntStream.range(0, north.size())
        .forEach(i -> northExtents.put(flight(i), extentsOf(north.get(i))));
    for (int minutes : new int[] {0, -5, 5}) {
      long shiftUs = minutes * 60L * SECOND_US - 2 * HOUR_US;
      flyOneHour(
          north,
          traffic.during(START_US + 2 * HOUR_US, START_US + 3 * HOUR_US).stream()
              .map(each -> each.moved(shiftUs, 0))
              .toList());
    }
    System.out.printf(
        Locale.ROOT,
        "Of %d losses, %d are foreseen with everything and %d with sharing. Sent: %d of %d.%n",
        lossCount,
        foreseenByReference,
        foreseenBySharing,
        sentCount,
        airborneCount);
    assertThat(foreseenByReference).isGreaterThan(lossCount / 2);
    assertThat(100.0 * (foreseenByReference - foreseenBySharing) / lossCount)
        .isLessThanOrEqualTo(2);
    assertThat(sentCount).isLessThan(airborneCount);
  }

  private void flyOneHour(List<RecordedTrack> north, List<RecordedTrack> south) {
    ReportedTracks received = new ReportedTracks("south");
    LiveWatch everything = new LiveWatch(MINIMA, 120);
    ReportWatch sharing = new ReportWatch(new LiveWatch(MINIMA, 120));
    ReportWatch withTwins = new ReportWatch(new LiveWatch(MINIMA, 120));
    Map<Long, Set<String>> referenceAlerts = new HashMap<>();
    Map<Long, Set<String>> sharedAlerts = new HashMap<>();
    Map<String, Long> lossStarts = new HashMap<>();
    for (long nowUs = START_US; nowUs < START_US + HOUR_US; nowUs += STEP_US) {
      List<Track> ours = List.copyOf(tracksAt(north, "n", nowUs, 0).values());
      Map<EntityId, Track> theirs = tracksAt(south, "s", nowUs, 0);
      if ((nowUs - START_US) % INTERVAL_US == 0) {
        send(theirs, nowUs, received);
      }
      findLosses(ours, theirs.values(), nowUs, lossStarts);
      everything.update(
          nowUs, Stream.concat(ours.stream(), theirs.values().stream()).toList(), _ -> false);
      referenceAlerts.put(
          nowUs,
          everything.situations().stream()
              .filter(SwissSharingTest::isOpen)
              .map(each -> each.first() + " " + each.second())
              .collect(Collectors.toSet()));
      Collection<Track> reported = received.tracksAt(nowUs).values();
      sharedAlerts.put(
          nowUs,
          sharing.update(reported, picture(nowUs, ours)).alerts().stream()
              .filter(each -> isOpen(each))
              .map(each -> ReportWatch.seenIdOf(each) + " " + southId(each))
              .collect(Collectors.toSet()));
      List<Track> withTheirs =
          Stream.concat(ours.stream(), tracksAt(south, "s", nowUs, OFFSET_MM).values().stream())
              .toList();
      assertThat(withTwins.update(reported, picture(nowUs, withTheirs)).alerts())
          .as("alerts of an aircraft against itself")
          .filteredOn(each -> ReportWatch.seenIdOf(each).equals(southId(each)))
          .isEmpty();
    }
    lossCount += lossStarts.size();
    foreseenByReference += countForeseen(lossStarts, referenceAlerts);
    foreseenBySharing += countForeseen(lossStarts, sharedAlerts);
  }

  private static OwnPicture picture(long nowUs, List<Track> tracks) {
    return new OwnPicture(nowUs, tracks, Set.of(), List.of(), 3_000);
  }

  private static boolean isOpen(Situation situation) {
    return situation.state() != Situation.State.PAST;
  }

  private static String southId(Situation alert) {
    return "s" + ReportedTracks.flightOf(ReportWatch.reportedIdOf(alert)).hex();
  }

  private static long countForeseen(Map<String, Long> lossStarts, Map<Long, Set<String>> alerts) {
    return lossStarts.entrySet().stream()
        .filter(each ->
            alerts.getOrDefault(each.getValue() - 60 * SECOND_US, Set.of()).contains(each.getKey()))
        .count();
  }

  private void send(Map<EntityId, Track> tracks, long nowUs, ReportedTracks received) {
    List<SharingPlan.Airspace> airspace = new ArrayList<>();
    northExtents.forEach(
        (flight, extents) -> SharingPlan.addPresentAirspace(flight, extents, nowUs, airspace));
    SharingPlan plan =
        new SharingPlan(AGREEMENT, List.copyOf(tracks.keySet()), airspace, 3_000, false);
    PositionSelector.Selection selection =
        PositionSelector.select(plan, tracks, nowUs, PositionBatch.REPORTS_MAX);
    for (PositionSelector.Selected each : selection.positions()) {
      assertThat(
              northExtents.getOrDefault(each.nearFlight().orElseThrow(), List.of()).stream()
                  .anyMatch(extent -> isInScope(each.report(), extent, nowUs)))
          .as("in scope: %s", each)
          .isTrue();
    }
    sentCount += selection.positions().size();
    airborneCount += tracks.size();
    PositionBatch batch =
        PositionBatch.CODEC.decode(PositionBatch.CODEC.encode(selection.toBatch())).orElseThrow();
    assertThat(
            received.add(
                batch, new ReportedTracks.Arrival(nowUs, nowUs, nowUs), INTERVAL_US, _ -> true))
        .isEqualTo(ReportedTracks.Result.ACCEPTED);
  }

  /** Computes the scope independently, with Java's plane geometry. Its error is below 0.5 %. */
  private static boolean isInScope(PositionBatch.Report report, Extent extent, long nowUs) {
    int feet = report.pressureFt().orElseThrow();
    if (nowUs < extent.times().startUs() - 120 * SECOND_US
        || nowUs > extent.times().endUs() + 120 * SECOND_US
        || feet < extent.heights().floor() - SCOPE_FT
        || feet > extent.heights().ceiling() + SCOPE_FT) {
      return false;
    }
    double lat = report.lat() * 1e-5;
    for (long cell : extent.cells().ids()) {
      List<Point2D.Double> corners =
          Cells.corners(cell).stream()
              .map(each ->
                  new Point2D.Double(
                      (each.lngNanodegrees() * 1e-9 - report.lng() * 1e-5)
                          * 111_500
                          * Math.cos(Math.toRadians(lat)),
                      (each.latNanodegrees() * 1e-9 - lat) * 111_170))
              .toList();
      int turns = 0;
      for (int i = 0; i < 4; i++) {
        Line2D edge = new Line2D.Double(corners.get(i), corners.get((i + 1) % 4));
        if (edge.ptSegDist(0, 0) <= SCOPE_M * 1.005) {
          return true;
        }
        turns += edge.relativeCCW(0, 0);
      }
      if (Math.abs(turns) == 4) {
        return true;
      }
    }
    return false;
  }

  private static void findLosses(
      List<Track> ours, Collection<Track> theirs, long nowUs, Map<String, Long> starts) {
    for (Track one : ours) {
      for (Track other : theirs) {
        int feet =
            Objects.requireNonNull(one.pressureFt()) - Objects.requireNonNull(other.pressureFt());
        if (Math.abs(feet) < MINIMA.verticalFeet()
            && positionOf(one).distanceMm(positionOf(other)) < MINIMA.horizontalMm()) {
          starts.putIfAbsent(one.id() + " " + other.id(), nowUs);
        }
      }
    }
  }

  private static Position positionOf(Track track) {
    Place place = Objects.requireNonNull(track.place());
    return new Position(place.latNanodegrees(), place.lngNanodegrees());
  }

  private static Position positionOf(TrackPoint point) {
    return new Position(point.latNanodegrees(), point.lngNanodegrees());
  }

  /** Returns the tracks of a feed, whose motion is that of the last ten seconds. */
  private static Map<EntityId, Track> tracksAt(
      List<RecordedTrack> all, String prefix, long nowUs, long offsetMm) {
    Map<EntityId, Track> tracks = new TreeMap<>();
    for (int i = 0; i < all.size(); i++) {
      TrackPoint now = all.get(i).at(nowUs).orElse(null);
      TrackPoint before = all.get(i).at(nowUs - 10 * SECOND_US).orElse(null);
      if (now != null && before != null) {
        Position at = positionOf(now).toward(0, offsetMm);
        tracks.put(
            flight(i),
            new Track(
                prefix + flight(i).hex(),
                null,
                null,
                "feed",
                Track.State.LIVE,
                nowUs,
                new Place(at.latNanodegrees(), at.lngNanodegrees()),
                nowUs,
                now.heightFt(),
                null,
                null,
                (int) (positionOf(before).distanceMm(positionOf(now)) * 360 / 1_852),
                (int) positionOf(before).initialBearingMillidegrees(positionOf(now)),
                (now.heightFt() - before.heightFt()) * 6,
                false,
                0,
                0));
      }
    }
    return tracks;
  }

  /** Returns extents of five minutes each, whose cells are about 5 NM wide. */
  private static List<Extent> extentsOf(RecordedTrack track) {
    List<Extent> extents = new ArrayList<>();
    for (long fromUs = track.startUs(); fromUs <= track.endUs(); fromUs += EXTENT_US) {
      List<TrackPoint> points =
          track.during(fromUs, fromUs + EXTENT_US).map(RecordedTrack::points).orElse(List.of());
      if (!points.isEmpty()) {
        var heights = points.stream().mapToInt(TrackPoint::heightFt).summaryStatistics();
        Cells cells =
            Cells.union(
                points.stream()
                    .map(each -> Cells.covering(new Circle(positionOf(each), 1_000_000), 10, 8))
                    .toList(),
                64);
        extents.add(
            new Extent(
                cells,
                new HeightBand(
                    Datum.STANDARD_PRESSURE, heights.getMin() - 500L, heights.getMax() + 500L),
                new TimeInterval(fromUs, fromUs + EXTENT_US)));
      }
    }
    return extents;
  }

  private static RecordedTraffic readRecording() throws IOException {
    Path file =
        ProjectRoot.resolve(
            "evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return RecordedTraffic.read(new String(in.readAllBytes(), StandardCharsets.US_ASCII));
    }
  }
}
