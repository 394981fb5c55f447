package hotline.node.facts;

import hotline.line.Outcome;
import hotline.line.body.MessageBody;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageEffect;
import hotline.line.message.Messages;
import hotline.line.rule.Effect;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable copy of the messages in the line state.
 *
 * <p>Copying every message for each entry would be slow, so an instance consists of a shared full
 * copy and the few messages that have changed since it was made. A message that the state evicts
 * remains here until the next full copy.
 */
public final class RecordedMessages {
  private static final int CHANGES_PER_FULL_COPY_MAX = 256;

  private record Entry(
      LineMessage message, List<LineMessage> translations, @Nullable Instant receivedAt) {}

  private final Map<StatementId, Entry> fullCopy;
  private final Map<StatementId, Entry> changed;
  private final int changeCount;
  private final Map<StatementId, Long> evictedLiftTimesUs;
  private final Map<Class<?>, Object> derivedByType = new ConcurrentHashMap<>();

  private RecordedMessages(
      Map<StatementId, Entry> fullCopy,
      Map<StatementId, Entry> changed,
      int changeCount,
      Map<StatementId, Long> evictedLiftTimesUs) {
    this.fullCopy = fullCopy;
    this.changed = changed;
    this.changeCount = changeCount;
    this.evictedLiftTimesUs = evictedLiftTimesUs;
  }

  /**
   * Copies all messages.
   *
   * @param receiveTimeOf is asked when this node received each urgent message
   */
  static RecordedMessages of(
      Messages state, Function<LineMessage, Optional<Instant>> receiveTimeOf) {
    Map<StatementId, Entry> all = new LinkedHashMap<>();
    Stream.concat(
            state.evictedStops().allRetainedStops().stream(), state.retainedMessages().stream())
        .forEachOrdered(each -> all.put(each.id(), toEntry(state, each, receiveTimeOf)));
    return new RecordedMessages(all, Map.of(), 0, state.evictedStops().liftTimesUsByStop());
  }

  private static Entry toEntry(
      Messages state, LineMessage message, Function<LineMessage, Optional<Instant>> receiveTimeOf) {
    return new Entry(
        message,
        state.translationsOf(message.id()),
        message.lane() == Lane.URGENT ? receiveTimeOf.apply(message).orElse(null) : null);
  }

  /** Returns the messages after one more entry, which was received at the given time. */
  RecordedMessages after(Outcome outcome, Messages state, Optional<Instant> receivedAt) {
    List<StatementId> ids =
        outcome.effects().stream().flatMap(RecordedMessages::idsChangedBy).toList();
    if (ids.isEmpty()) {
      return this;
    }
    Function<LineMessage, Optional<Instant>> receiveTimeOf =
        each -> entryOf(each.id()).isPresent() ? receivedAt(each.id()) : receivedAt;
    if (changeCount >= CHANGES_PER_FULL_COPY_MAX) {
      return of(state, receiveTimeOf);
    }
    Map<StatementId, Entry> next = new LinkedHashMap<>(changed);
    for (StatementId id : ids) {
      state
          .message(id)
          .or(() -> state.evictedStops().find(id))
          .ifPresent(each -> next.put(id, toEntry(state, each, receiveTimeOf)));
    }
    return new RecordedMessages(fullCopy, next, changeCount + 1, evictedLiftTimesUs);
  }

  private static Stream<StatementId> idsChangedBy(Effect effect) {
    return switch (effect) {
      case MessageEffect.MessageArrived(LineMessage message) ->
          message.body().again().orElse(null)
                  instanceof MessageBody.Again.Translation(StatementId original)
              ? Stream.of(message.id(), original)
              : Stream.of(message.id());
      case MessageEffect.DeliveryChanged change -> Stream.of(change.message());
      case MessageEffect.RepliedEarly early -> Stream.of(early.reply().reply().message());
      default -> Stream.empty();
    };
  }

  private Optional<Entry> entryOf(StatementId id) {
    return Optional.ofNullable(changed.getOrDefault(id, fullCopy.get(id)));
  }

  public Optional<LineMessage> find(StatementId id) {
    return entryOf(id).map(Entry::message);
  }

  /** Returns the messages in the order of the record, for each party. */
  public Stream<LineMessage> stream() {
    return Stream.concat(
            fullCopy.values().stream().map(each -> changed.getOrDefault(each.message().id(), each)),
            changed.values().stream().filter(each -> !fullCopy.containsKey(each.message().id())))
        .map(Entry::message);
  }

  /** Returns a value that depends only on these messages, and computes it only once. */
  public <T> T derive(Class<T> type, Function<RecordedMessages, T> computation) {
    return type.cast(derivedByType.computeIfAbsent(type, _ -> computation.apply(this)));
  }

  public List<LineMessage> translationsOf(StatementId id) {
    return entryOf(id).map(Entry::translations).orElse(List.of());
  }

  /** Returns when this node received the entry of an urgent message. */
  public Optional<Instant> receivedAt(StatementId id) {
    return entryOf(id).map(Entry::receivedAt);
  }

  /** Returns when each STOP was lifted whose lifting is no longer among the messages. */
  public Map<StatementId, Long> evictedLiftTimesUs() {
    return evictedLiftTimesUs;
  }
}
