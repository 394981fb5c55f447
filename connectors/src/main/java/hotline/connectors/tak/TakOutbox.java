package hotline.connectors.tak;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which event to send to the TAK server next. It holds the state that the clients should
 * show, not a queue of changes, so it does not grow during an outage and never sends an outdated
 * event.
 *
 * <p>The protocol has no receipts, and a disconnected client misses whatever is sent meanwhile.
 * Every item is therefore resent periodically, and sent again on each new connection. A withdrawal
 * is repeated until it has been sent over a single connection for the duration of {@link
 * CotEvents#EVENT_LIFETIME}. By then, the original item has expired on every server. Emergencies
 * and their cancellations precede all shapes.
 *
 * <p>Times in nanoseconds come from a monotonic clock. This class is thread-safe.
 */
final class TakOutbox {
  static final Duration EMERGENCY_RESEND_INTERVAL = Duration.ofSeconds(30);
  static final Duration SHAPE_RESEND_INTERVAL = Duration.ofSeconds(60);

  /**
   * The maximum number of ended items for which the outbox continues to resend a removal or
   * cancellation event. The limit applies separately to shapes and to emergencies, and the oldest
   * items are dropped first.
   */
  static final int PENDING_WITHDRAWALS_MAX = 4_000;

  private enum State {
    SHOWN,
    /**
     * The node cannot determine whether the shape or emergency is still in effect, so it neither
     * resends the item nor removes it from the TAK clients.
     */
    UNKNOWN,
    WITHDRAWN
  }

  private static final class Entry {
    private final TakItem.Identity identity;
    private final State state;
    private final @Nullable TakItem item;

    /**
     * Whether {@link TakOutbox#takeNext} has returned this entry for sending since the current
     * connection to the TAK server was opened.
     */
    private boolean takenForSending;

    /** Whether the entry's events have been written to the current connection. */
    private boolean writtenToConnection;

    private long firstSendAttemptAtNs;
    private long lastSendAttemptAtNs;

    Entry(TakItem.Identity identity, State state, @Nullable TakItem item) {
      this.identity = identity;
      this.state = state;
      this.item = item;
    }

    boolean isDue(long nowNs) {
      Duration renewal =
          identity.isForEmergency() ? EMERGENCY_RESEND_INTERVAL : SHAPE_RESEND_INTERVAL;
      return state != State.UNKNOWN
          && (!takenForSending || nowNs - lastSendAttemptAtNs >= renewal.toNanos());
    }

    /**
     * Returns whether this entry has priority over {@code other}. Emergencies precede shapes, and
     * new or changed items precede periodic resends.
     */
    boolean hasPriorityOver(Entry other) {
      if (identity.isForEmergency() != other.identity.isForEmergency()) {
        return identity.isForEmergency();
      }
      if (takenForSending != other.takenForSending) {
        return !takenForSending;
      }
      return takenForSending
          ? lastSendAttemptAtNs - other.lastSendAttemptAtNs < 0
          : state == State.SHOWN && other.state == State.WITHDRAWN;
    }
  }

  /**
   * The encoded events that show, refresh or withdraw one shape or emergency.
   *
   * @param onWritten to be called once the events have been written to the connection
   */
  record Batch(List<byte[]> events, Runnable onWritten) {}

  /**
   * The numbers of active shapes and emergencies that have been written to the current connection.
   */
  record SentCounts(long shapes, long emergencies) {}

  private final CotEvents eventEncoder;
  private final Map<String, Entry> entriesByUid = new LinkedHashMap<>();

  /**
   * Creates an outbox.
   *
   * @param possiblyShown the items that the node may have sent before it was restarted
   */
  TakOutbox(CotEvents eventEncoder, Collection<TakItem.Identity> possiblyShown) {
    this.eventEncoder = eventEncoder;
    possiblyShown.forEach(each -> put(each, State.UNKNOWN, null));
  }

  /**
   * Sets the emergencies or the shapes that TAK clients should show. The items of the other type
   * are not affected.
   *
   * @param emergencies true if {@code current} contains the emergencies, false if it contains the
   *     shapes
   * @param current all items of that type that apply now
   * @param hasEnded tests whether an earlier item that is missing from {@code current} has
   *     certainly ended. An item that has ended is withdrawn from the clients. For any other
   *     missing item, nothing is sent.
   */
  synchronized void replaceItems(
      boolean emergencies, List<? extends TakItem> current, Predicate<TakItem.Identity> hasEnded) {
    Set<String> currentUids = new HashSet<>();
    for (TakItem item : current) {
      currentUids.add(item.identity().uid());
      Entry known = entriesByUid.get(item.identity().uid());
      if (known == null || !item.equals(known.item)) {
        put(item.identity(), State.SHOWN, item);
      }
    }
    for (Entry entry : List.copyOf(entriesByUid.values())) {
      if (entry.identity.isForEmergency() == emergencies
          && entry.state != State.WITHDRAWN
          && !currentUids.contains(entry.identity.uid())) {
        put(entry.identity, hasEnded.test(entry.identity) ? State.WITHDRAWN : State.UNKNOWN, null);
      }
    }
    List<Entry> withdrawn =
        entriesByUid.values().stream()
            .filter(each -> each.identity.isForEmergency() == emergencies)
            .filter(each -> each.state == State.WITHDRAWN)
            .toList();
    withdrawn
        .subList(0, Math.max(0, withdrawn.size() - PENDING_WITHDRAWALS_MAX))
        .forEach(each -> entriesByUid.remove(each.identity.uid()));
  }

  private void put(TakItem.Identity identity, State state, @Nullable TakItem item) {
    entriesByUid.remove(identity.uid());
    entriesByUid.put(identity.uid(), new Entry(identity, state, item));
  }

  /**
   * Returns every shape and emergency that a TAK client may still show, including those whose
   * removal is still being sent.
   */
  synchronized Set<TakItem.Identity> itemsPossiblyShownByClients() {
    return entriesByUid.values().stream()
        .map(entry -> entry.identity)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns the emergencies that have not been cancelled. */
  synchronized List<TakItem.Identity> uncancelledEmergencies() {
    return entriesByUid.values().stream()
        .filter(entry -> entry.identity.isForEmergency() && entry.state != State.WITHDRAWN)
        .map(entry -> entry.identity)
        .toList();
  }

  /** Schedules all items to be sent again, because the previous connection may have lost events. */
  synchronized void resendAll() {
    for (Entry entry : entriesByUid.values()) {
      entry.takenForSending = false;
      entry.writtenToConnection = false;
    }
  }

  /**
   * Returns the events of the highest-priority item that is due to be sent, or empty if none is
   * due.
   */
  synchronized Optional<Batch> takeNext(Instant now, long nowNs) {
    Entry next = null;
    for (Iterator<Entry> all = entriesByUid.values().iterator(); all.hasNext(); ) {
      Entry entry = all.next();
      if (entry.state == State.WITHDRAWN
          && entry.takenForSending
          && entry.lastSendAttemptAtNs - entry.firstSendAttemptAtNs
              >= CotEvents.EVENT_LIFETIME.toNanos()) {
        all.remove();
      } else if (entry.isDue(nowNs) && (next == null || entry.hasPriorityOver(next))) {
        next = entry;
      }
    }
    if (next == null) {
      return Optional.empty();
    }
    Entry chosen = next;
    List<byte[]> encoded = encode(chosen, now);
    chosen.firstSendAttemptAtNs = chosen.takenForSending ? chosen.firstSendAttemptAtNs : nowNs;
    chosen.lastSendAttemptAtNs = nowNs;
    chosen.takenForSending = true;
    return Optional.of(new Batch(encoded, () -> markWritten(chosen)));
  }

  private synchronized void markWritten(Entry entry) {
    entry.writtenToConnection = entry.takenForSending;
  }

  private List<byte[]> encode(Entry entry, Instant now) {
    TakItem.Identity identity = entry.identity;
    String message = identity.message();
    if (message == null) {
      return List.of(
          entry.item instanceof TakItem.Shape shape
              ? eventEncoder.encodeShape(shape, now)
              : eventEncoder.encodeShapeRemoval(identity, now));
    }
    // Not every client shows an emergency prominently, so a chat message accompanies it.
    byte[] event;
    byte[] chat;
    if (entry.item instanceof TakItem.Emergency emergency) {
      event = eventEncoder.encodeEmergency(emergency, now);
      chat = eventEncoder.encodeChat(message, emergency.remarks(), identity.mode(), now);
    } else {
      event = eventEncoder.encodeEmergencyCancellation(identity, now);
      String text = identity.title() + " is no longer in effect.";
      chat = eventEncoder.encodeChat(message + "-ended", text, identity.mode(), now);
    }
    return entry.takenForSending ? List.of(event) : List.of(event, chat);
  }

  synchronized SentCounts sentCounts() {
    List<Entry> sent =
        entriesByUid.values().stream()
            .filter(entry -> entry.state == State.SHOWN && entry.writtenToConnection)
            .toList();
    long emergencies = sent.stream().filter(entry -> entry.identity.isForEmergency()).count();
    return new SentCounts(sent.size() - emergencies, emergencies);
  }
}
