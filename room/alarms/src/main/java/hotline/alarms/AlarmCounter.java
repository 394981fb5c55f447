package hotline.alarms;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi.RecentAlarms;
import hotline.api.query.TodoItem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts how often an item of any kind has begun to sound. This class is thread-safe. */
final class AlarmCounter {
  private static final Duration PERIOD = Duration.ofHours(1);
  private static final int ALARMS_MAX = 10_000;

  private final Instant startedAt;
  private final Deque<Instant> alarmTimes = new ArrayDeque<>();
  private Set<String> soundingKeys = Set.of();

  AlarmCounter(Instant startedAt) {
    this.startedAt = startedAt;
  }

  synchronized void update(List<TodoItem> items, Instant now) {
    Set<String> earlier = soundingKeys;
    soundingKeys =
        items.stream()
            .filter(item -> item.sounds() && item.kind() != ItemKind.CONFLICT_BATCH)
            .map(item -> item.parts().getFirst().key())
            .collect(Collectors.toSet());
    soundingKeys.stream().filter(key -> !earlier.contains(key)).forEach(_ -> alarmTimes.add(now));
    while (alarmTimes.size() > ALARMS_MAX
        || (!alarmTimes.isEmpty() && alarmTimes.getFirst().isBefore(now.minus(PERIOD)))) {
      alarmTimes.removeFirst();
    }
  }

  synchronized RecentAlarms count(Instant now) {
    Instant from = now.minus(PERIOD);
    alarmTimes.removeIf(from::isAfter);
    return new RecentAlarms(alarmTimes.size(), startedAt.isAfter(from) ? startedAt : null);
  }
}
