package hotline.alarms;

import hotline.api.alarm.CheckName;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.query.ItemConsequences;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.State;
import hotline.api.view.CheckState;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Creates an item for each health check that has not passed, so that the list is empty only if all
 * checks have passed. A check gets no item of its own if another item already reports its fault.
 */
public final class HealthItems {
  private static final String KEY_PREFIX = "health:";

  /**
   * How long a peer may be silent before its health item sounds. A working node raises its own
   * alarm well before this.
   */
  private static final long PEER_SILENCE_ALARM_MS = 30_000;

  private final List<TodoItem> otherItems;
  private final List<HealthCheck> unpassedChecks;

  private HealthItems(List<TodoItem> otherItems, List<TodoItem> checkItems) {
    this.otherItems = otherItems;
    this.unpassedChecks = checkItems.stream().map(HealthItems::checkOf).toList();
  }

  /** Returns the node's checks, and a failed one for each name that the node has left out. */
  public static List<HealthCheck> allChecks(LineApi api) {
    List<HealthCheck> all = new ArrayList<>(api.health().checks());
    for (CheckName name : CheckName.values()) {
      if (all.stream().noneMatch(check -> check.name() == name)) {
        all.add(
            new HealthCheck(name, "", CheckState.FAILED, null, null, Sentence.of("health.error")));
      }
    }
    return all;
  }

  /** Returns the name of a check together with its subject. */
  public static Sentence label(HealthCheck check) {
    Sentence name = Sentence.displayNameOf("health.check", check.name());
    return switch (check.name()) {
      case CheckName _ when check.subject().isEmpty() -> name;
      case PEER, CLOCK, STATUS ->
          Sentence.of("health.label", name, TitleNames.party(check.subject()));
      default -> Sentence.of("health.label", name, new TitleNames.Code(check.subject()));
    };
  }

  /** Returns one item for each check that has not passed. {@link #consolidate} then merges them. */
  static List<TodoItem> of(RuleContext context) {
    return allChecks(context.api()).stream()
        .filter(check -> !check.passed())
        .map(check -> toItem(List.of(check)))
        .toList();
  }

  /**
   * Removes the items of the checks whose faults another item reports, and merges the pending
   * checks, and the failed tasks, into one item each.
   */
  static List<TodoItem> consolidate(List<TodoItem> all) {
    List<TodoItem> checkItems = all.stream().filter(HealthItems::isCheck).toList();
    HealthItems health =
        new HealthItems(all.stream().filter(item -> !isCheck(item)).toList(), checkItems);
    Map<String, List<TodoItem>> groups = new LinkedHashMap<>();
    for (TodoItem item : checkItems) {
      HealthCheck check = checkOf(item);
      if (!health.isReported(check)) {
        boolean failedTask = check.name() == CheckName.TASK && item.kind() == ItemKind.CHECK_FAILED;
        String group =
            failedTask ? "tasks" : check.state() == CheckState.PENDING ? "pending" : item.key();
        groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(item);
      }
    }
    List<TodoItem> result = new ArrayList<>(health.otherItems);
    for (List<TodoItem> group : groups.values()) {
      result.add(
          toItem(group.stream().map(HealthItems::checkOf).toList())
              .withRaised(group.getFirst().raised()));
    }
    return result;
  }

  private static boolean isCheck(TodoItem item) {
    return item.subject() instanceof HealthCheck;
  }

  private static HealthCheck checkOf(TodoItem item) {
    return item.subjectAs(HealthCheck.class);
  }

  /** Returns whether another item reports the fault, or the fault from which this one follows. */
  private boolean isReported(HealthCheck check) {
    String warning = check.warning();
    if (warning != null
        && otherItems.stream()
            .anyMatch(item ->
                item.subject() instanceof Views.Trouble shown && shown.code().equals(warning))) {
      return true;
    }
    boolean urgentOnly = hasItem(ItemKind.URGENT_ONLY);
    return switch (check.name()) {
      case PEER, PORT, CONNECTOR -> false;
      case CLOCK -> hasNotPassed(CheckName.PEER, check.subject());
      case RECORD -> urgentOnly || hasItem(ItemKind.RECORD_STALLED);
      case STATUS ->
          hasItem(ItemKind.SUSPENSION)
              || hasItem(ItemKind.UNRECORDED_SUSPENSION)
              || hasNotPassed(CheckName.RECORD, "");
      case WATCH -> urgentOnly || hasItem(ItemKind.NO_WATCH) || hasItem(ItemKind.NO_TERMS);
      // Only the browser knows whether sound works, and it displays "The sound is off" itself.
      case SOUND -> true;
      case FEED, TRAFFIC -> urgentOnly;
      case TASK -> check.subject().equals("traffic") && hasNotPassed(CheckName.TRAFFIC, "");
    };
  }

  private boolean hasItem(ItemKind kind) {
    return otherItems.stream().anyMatch(item -> item.kind() == kind);
  }

  private boolean hasNotPassed(CheckName name, String subject) {
    return unpassedChecks.stream()
        .anyMatch(each -> each.name() == name && each.subject().equals(subject));
  }

  /**
   * Returns whether a failed check must sound here, because nothing else in the node would raise an
   * alarm for it.
   */
  private static boolean shouldSound(HealthCheck check) {
    boolean brieflySilentPeer =
        check.name() == CheckName.PEER
            && !check.subject().isEmpty()
            && Objects.requireNonNullElse(check.evidenceAgeMs(), 0L) <= PEER_SILENCE_ALARM_MS;
    return !brieflySilentPeer && ItemConsequences.of(check).sounds(false);
  }

  /** Returns the item for checks that are all pending, or have all failed. */
  private static TodoItem toItem(List<HealthCheck> checks) {
    HealthCheck first = checks.getFirst();
    boolean pending = first.state() == CheckState.PENDING;
    String key =
        checks.stream()
            .map(check -> check.name() + "-" + check.subject())
            .collect(Collectors.joining(",", pending ? KEY_PREFIX + "pending-" : KEY_PREFIX, ""));
    List<Sentence> labels = checks.stream().map(HealthItems::label).toList();
    if (pending) {
      return TodoItem.of(
          ItemKind.CHECK_PENDING, key, first, Sentence.of("health.item.pending", labels));
    }
    TodoItem item =
        TodoItem.of(ItemKind.CHECK_FAILED, key, first, Sentence.of("health.item.failed", labels));
    return shouldSound(first) ? item.withState(State.UNACCEPTED) : item;
  }
}
