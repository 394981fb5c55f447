package hotline.line.message;

import hotline.record.statement.StatementId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Retains STOP and DISTRESS messages that newer messages have evicted from memory, so that they can
 * still be displayed while they are in effect. No rule and no outcome depends on them. A STOP is
 * retained here until the message that lifts it is also evicted.
 *
 * <p>The message that lifts a STOP can be recorded before the STOP itself, and is then evicted
 * first. In that case its time is retained here until the STOP is evicted as well.
 */
public final class EvictedStops {
  /**
   * The maximum number of evicted STOP and DISTRESS messages that are retained per party and mode.
   * The oldest is dropped first.
   */
  private static final int MESSAGES_PER_SENDER_MAX = 32;

  private final Map<StatementId, LineMessage> stops = new LinkedHashMap<>();

  /**
   * The times at which STOPs were lifted, keyed by the id of the STOP. A STOP is listed only if it
   * is still in memory and the message that lifted it has been evicted.
   */
  private final Map<StatementId, Long> liftTimesUsByStop = new LinkedHashMap<>();

  /**
   * The evicted messages that lift a STOP or DISTRESS which has not been recorded yet. Each waits
   * here until the message that it lifts is recorded.
   */
  private final Map<StatementId, LineMessage> liftMessagesAwaitingStop = new LinkedHashMap<>();

  EvictedStops() {}

  /** Returns the retained STOP and DISTRESS messages, in the order of their eviction. */
  public List<LineMessage> allRetainedStops() {
    return List.copyOf(stops.values());
  }

  public Optional<LineMessage> find(StatementId id) {
    return Optional.ofNullable(stops.get(id));
  }

  /**
   * Returns the times at which STOPs were lifted, keyed by the id of the STOP. A STOP is listed
   * only if it is still in memory and the message that lifted it has been evicted.
   */
  public Map<StatementId, Long> liftTimesUsByStop() {
    return Map.copyOf(liftTimesUsByStop);
  }

  /**
   * Handles a newly recorded message. If it is a STOP or DISTRESS, and the message that lifts it
   * has already been evicted, stores the time at which it was lifted.
   */
  void onMessageRecorded(LineMessage message) {
    if (LiftText.staysInEffectUntilLifted(message.kind())) {
      for (LineMessage lifting : List.copyOf(liftMessagesAwaitingStop.values())) {
        if (liftsStop(lifting, message)) {
          liftTimesUsByStop.merge(message.id(), lifting.saidUs(), Math::min);
          liftMessagesAwaitingStop.remove(lifting.id());
        }
      }
    }
  }

  /**
   * Handles a message that has been evicted from memory. A STOP or DISTRESS that may still be in
   * effect is retained. If the message lifts a STOP or DISTRESS, that one is marked as lifted.
   *
   * @param messagesInMemory the messages that remain in memory
   */
  void onMessageEvicted(LineMessage message, Messages messagesInMemory) {
    if (LiftText.staysInEffectUntilLifted(message.kind())
        && liftTimesUsByStop.remove(message.id()) == null) {
      addAndDropOldestOfSender(stops, message);
    }
    if (message.meaning() instanceof MessageMeaning.Lifting(StatementId id)) {
      LineMessage stop = messagesInMemory.message(id).or(() -> find(id)).orElse(null);
      if (stop == null) {
        addAndDropOldestOfSender(liftMessagesAwaitingStop, message);
      } else if (liftsStop(message, stop) && stops.remove(id) == null) {
        liftTimesUsByStop.merge(id, message.saidUs(), Math::min);
      }
    }
  }

  private static void addAndDropOldestOfSender(
      Map<StatementId, LineMessage> messages, LineMessage message) {
    messages.put(message.id(), message);
    List<LineMessage> fromSameSender =
        messages.values().stream().filter(each -> hasSameSender(each, message)).toList();
    if (fromSameSender.size() > MESSAGES_PER_SENDER_MAX) {
      messages.remove(fromSameSender.getFirst().id());
    }
  }

  private static boolean liftsStop(LineMessage lifting, LineMessage stop) {
    return LiftText.staysInEffectUntilLifted(stop.kind())
        && hasSameSender(stop, lifting)
        && lifting.meaning().equals(new MessageMeaning.Lifting(stop.id()))
        && reachesAllAddressees(lifting, stop);
  }

  /**
   * Adds a reply to the evicted STOP or DISTRESS that it answers, if that message is retained here.
   * The reply is an {@link EarlyReply} because the rules do not distinguish an evicted message from
   * one that is not yet recorded.
   */
  void onReply(EarlyReply reply) {
    find(reply.reply().message())
        .filter(stop -> stop.isAddressedTo(reply.party()) && stop.mode() == reply.mode())
        .flatMap(stop ->
            stop.deliveryTo(reply.party())
                .withReply(reply.reply(), reply.statement(), reply.timeUs(), reply.mode())
                .map(stop::withDelivery))
        .ifPresent(stop -> stops.put(stop.id(), stop));
  }

  private static boolean hasSameSender(LineMessage one, LineMessage other) {
    return one.party().equals(other.party()) && one.mode() == other.mode();
  }

  private static boolean reachesAllAddressees(LineMessage lift, LineMessage stop) {
    return lift.body().to().equals(stop.body().to())
        || stop.addressed().stream().allMatch(each -> lift.isAddressedTo(each.party()));
  }
}
