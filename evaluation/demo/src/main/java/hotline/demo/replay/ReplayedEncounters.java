package hotline.demo.replay;

import hotline.airspace.Minima;
import hotline.api.view.traffic.EncounterViews;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.cli.client.FileException;
import hotline.node.base.Micros;
import hotline.node.encounter.EncounterRows;
import hotline.node.encounter.EncounterTable;
import hotline.node.feed.RecordingFile;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.flight.ConformanceLimits;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.csv.RecordingReader;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.FeedOutages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the alerts of a replay in the table that a node exports from its log of encounters. */
public final class ReplayedEncounters {
  private static final long UPDATE_INTERVAL_US = 500_000;
  private static final long DISORDER_MAX_US = 60_000_000;

  /** Only this much of a gap in a table is played, because every track has been lost by then. */
  private static final long GAP_PLAYED_US = 900_000_000;

  private record TimedRow(String time, LoggedEncounter row) {}

  private final NavigableMap<Long, TimedRow> byNumber = new TreeMap<>();

  /** Runs a node's checks over a table, with a node's default minima if none are given. */
  public static ReplayedEncounters ofTable(
      RecordingFile file, @Nullable Minima minima, int lookAheadS) {
    var log = new ReplayedEncounters();
    var net = new SafetyNet(() -> {});
    var settings =
        new WatchSettings(
            minima,
            WatchSettings.DEFAULT.jitterFt(),
            lookAheadS,
            ConformanceLimits.DEFAULT,
            Map.of(),
            List.of());
    LongConsumer update =
        atUs -> {
          net.update(
              atUs,
              0,
              settings,
              DeclaredPlans.NONE,
              FeedOutages.NONE,
              failure -> {
                throw failure;
              });
          log.observe(net, () -> Instant.ofEpochSecond(atUs / 1_000_000).toString());
        };
    var reader = new RecordingReader(file.lines(), _ -> {});
    TargetReport report = reader.nextReport();
    if (report == null) {
      throw RecordedFeed.refusal("--encounters needs transponder addresses in the column icao24.");
    }
    long nowUs = report.timeUs();
    for (; report != null; report = reader.nextReport()) {
      if (report.timeUs() < nowUs - DISORDER_MAX_US) {
        throw RecordedFeed.refusal(
            "--encounters needs the rows in order of time. Sort the table by time_s.");
      }
      for (long endUs = Math.min(report.timeUs(), nowUs + GAP_PLAYED_US);
          nowUs < endUs;
          nowUs += UPDATE_INTERVAL_US) {
        update.accept(nowUs);
      }
      nowUs = Math.max(nowUs, report.timeUs());
      net.tracks().hear("table", report);
    }
    update.accept(nowUs);
    return log;
  }

  /** Makes the alerts of new checks continue the numbers of those that were collected. */
  void continueWith(SafetyNet net) {
    net.alerts().continueAfter(byNumber.isEmpty() ? 0 : byNumber.lastKey());
  }

  /** Notes the alerts after an update. New ones are dated with the given time. */
  void observe(SafetyNet net, Supplier<String> time) {
    List<Danger> changed = net.alerts().unsaved();
    for (Danger each :
        Stream.concat(changed.stream(), net.alerts().list().stream().filter(Danger::isOpen))
            .toList()) {
      TimedRow earlier = byNumber.get(each.number());
      byNumber.put(
          each.number(),
          new TimedRow(
              earlier == null ? time.get() : earlier.time(),
              EncounterRows.of(
                  each,
                  Micros.toInstant(each.raisedUs()),
                  earlier == null ? null : earlier.row())));
    }
    net.alerts().onSaved(changed);
    if (byNumber.size() > EncounterViews.CSV_ROWS_MAX) {
      throw RecordedFeed.refusal("The recording has too many alerts for --encounters. Split it.");
    }
  }

  /** Writes the table, replacing the file. */
  public void writeTo(Path file) {
    var table = new EncounterTable();
    byNumber.values().forEach(each -> table.add(each.time(), each.row()));
    try {
      Files.write(file, table.toBytes());
    } catch (IOException e) {
      throw new FileException(file, e);
    }
  }
}
