package hotline.node.watch.backstop;

import hotline.api.alarm.PagingTopic;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.node.watch.encounter.EncounterStore;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Copies the backstop's findings into the log of encounters. This class is not thread-safe. */
public final class BackstopLog {
  private final BackstopMonitor monitor;
  private final TodoApi todo;
  private Map<String, LoggedEncounter> savedByKey = Map.of();

  public BackstopLog(BackstopMonitor monitor, TodoApi todo) {
    this.monitor = monitor;
    this.todo = todo;
  }

  /** Stores the rows that have changed, or all of them if the store is new. */
  public void saveTo(EncounterStore store, boolean isNew) throws IOException {
    Map<String, LoggedEncounter> rows = new HashMap<>();
    for (MissedCollision each : monitor.findings()) {
      LoggedEncounter saved = savedByKey.get(each.key());
      Long knownS = saved == null ? null : saved.acknowledgedS();
      LoggedEncounter row = each.toRow(knownS == null ? acknowledgedS(each) : knownS);
      if (isNew || !row.equals(saved)) {
        store.save(row);
      }
      rows.put(each.key(), row);
    }
    savedByKey = rows;
  }

  private @Nullable Long acknowledgedS(MissedCollision finding) {
    return todo.findAcknowledgement(TodoItem.occurrenceIdOf(PagingTopic.TRAFFIC, finding.key()))
        .map(each -> Math.max(0, Duration.between(finding.raised(), each.at()).toSeconds()))
        .orElse(null);
  }
}
