package hotline.traffic.track;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import hotline.traffic.Samples;
import hotline.traffic.csv.RecordingReader;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests doubt on recorded flights. The property {@code hotline.recording} names a compressed
 * recording to use in place of the demo's two Swiss hours.
 */
class RealFlightsTest {
  private static final long SECOND_US = 1_000_000;
  private static final long HOUR_US = 3_600 * SECOND_US;

  private static NavigableMap<Long, List<TargetReport>> byInstant(List<String> lines) {
    RecordingReader reader = new RecordingReader(lines.iterator(), _ -> {});
    NavigableMap<Long, List<TargetReport>> all = new TreeMap<>();
    for (TargetReport each = reader.nextReport(); each != null; each = reader.nextReport()) {
      all.computeIfAbsent(each.timeUs(), _ -> new ArrayList<>()).add(each);
    }
    return all;
  }

  private static NavigableMap<Long, List<TargetReport>> readRecording() throws IOException {
    Path demo =
        ProjectRoot.resolve(
            "evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
    Path file = Path.of(System.getProperty("hotline.recording", demo.toString()));
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return byInstant(new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().toList());
    }
  }

  private static long timeUs(String time) {
    return Instant.parse("2024-09-17T" + time + "Z").getEpochSecond() * SECOND_US;
  }

  /** The false positions begin after a gap of 19 minutes, so no jump reveals them. */
  @Test
  void spoofedFlightIsDoubtfulUntilItRecovers() {
    Tracks tracks = new Tracks();
    NavigableMap<Long, Boolean> doubtByTime = new TreeMap<>();
    byInstant(Samples.readLines("spoofed_flight.csv.gz"))
        .forEach((nowUs, reports) -> {
          reports.forEach(each -> tracks.hear("adsb", each));
          doubtByTime.put(nowUs, tracks.at(nowUs).getFirst().isDoubtful());
        });
    long firstFalseUs = timeUs("09:24:24");
    long firstTrueUs = timeUs("09:58:10");
    assertThat(doubtByTime.headMap(firstFalseUs).values()).containsOnly(false);
    assertThat(doubtByTime.subMap(firstFalseUs, firstTrueUs).values()).containsOnly(true);
    assertThat(doubtByTime.tailMap(firstTrueUs + 60 * SECOND_US).values()).containsOnly(false);
  }

  @GateTest
  @Test
  void cleanRecordingCausesNoDoubtAndNoSecondTrack() throws IOException {
    Tracks tracks = new Tracks();
    Set<String> faults = new TreeSet<>();
    readRecording()
        .forEach((nowUs, reports) -> {
          reports.forEach(each -> tracks.hear("adsb", each));
          for (Track each : tracks.at(nowUs)) {
            if (each.isDoubtful() || each.id().contains("/")) {
              faults.add(each.id() + " " + each.doubt());
            }
          }
        });
    assertThat(faults).isEmpty();
  }

  @GateTest
  @Test
  void displacedTracksInOneOfTwoFeedsHideNoLoss() throws IOException {
    NavigableMap<Long, List<TargetReport>> folded = fold(readRecording());
    Map<String, Long> appearedUs = new HashMap<>();
    folded.forEach(
        (nowUs, all) -> all.forEach(each -> appearedUs.putIfAbsent(each.aircraft(), nowUs)));
    Run clean = new Run(folded, appearedUs, false);
    Run displaced = new Run(folded, appearedUs, true);
    Map<String, Long> losses = new HashMap<>(clean.lossStartUs);
    losses
        .entrySet()
        .removeIf(each -> {
          String[] pair = each.getKey().split(" ", -1);
          long trackedSinceUs =
              Math.max(appearedUs.getOrDefault(pair[0], 0L), appearedUs.getOrDefault(pair[1], 0L));
          return each.getValue() - trackedSinceUs < 120 * SECOND_US;
        });
    System.out.printf(
        "%d losses; foreseen: %.1f%% clean, %.1f%% displaced%n",
        losses.size(), clean.foreseenPercent(losses), displaced.foreseenPercent(losses));
    assertThat(losses).hasSizeGreaterThan(20);
    assertThat(displaced.foreseenPercent(losses)).isGreaterThan(clean.foreseenPercent(losses) - 2);
    assertThat(displaced.alertedPairs())
        .noneMatch(each -> each.substring(0, 6).equals(each.substring(7)));
  }

  /** Superimposes the hours, and gives each aircraft of each hour an address of its own. */
  private static NavigableMap<Long, List<TargetReport>> fold(
      Map<Long, List<TargetReport>> recording) {
    Map<String, Integer> addresses = new HashMap<>();
    NavigableMap<Long, List<TargetReport>> folded = new TreeMap<>();
    recording.forEach((timeUs, reports) -> {
      for (TargetReport each : reports) {
        addresses.putIfAbsent(each.aircraft() + timeUs / HOUR_US, addresses.size() + 1);
        int address = addresses.getOrDefault(each.aircraft() + timeUs / HOUR_US, 0);
        folded
            .computeIfAbsent(timeUs % HOUR_US, _ -> new ArrayList<>())
            .add(copy(each, timeUs % HOUR_US, TargetReport.hex(address), each.place()));
      }
    });
    return folded;
  }

  private static TargetReport copy(
      TargetReport of, long timeUs, String address, @Nullable Place place) {
    return new TargetReport(
        timeUs,
        null,
        address,
        null,
        null,
        place,
        of.pressureFt(),
        null,
        null,
        of.speedMilliknots(),
        of.trackMillidegrees(),
        of.climbFpm(),
        false);
  }

  /** Plays the traffic in two feeds, and records when each pair was alerted and lost separation. */
  private static final class Run {
    private final Map<String, Long> lossStartUs = new HashMap<>();
    private final Map<String, Set<Long>> alertedUs = new HashMap<>();

    Run(Map<Long, List<TargetReport>> traffic, Map<String, Long> appearedUs, boolean displaces) {
      Tracks tracks = new Tracks();
      LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);
      traffic.forEach((nowUs, reports) -> {
        for (TargetReport each : reports) {
          long ageUs = nowUs - appearedUs.getOrDefault(each.aircraft(), 0L);
          tracks.hear("first", displaces ? displace(each, ageUs) : each);
          tracks.hear("second", each);
        }
        watch.update(nowUs, tracks.at(nowUs), _ -> false);
        for (Situation each : watch.situations()) {
          String pair = each.first().substring(0, 6) + " " + each.second().substring(0, 6);
          if (each.state() != Situation.State.PAST) {
            alertedUs.computeIfAbsent(pair, _ -> new TreeSet<>()).add(each.firstUs());
          }
          if (each.state() == Situation.State.CURRENT) {
            lossStartUs.putIfAbsent(pair, nowUs);
          }
        }
      });
    }

    /** Moves every tenth aircraft 2 to 32 NM north, at once or after up to three minutes. */
    private static TargetReport displace(TargetReport report, long ageUs) {
      String address = Objects.requireNonNull(report.aircraft());
      int number = Integer.parseInt(address, 16);
      Place place = report.place();
      if (place == null || number % 10 != 0 || ageUs < number / 10 % 4 * 60L * SECOND_US) {
        return report;
      }
      long northNanodegrees = (2L << number / 10 % 5) * 1_000_000_000 / 60;
      return copy(
          report,
          report.timeUs(),
          address,
          new Place(place.latNanodegrees() + northNanodegrees, place.lngNanodegrees()));
    }

    Set<String> alertedPairs() {
      return alertedUs.keySet();
    }

    /** Returns the share of the losses for which an alert was raised 60 to 300 s before. */
    double foreseenPercent(Map<String, Long> losses) {
      long foreseen =
          losses.entrySet().stream()
              .filter(loss ->
                  alertedUs.getOrDefault(loss.getKey(), Set.of()).stream()
                      .map(raisedUs -> (loss.getValue() - raisedUs) / SECOND_US)
                      .anyMatch(leadS -> leadS >= 60 && leadS <= 300))
              .count();
      return 100.0 * foreseen / losses.size();
    }
  }
}
