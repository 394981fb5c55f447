package hotline.alarms;

import hotline.api.alarm.PagingTopic;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The latest results of all rules, before any acknowledgement is applied. It is immutable. */
final class Evaluation {
  private final Map<Rule, RuleRunner.Result> results = new EnumMap<>(Rule.class);
  private final Map<String, Rule> rulesByKey = new HashMap<>();
  private final List<TodoItem> items;

  /** Collects the results, without waiting for an evaluation that is in progress. */
  Evaluation(List<RuleRunner> runners, FaultConsolidator faults, Instant now) {
    Map<String, TodoItem> itemsByKey = new LinkedHashMap<>();
    for (RuleRunner runner : runners) {
      RuleRunner.Result result = runner.latestResult(now);
      results.put(runner.rule(), result);
      for (TodoItem item : result.items()) {
        // A suspension that is being recorded can come from two rules, under the same key.
        itemsByKey.put(item.key(), item);
        rulesByKey.put(item.key(), runner.rule());
      }
    }
    items = faults.apply(HealthItems.consolidate(List.copyOf(itemsByKey.values())));
  }

  /** Creates a complete evaluation that has found the given items. */
  Evaluation(List<TodoItem> items) {
    this.items = items;
    EnumSet.allOf(Rule.class)
        .forEach(each -> results.put(each, new RuleRunner.Result(List.of(), true)));
  }

  List<TodoItem> items() {
    return items;
  }

  /** Returns the rules on which an item depends. Only merged faults have a key of no rule. */
  List<Rule> rulesOf(TodoItem item) {
    Rule rule = rulesByKey.get(item.key());
    return rule == null
        ? List.of(Rule.WARNINGS, Rule.RECORD_WARNINGS, Rule.LINE, Rule.HEALTH)
        : List.of(rule);
  }

  /** Returns whether a rule ran to its end while the record was open. */
  boolean isComplete(Rule rule) {
    RuleRunner.Result result = results.get(rule);
    return result != null && result.complete();
  }

  /** Returns whether a rule has thrown an exception or timed out. */
  boolean hasFailed(Rule rule) {
    RuleRunner.Result result = results.get(rule);
    return result == null
        || result.items().stream().anyMatch(item -> item.kind() == ItemKind.RULE_FAILED);
  }

  Set<PagingTopic> incompleteTopics() {
    Set<PagingTopic> topics = EnumSet.noneOf(PagingTopic.class);
    results.keySet().stream()
        .filter(rule -> !isComplete(rule))
        .forEach(rule -> topics.addAll(rule.topics()));
    return topics;
  }
}
