package hotline.demo.replay;

import hotline.api.view.traffic.EncounterViews;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.cli.client.FileException;
import hotline.node.base.Micros;
import hotline.node.watch.backstop.BackstopMonitor;
import hotline.node.watch.encounter.EncounterRows;
import hotline.node.watch.encounter.EncounterTable;
import hotline.node.watch.feed.RecordedFeed;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the alerts of a replay in the table that a node exports from its log of encounters. */
final class ReplayedEncounters {

  private record TimedRow(String time, LoggedEncounter row) {}

  /** The rows in the order in which they began, by an alert's number or a finding's key. */
  private final Map<Object, TimedRow> rows = new LinkedHashMap<>();

  private long lastNumber;

  /** Makes the alerts of new checks continue the numbers of those that were collected. */
  void continueWith(SafetyNet net) {
    net.alerts().continueAfter(lastNumber);
  }

  /** Notes the alerts and findings after an update. New ones are dated with the given time. */
  void observe(SafetyNet net, BackstopMonitor backstop, Supplier<String> time) {
    List<Danger> changed = net.alerts().unsaved();
    for (Danger each :
        Stream.concat(changed.stream(), net.alerts().list().stream().filter(Danger::isOpen))
            .toList()) {
      TimedRow earlier = rows.get(each.number());
      Instant raised = Micros.toInstant(each.raisedUs());
      put(
          each.number(),
          EncounterRows.of(each, raised, earlier == null ? null : earlier.row()),
          time);
      lastNumber = Math.max(lastNumber, each.number());
    }
    net.alerts().onSaved(changed);
    backstop.findings().forEach(each -> put(each.key(), each.toRow(null), time));
    if (rows.size() > EncounterViews.CSV_ROWS_MAX) {
      throw RecordedFeed.refusal("The recording has too many alerts for --encounters. Split it.");
    }
  }

  private void put(Object key, LoggedEncounter row, Supplier<String> time) {
    TimedRow earlier = rows.get(key);
    rows.put(key, new TimedRow(earlier == null ? time.get() : earlier.time(), row));
  }

  /** Writes the table, replacing the file. */
  void writeTo(Path file) {
    var table = new EncounterTable();
    rows.values().forEach(each -> table.add(each.time(), each.row()));
    try {
      Files.write(file, table.toBytes());
    } catch (IOException e) {
      throw new FileException(file, e);
    }
  }
}
