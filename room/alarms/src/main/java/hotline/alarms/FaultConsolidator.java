package hotline.alarms;

import hotline.api.alarm.Consequence;
import hotline.api.alarm.LostFunction;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.query.ItemConsequences;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.State;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes faults sound once for each cause, and adds to their titles what is lost and what to do.
 * Every fault stays in the list.
 *
 * <ul>
 *   <li>Of the faults that share a {@link Cause}, one sounds. It gets the key of the cause, so that
 *       its acknowledgement still applies when another of those faults takes its place.
 *   <li>A symptom is silent while the fault that explains it is an alarm, and for a short time
 *       afterwards, in which the symptom is expected to clear.
 *   <li>The faults that begin together with a closed record or a failing disk report different
 *       losses, so each remains an alarm. They are given one cause, for which only one sounds.
 * </ul>
 *
 * <p>This class is thread-safe.
 */
final class FaultConsolidator {
  private static final Duration RECOVERY_TIME = Duration.ofSeconds(20);

  /** How long after the first fault of a breakdown a further one is taken to be part of it. */
  private static final Duration BREAKDOWN_SPREAD_MAX = Duration.ofMinutes(1);

  /** The causes that several kinds of fault can share. */
  private enum Cause {
    STORAGE,
    CHANGE_OF_HOST,
    /** The clock of this node is the odd one out. */
    OWN_CLOCK,
    /** Flights are not being recorded or copied, for a reason that may be unknown. */
    STALLED_RECORD
  }

  private final LongSupplier nanoTime;
  private volatile Views.@Nullable Line line;

  // This object's lock guards the remaining fields.
  private Map<String, Long> firstSeenNsByKey = Map.of();
  private @Nullable Long stallLastExplainedNs;
  private @Nullable Instant breakdownStart;

  FaultConsolidator(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Supplies the parties and the host, as a rule has last read them. */
  void onLineRead(Views.Line latest) {
    line = latest;
  }

  /** Returns the items, of which only one sounds for each cause. */
  synchronized List<TodoItem> apply(List<TodoItem> items) {
    long nowNs = nanoTime.getAsLong();
    List<TodoItem> escalated = escalateLastingDelays(items, nowNs);
    List<TodoItem> losses = escalated.stream().filter(FaultConsolidator::isLoss).toList();
    if (losses.stream().anyMatch(loss -> explainsStall(loss, items))) {
      stallLastExplainedNs = nowNs;
    }
    boolean stallExplained =
        stallLastExplainedNs != null && nowNs - stallLastExplainedNs < RECOVERY_TIME.toNanos();
    updateBreakdown(losses);
    List<TodoItem> result = new ArrayList<>();
    for (TodoItem item : escalated) {
      Cause cause = isLoss(item) ? causeOf(item, losses) : null;
      if (isSymptom(item, losses)
          || (cause == Cause.STALLED_RECORD && stallExplained)
          || (cause != null && !representativeOf(cause, losses).equals(item.key()))) {
        result.add(item.withState(State.QUIET));
      } else if (isLoss(item)) {
        result.add(
            withLoss(withBreakdown(cause == null ? item : item.withKey("cause:" + cause)), items));
      } else {
        result.add(item);
      }
    }
    return result;
  }

  /** Returns whether a fault shows that the record cannot be opened or written. */
  private static boolean isBreakdown(TodoItem item) {
    return switch (kindOf(item)) {
      case DISK_FULL, RECORD_NOT_WRITTEN, SEQUENCER_FAILED, URGENT_ONLY, RULES_UNKNOWN -> true;
      default -> false;
    };
  }

  private void updateBreakdown(List<TodoItem> losses) {
    Instant earliest =
        losses.stream()
            .filter(FaultConsolidator::isBreakdown)
            .map(TodoItem::raised)
            .min(Comparator.naturalOrder())
            .orElse(null);
    if (earliest == null || breakdownStart == null) {
      breakdownStart = earliest;
    }
  }

  /** Gives a fault the present breakdown as its cause, if it is part of it. */
  private TodoItem withBreakdown(TodoItem item) {
    Instant start = breakdownStart;
    return start != null
            && (isBreakdown(item) || kindOf(item) == WarningKind.TASK_FAILING)
            && !item.raised().isBefore(start)
            && !item.raised().isAfter(start.plus(BREAKDOWN_SPREAD_MAX))
        ? item.withCause("breakdown-" + start)
        : item;
  }

  private static boolean isLoss(TodoItem item) {
    return ItemConsequences.lossOf(item) != LostFunction.NOTHING;
  }

  /** Makes the delays sound that have lasted too long. The node does this for its own warnings. */
  private List<TodoItem> escalateLastingDelays(List<TodoItem> items, long nowNs) {
    Map<String, Long> seen = new HashMap<>();
    List<TodoItem> result = new ArrayList<>();
    for (TodoItem item : items) {
      // The record is also closed while the node is starting, which is normally a short delay.
      Consequence consequence =
          item.kind() == ItemKind.URGENT_ONLY
              ? Consequence.CHECK_DELAYED
              : ItemConsequences.of(item);
      boolean lasting = false;
      if (item.kind() != ItemKind.NODE_WARNING && consequence.soundsAfter(Consequence.DELAY_MAX)) {
        long firstSeenNs = firstSeenNsByKey.getOrDefault(item.key(), nowNs);
        seen.put(item.key(), firstSeenNs);
        lasting = consequence.soundsAfter(Duration.ofNanos(nowNs - firstSeenNs));
      }
      result.add(lasting ? item.withState(State.UNACCEPTED) : item);
    }
    firstSeenNsByKey = seen;
    return result;
  }

  private @Nullable Cause causeOf(TodoItem item, List<TodoItem> losses) {
    return switch (kindOf(item)) {
      case DISK_FULL, URGENT_NOT_STORED, RECORD_NOT_WRITTEN, SEQUENCER_FAILED -> Cause.STORAGE;
      case FORMER_TERMS, FORMER_FLIGHTS, FORMER_UNDECLARED, FORMER_TRAFFIC -> Cause.CHANGE_OF_HOST;
      case NOT_ORDERED, CATCHING_UP, STATE_UNCONFIRMED, AWAITING_PEERS -> Cause.STALLED_RECORD;
      case CLOCK_OFFSET -> {
        long differing =
            losses.stream().filter(each -> kindOf(each) == WarningKind.CLOCK_OFFSET).count();
        yield differing >= otherParties().size() ? Cause.OWN_CLOCK : null;
      }
      default ->
          item.kind() != ItemKind.NODE_WARNING
                  && ItemConsequences.of(item) == Consequence.CHECK_DELAYED
              ? Cause.STALLED_RECORD
              : null;
    };
  }

  /** Returns the key of the fault that sounds for a cause. A full disk says most about it. */
  private String representativeOf(Cause cause, List<TodoItem> losses) {
    return losses.stream()
        .filter(each -> causeOf(each, losses) == cause)
        .min(
            Comparator.comparing((TodoItem each) -> kindOf(each) != WarningKind.DISK_FULL)
                .thenComparing(FaultConsolidator::kindOf)
                .thenComparing(TodoItem::key))
        .orElseThrow()
        .key();
  }

  private boolean explainsStall(TodoItem loss, List<TodoItem> items) {
    Views.Line known = line;
    return switch (kindOf(loss)) {
      case TWO_HISTORIES, FORGED_ENTRY, WRONG_OUTCOMES, EVIDENCE_STANDS, RULES_UNKNOWN -> true;
      case DISK_FULL, RECORD_NOT_WRITTEN, SEQUENCER_FAILED, RECORD_LOST, URGENT_ONLY -> true;
      case FORMER_TERMS, OWN_KEY_REVOKED, OWN_KEY_UNKNOWN -> true;
      case NOT_REACHABLE, NO_ADDRESS ->
          (known != null && known.host().equals(subjectOf(loss)))
              || hasAny(items, Set.of(WarningKind.AWAITING_PEERS, WarningKind.STATE_UNCONFIRMED));
      default -> false;
    };
  }

  private static boolean isSymptom(TodoItem item, List<TodoItem> losses) {
    return switch (kindOf(item)) {
      case SILENT_POST -> hasAny(losses, Set.of(WarningKind.NO_PAGE_LISTENS));
      case LINE_CHECK_OVERDUE ->
          losses.stream()
              .anyMatch(
                  each -> idOf(each).equals(WarningKind.NOT_REACHABLE.about(subjectOf(item))));
      case URGENT_REFUSED_BY_PEER ->
          hasAny(losses, Set.of(WarningKind.OWN_KEY_REVOKED, WarningKind.OWN_KEY_UNKNOWN));
      default -> false;
    };
  }

  private static boolean hasAny(List<TodoItem> items, Set<WarningKind> kinds) {
    return items.stream().anyMatch(item -> kinds.contains(kindOf(item)));
  }

  private TodoItem withLoss(TodoItem item, List<TodoItem> all) {
    if (item.kind() == ItemKind.RULE_FAILED) {
      return item;
    }
    List<String> parties =
        kindOf(item).subjectType() == WarningKind.Subject.PARTY
            ? List.of(subjectOf(item))
            : otherParties();
    Object whom =
        parties.isEmpty()
            ? Sentence.of("todo.loss.others")
            : parties.stream().map(TitleNames::party).toList();
    return item.withTitle(
        WarningTitles.withLoss(item.title(), ItemConsequences.lossOf(item, all), whom));
  }

  private List<String> otherParties() {
    return Optional.ofNullable(line).stream()
        .flatMap(known -> known.parties().stream())
        .filter(party -> !party.own())
        .map(Views.PartyStatus::party)
        .toList();
  }

  /** Returns the kind of the warning that an item shows, or {@code UNKNOWN} if it shows none. */
  private static WarningKind kindOf(TodoItem item) {
    return item.kind() == ItemKind.URGENT_ONLY ? WarningKind.URGENT_ONLY : idOf(item).kind();
  }

  private static String subjectOf(TodoItem item) {
    return idOf(item).subject();
  }

  private static WarningId idOf(TodoItem item) {
    return item.subject() instanceof Views.Trouble warning ? warning.id() : WarningKind.UNKNOWN;
  }
}
