package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.FlightPath;
import hotline.api.alarm.PagingTopic;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.Certainty;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FeedKind;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.own.VolumeRequests;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import hotline.traffic.TrackPoint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts what sounds during ten minutes of recorded Swiss traffic, in which separation is never
 * lost. The flights are given alternately to the two parties, declared along their true paths with
 * heights snapped to the level, activated, and fed to North.
 */
@LongTest
class OrdinaryTrafficTest {
  private static final long RECORDING_START_S = 1_533_123_600;
  private static final long RECORDING_LENGTH_S = 600;

  @Test
  void littleSoundsInOrdinaryTraffic(@TempDir Path folder) throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      long startS = line.clock.instant().getEpochSecond() + 90;
      String csv = recordingThatStartsAt(startS);
      line.start().agreeOnTerms();
      List<RecordedTrack> tracks =
          RecordedTraffic.read(csv).tracks().stream()
              .filter(each ->
                  each.points().size() > 1
                      && each.points().get(1).timeUs() < (startS + RECORDING_LENGTH_S) * 1_000_000)
              .toList();
      for (int i = 0; i < tracks.size(); i++) {
        declareAndActivate(line, i % 2 == 0 ? line.north() : line.south(), tracks.get(i));
      }
      line.awaitAllEntriesConfirmedAtSouth();
      Path file = folder.resolve("traffic.csv");
      restartNorthWithFeed(line, Files.writeString(file, csv));
      LineApi north = line.north();
      line.waitUntil(
          () ->
              !north.conflicts().conflicts(false).isEmpty()
                  && north.conflicts().conflicts(false).stream()
                      .allMatch(each -> each.certainty() == Certainty.EXACT),
          "all conflicts are exact");

      Set<String> listed = new TreeSet<>();
      Map<String, String> sounding = new TreeMap<>();
      Files.writeString(
          file, playedFrom(requireNonNull(north.traffic().trafficSummary().at()), csv));
      assertSucceeded(north.submit(new TrafficRequest.RunFeed("swiss", true)));
      // The restarted node may still be comparing flights, and a possible conflict sounds
      // meanwhile.
      line.waitUntil(() -> hasTrafficReached(north, startS), "the recording has begun");
      for (int second = 30; second <= 570; second += 30) {
        long untilS = startS + second;
        line.waitUntil(
            () -> {
              collectItems(north, listed, sounding);
              return hasTrafficReached(north, untilS);
            },
            "the recording has reached second " + second);
      }
      System.out.println(tracks.size() + " flights; listed: " + listed + "; sounding: " + sounding);
      assertThat(listed).hasSizeGreaterThan(20);
      // The replay follows the real clock, so the count varies by one or two from run to run.
      assertThat(sounding).hasSizeLessThanOrEqualTo(10);
    }
  }

  private static boolean hasTrafficReached(LineApi node, long epochSecond) {
    Instant at = node.traffic().trafficSummary().at();
    return at != null && at.getEpochSecond() >= epochSecond;
  }

  /** The time of the traffic runs fast from the moment at which the node starts with the feed. */
  private static void restartNorthWithFeed(TwoNodes line, Path file) throws IOException {
    line.stop(TwoNodes.NORTH);
    line.northTrafficConfig =
        new TrafficConfig(
            List.of(new FeedConfig("swiss", FeedKind.CSV, file.toString(), null, 5, false)),
            null,
            TrafficConfig.DEFAULT_JITTER_FT,
            TrafficConfig.DEFAULT_LOOK_AHEAD_S,
            ConformanceConfig.DEFAULT);
    line.start(TwoNodes.NORTH);
    line.waitUntil(
        () -> line.north().traffic().trafficSummary().at() != null, "the watch is running");
  }

  /**
   * Returns the recording from the given instant on. A feed plays its first row at once, so a
   * distant aircraft is reported at that instant, and all others keep their times.
   */
  private static String playedFrom(Instant now, String csv) {
    String first = now.getEpochSecond() + ",abcdef,FAR,0,0,10000";
    return Stream.of(
            csv.lines().limit(1),
            Stream.of(first),
            csv.lines().skip(1).filter(row -> row.compareTo(first) > 0))
        .flatMap(rows -> rows)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static void collectItems(LineApi node, Set<String> listed, Map<String, String> sounding) {
    for (TodoApi.ListedItem item : node.todo().todoItems()) {
      if (item.topic() != PagingTopic.FAULT) {
        listed.add(item.id());
        if (item.sounding()) {
          sounding.putIfAbsent(item.kind() + " " + item.id(), item.title().toString());
        }
      }
    }
  }

  private static String recordingThatStartsAt(long startS) throws IOException {
    Path recording =
        ProjectRoot.resolve(
            "evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
    List<String> rows = new ArrayList<>();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(recording))) {
      for (String row : new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().toList()) {
        String[] cells = row.split(",", 2);
        if (rows.isEmpty()) {
          rows.add(row);
          continue;
        }
        long offsetS = Long.parseLong(cells[0]) - RECORDING_START_S;
        if (offsetS >= 0 && offsetS < 3 * RECORDING_LENGTH_S) {
          rows.add((startS + offsetS) + "," + cells[1]);
        }
      }
    }
    // A feed needs the rows in order of time, which is their first cell.
    rows.subList(1, rows.size()).sort(null);
    return String.join("\n", rows) + "\n";
  }

  private static void declareAndActivate(TwoNodes line, LineApi party, RecordedTrack track) {
    List<TrackPoint> snapped =
        track.points().stream().map(OrdinaryTrafficTest::snappedToLevel).toList();
    FlightPath path =
        FlightPathConverter.toFlightPath(
                new RecordedTrack(track.aircraft(), track.callsign(), snapped))
            .orElseThrow();
    var result =
        (FlightPathConverter.Result.Volumes)
            FlightPathConverter.toVolumes(
                path, TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS);
    String label = track.aircraft() + "-" + snapped.getFirst().timeUs() / 1_000_000 % 1_000;
    String flight =
        new PlannerFixture(line)
            .declareFlight(
                party,
                NoticeRequest.Declare.builder("transit")
                    .label(label)
                    .volumes(
                        result.volumes().stream().map(VolumeRequests::toRequestVolume).toList())
                    .build());
    assertSucceeded(
        party.submit(new TrafficRequest.FlownBy(flight, null, track.aircraft(), null, null)));
    assertSucceeded(party.submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED)));
    // The replay runs faster than the node's clock, so the flight is activated before its start.
    // The node takes that as an early take-off, which is retracted here to prevent false alarms.
    assertSucceeded(party.submit(new NoticeRequest.CorrectTakeOff(flight, null)));
  }

  private static TrackPoint snappedToLevel(TrackPoint point) {
    int levelFt = 1_000 * Math.round(point.heightFt() / 1_000f);
    return Math.abs(levelFt - point.heightFt()) > 100
        ? point
        : new TrackPoint(point.timeUs(), point.latNanodegrees(), point.lngNanodegrees(), levelFt);
  }
}
