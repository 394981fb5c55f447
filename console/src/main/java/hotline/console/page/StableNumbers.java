package hotline.console.page;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Assigns numbers of at most two digits to keys. A key retains its number for as long as it is
 * among the first 99 keys in use; the others have no number.
 *
 * <p>Numbers are assigned in ascending order, so that one which has just become free does not at
 * once name something else. They start again at 1 after 99, and when no key is in use.
 *
 * <p>This class is thread-safe.
 */
public final class StableNumbers {
  private static final int NUMBER_MAX = 99;

  /**
   * How long an absent key retains its number, unless no other is free. Concurrent requests can see
   * different snapshots, and the older one must not release a number that the newer one has just
   * assigned.
   */
  private static final Duration RETENTION = Duration.ofMinutes(1);

  private record Assignment(int number, Instant lastUsed) {}

  private final Map<String, Assignment> assignments = new HashMap<>();
  private int lastNumber;

  /** Returns the numbers of the first keys in use. New keys are numbered in the given order. */
  public synchronized Map<String, Integer> assign(List<String> keysInUse, Instant now) {
    List<String> keys = keysInUse.stream().limit(NUMBER_MAX).toList();
    for (String key : keys) {
      assignments.computeIfPresent(key, (_, old) -> new Assignment(old.number(), now));
    }
    assignments
        .values()
        .removeIf(each -> Duration.between(each.lastUsed(), now).abs().compareTo(RETENTION) > 0);
    if (assignments.isEmpty()) {
      lastNumber = 0;
    }
    releaseAbsentKeysToFit(new HashSet<>(keys));
    Set<Integer> taken = new HashSet<>();
    assignments.values().forEach(each -> taken.add(each.number()));
    Map<String, Integer> numbers = new HashMap<>();
    for (String key : keys) {
      numbers.put(
          key, assignments.computeIfAbsent(key, _ -> new Assignment(take(taken), now)).number());
    }
    return numbers;
  }

  /** Releases the numbers that have been unused for longest, until there is one for every key. */
  private void releaseAbsentKeysToFit(Set<String> keys) {
    assignments.entrySet().stream()
        .filter(each -> !keys.contains(each.getKey()))
        .sorted(Map.Entry.comparingByValue(Comparator.comparing(Assignment::lastUsed).reversed()))
        .skip(NUMBER_MAX - keys.size())
        .map(Map.Entry::getKey)
        .toList()
        .forEach(assignments::remove);
  }

  private int take(Set<Integer> taken) {
    do {
      lastNumber = lastNumber % NUMBER_MAX + 1;
    } while (!taken.add(lastNumber));
    return lastNumber;
  }
}
