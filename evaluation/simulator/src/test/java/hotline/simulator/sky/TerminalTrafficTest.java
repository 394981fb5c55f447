package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.alarm.WarningKind;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.request.NoticeRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.node.own.VolumeRequests;
import hotline.simulator.Simulator;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Counts the sounds of a simulated node in recorded traffic near Paris, except for the reminder to
 * test the line. A fifth of the aircraft are ours. Their flights are declared as flown, and are
 * activated and ended on time. The property {@code hotline.recording} names the whole recording
 * instead of the extract.
 */
@LongTest
class TerminalTrafficTest {
  private static final SkyFeed FEED = new SkyFeed("north", "adsb", FeedFormat.SBS, 0, 0);
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyy/MM/dd,HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final int LEAD_S = 60;

  /** The limit that {@code docs/reference/accuracy.md} gives for the whole recording. */
  private static final double SOUNDS_PER_HOUR_MAX = 12.7;

  /**
   * The recording is a circle of about 70 NM around this place, and every track ends at its edge.
   */
  private static final Position CENTRE = Position.ofDegrees(48.86, 2.42);

  private static final long INTERIOR_MM = 60 * 1_852_000L;

  private final Map<Long, List<Runnable>> actionsBySecond = new HashMap<>();
  private final Map<String, Position> lastPlaces = new HashMap<>();
  private final List<String> sounds = new ArrayList<>();
  private int edgeLosses;

  @AutoClose
  private final SimulatedSky sky =
      Simulator.withLoggingDisabled(() -> new SimulatedSky(1, List.of(FEED), List.of(), Map.of()));

  @Test
  void soundsNoMoreOftenThanTheManualStates() throws IOException {
    List<String[]> rows = readRows();
    long firstS = secondOf(rows.getFirst());
    long lastS = secondOf(rows.getLast());
    sky.begin(List.of());
    long shiftS = now().getEpochSecond() + LEAD_S - firstS;
    List<String> addresses = rows.stream().map(each -> each[1]).distinct().sorted().toList();
    rows.stream()
        .filter(each -> Collections.binarySearch(addresses, each[1]) % 5 == 0)
        .collect(
            Collectors.groupingBy(each -> each[1] + each[2], TreeMap::new, Collectors.toList()))
        .values()
        .forEach(flight -> plan(flight, shiftS));
    rows.forEach(each -> at(secondOf(each), () -> report(each)));
    boolean _ =
        Simulator.withLoggingDisabled(() -> {
          for (long second = firstS - LEAD_S; second <= lastS; second++) {
            actionsBySecond.getOrDefault(second, List.of()).forEach(Runnable::run);
            sky.pause(Duration.ofSeconds(1));
            workTheList(second - firstS);
          }
          return true;
        });
    double hours = (lastS - firstS) / 3600.0;
    sounds.forEach(System.out::println);
    System.out.printf(
        "%.1f sounds an hour, and %.1f for losses at the edge%n",
        sounds.size() / hours, edgeLosses / hours);
    assertThat(sky.north().alerts().alerts(true))
        .anyMatch(each -> each.first().own() || each.second().own());
    assertThat(sounds.size() / hours).isLessThanOrEqualTo(SOUNDS_PER_HOUR_MAX);
  }

  private static List<String[]> readRows() throws IOException {
    Path path =
        ProjectRoot.resolve(
            System.getProperty(
                "hotline.recording",
                "evaluation/bench/src/test/resources/hotline/bench/sounds/paris-40min.csv.gz"));
    Map<String, String> places = new HashMap<>();
    try (var in = new GZIPInputStream(Files.newInputStream(path))) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .skip(1)
          .map(each -> each.split(",", -1))
          .filter(each -> !(each[3] + each[4]).equals(places.put(each[1], each[3] + each[4])))
          .toList();
    }
  }

  private static long secondOf(String[] row) {
    return Long.parseLong(row[0]);
  }

  private static Position placeOf(String[] row) {
    return Position.ofDegrees(Double.parseDouble(row[3]), Double.parseDouble(row[4]));
  }

  private Instant now() {
    return sky.machine("north").clock().instant();
  }

  private void at(long second, Runnable action) {
    actionsBySecond.computeIfAbsent(second, _ -> new ArrayList<>()).add(action);
  }

  private void plan(List<String[]> flight, long shiftS) {
    List<String[]> flown =
        flight.stream()
            .filter(each -> !each[5].isEmpty() && !each[6].isEmpty() && each[9].equals("0"))
            .toList();
    List<TrackPoint> points = new ArrayList<>();
    for (int i = 0; i < flown.size(); i++) {
      // The median of the neighbouring heights removes those that are garbled.
      int[] feet =
          flown.subList(Math.max(0, i - 4), Math.min(flown.size(), i + 5)).stream()
              .mapToInt(each -> Integer.parseInt(each[5]))
              .sorted()
              .toArray();
      Position place = placeOf(flown.get(i));
      points.add(
          new TrackPoint(
              (secondOf(flown.get(i)) + shiftS) * 1_000_000,
              place.latNanodegrees(),
              place.lngNanodegrees(),
              feet[feet.length / 2]));
    }
    if (points.size() < 20) {
      return;
    }
    String label = flight.getFirst()[2];
    var path =
        FlightPathConverter.toFlightPath(new RecordedTrack(flight.getFirst()[1], label, points))
            .orElseThrow();
    var result =
        (FlightPathConverter.Result.Volumes)
            FlightPathConverter.toVolumes(
                path, TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS);
    long startS = secondOf(flown.getFirst());
    at(
        startS - LEAD_S,
        () ->
            sky.submit(
                "north",
                NoticeRequest.Declare.builder("transit")
                    .label(label)
                    .volumes(
                        result.volumes().stream().map(VolumeRequests::toRequestVolume).toList())
                    .build()));
    at(startS - 10, () -> change(label, NoticeStatus.ACTIVATED));
    at(secondOf(flown.getLast()) + 5, () -> change(label, NoticeStatus.ENDED));
  }

  private void change(String label, NoticeStatus state) {
    String id =
        sky.north().notices().notices(false).stream()
            .filter(each -> label.equals(each.label()))
            .findFirst()
            .orElseThrow()
            .entity();
    sky.submit("north", new NoticeRequest.ChangeState(id, state));
  }

  private void report(String[] row) {
    lastPlaces.put(row[1], placeOf(row));
    String stamp = STAMP.format(now());
    String line =
        String.join(
            ",",
            "MSG,3,1,1",
            row[1],
            "1",
            stamp,
            stamp,
            row[2],
            row[5],
            row[6],
            row[7],
            row[3],
            row[4],
            row[8],
            row[10],
            ",,",
            row[9].equals("1") ? "-1" : "0");
    sky.session("north", FEED.name())
        .onBytesReceived((line + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  private void workTheList(long second) {
    List<TodoItem> sounding = sky.northsList().stream().filter(TodoItem::sounds).toList();
    for (TodoItem item : sounding) {
      if (item.kind() == ItemKind.OWN_AIRCRAFT_LOST
          && lastPlaces
                  .getOrDefault(
                      item.subjectAs(StripViews.AircraftDanger.class).aircraft().track(), CENTRE)
                  .distanceMm(CENTRE)
              > INTERIOR_MM) {
        edgeLosses++;
      } else if (second >= 0 && !item.key().contains(WarningKind.LINE_CHECK_OVERDUE.code())) {
        sounds.add(second + " s: " + item.kind() + " " + item.title());
      }
    }
    sky.acknowledge(sounding);
  }
}
