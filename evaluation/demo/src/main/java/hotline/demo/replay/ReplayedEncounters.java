package hotline.demo.replay;

import hotline.api.view.traffic.EncounterViews;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.cli.client.FileException;
import hotline.node.base.Micros;
import hotline.node.watch.encounter.EncounterRows;
import hotline.node.watch.encounter.EncounterTable;
import hotline.node.watch.feed.RecordedFeed;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the alerts of a replay in the table that a node exports from its log of encounters. */
final class ReplayedEncounters {

  private record TimedRow(String time, LoggedEncounter row) {}

  private final NavigableMap<Long, TimedRow> byNumber = new TreeMap<>();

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
  void writeTo(Path file) {
    var table = new EncounterTable();
    byNumber.values().forEach(each -> table.add(each.time(), each.row()));
    try {
      Files.write(file, table.toBytes());
    } catch (IOException e) {
      throw new FileException(file, e);
    }
  }
}
