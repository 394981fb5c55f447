package hotline.bench.sounds;

import hotline.node.watch.feed.RecordingFile;
import hotline.traffic.csv.RecordingReader;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Reads and rearranges the reports of a recorded table. */
final class Recordings {
  private Recordings() {}

  /** Reads a table that is in order of time, without the rows that only repeat a position. */
  static List<TargetReport> read(Path path) throws IOException {
    try (var file = new RecordingFile(path)) {
      var reader = new RecordingReader(file.lines(), _ -> {});
      List<TargetReport> reports = new ArrayList<>();
      Map<String, Place> lastPlaces = new HashMap<>();
      for (TargetReport each = reader.nextReport(); each != null; each = reader.nextReport()) {
        if (!placeOf(each).equals(lastPlaces.put(addressOf(each), placeOf(each)))) {
          reports.add(each);
        }
      }
      return reports;
    }
  }

  static String addressOf(TargetReport report) {
    return Objects.requireNonNull(report.aircraft());
  }

  static Place placeOf(TargetReport report) {
    return Objects.requireNonNull(report.place());
  }

  static List<TargetReport> between(List<TargetReport> reports, long fromUs, long untilUs) {
    return reports.stream()
        .filter(each -> each.timeUs() >= fromUs && each.timeUs() < untilUs)
        .toList();
  }

  /** Returns the addresses that count as ours: every fifth, in ascending order. */
  static List<String> everyFifth(List<TargetReport> reports) {
    List<String> all = reports.stream().map(Recordings::addressOf).distinct().sorted().toList();
    return IntStream.range(0, all.size()).filter(i -> i % 5 == 0).mapToObj(all::get).toList();
  }

  static TargetReport shifted(TargetReport report, long byUs) {
    return new TargetReport(
        report.timeUs() + byUs,
        report.trackNumber(),
        report.aircraft(),
        report.callsign(),
        report.squawk(),
        report.place(),
        report.pressureFt(),
        report.geometricFt(),
        report.clearedFt(),
        report.speedMilliknots(),
        report.trackMillidegrees(),
        report.climbFpm(),
        report.onGround(),
        report.tracker(),
        report.endsTrack(),
        report.quality());
  }
}
