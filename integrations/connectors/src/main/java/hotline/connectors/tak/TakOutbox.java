package hotline.connectors.tak;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * <p>A server may close the connection on an event that it does not accept. The items that it had
 * not confirmed by then become suspects. On the next connection, each suspect is sent as a trial:
 * alone, and followed by a ping. An item whose trial fails {@link #FAILED_TRIALS_MAX} times is set
 * aside, and is then retried only rarely. An emergency that is not a suspect never waits for a
 * trial.
 *
 * <p>Times in nanoseconds come from a monotonic clock. This class is thread-safe.
 */
final class TakOutbox {
  private static final Logger LOG = LoggerFactory.getLogger(TakOutbox.class);

  static final Duration EMERGENCY_RESEND_INTERVAL = Duration.ofSeconds(30);
  static final Duration SHAPE_RESEND_INTERVAL = Duration.ofSeconds(60);

  /**
   * The maximum number of ended items for which the outbox continues to resend a removal or
   * cancellation event. The limit applies separately to shapes and to emergencies, and the oldest
   * items are dropped first.
   */
  static final int PENDING_WITHDRAWALS_MAX = 4_000;

  static final int FAILED_TRIALS_MAX = 3;

  /**
   * The interval between two trials of items that have been set aside. It applies to all of them
   * together, because each trial is likely to interrupt the connection.
   */
  static final Duration SET_ASIDE_TRIAL_INTERVAL = Duration.ofMinutes(2);

  /** How long a trial delays other items if the server does not confirm it. */
  private static final Duration TRIAL_TIMEOUT = Duration.ofSeconds(3);

  private static final int UNCONFIRMED_BATCHES_MAX = 256;

  /**
   * The order of sending. Emergencies precede shapes, except that an item whose trial has failed
   * follows all others. New or changed items precede periodic resends.
   */
  private static final Comparator<Entry> MOST_URGENT_FIRST =
      Comparator.<Entry, Boolean>comparing(each -> each.failedTrials > 0)
          .thenComparing(Entry::isSetAside)
          .thenComparing(each -> !each.isSetAside() && !each.identity.isForEmergency())
          .thenComparingInt(each -> each.failedTrials)
          .thenComparing(each -> each.suspect)
          .thenComparing(each -> each.takenForSending)
          .thenComparing((first, second) ->
              first.takenForSending
                  ? Long.signum(first.lastSendAttemptAtNs - second.lastSendAttemptAtNs)
                  : first.state.compareTo(second.state));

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

    /** Whether the entry was unconfirmed when a connection was lost, and is not confirmed yet. */
    private boolean suspect;

    private int failedTrials;

    /** Whether an emergency is sent without its free text, which may be what the server rejects. */
    private boolean textOmitted;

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

    boolean isSetAside() {
      return failedTrials >= FAILED_TRIALS_MAX;
    }

    /** Returns the name by which a TAK user would know the item. */
    String name() {
      if (item instanceof TakItem.Shape shape) {
        return shape.label();
      }
      return identity.isForEmergency() ? identity.title() : identity.uid();
    }
  }

  /**
   * The encoded events that show, refresh or withdraw one shape or emergency.
   *
   * @param number the position in the order of sending, for {@link #confirmThrough}
   * @param needsPing whether a ping should follow at once, to confirm the events
   * @param onWritten to be called once the events have been written to the connection
   */
  record Batch(List<byte[]> events, long number, boolean needsPing, Runnable onWritten) {}

  /**
   * A batch that the server may not have read.
   *
   * @param isTrial whether it is a suspect that was sent after the server had confirmed all earlier
   *     batches
   */
  private record Unconfirmed(Entry entry, long number, long sentAtNs, boolean isTrial) {}

  /**
   * The numbers of active shapes and emergencies that have been written to the current connection.
   */
  record SentCounts(long shapes, long emergencies) {}

  private final CotEvents eventEncoder;
  private final Map<String, Entry> entriesByUid = new LinkedHashMap<>();
  private final Deque<Unconfirmed> unconfirmedBatches = new ArrayDeque<>();
  private long batchCount;

  /** When an item was last set aside, or was last retried after that. */
  private long lastSetAsideTrialAtNs;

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

  /** Records that the server has read all batches up to and including the given one. */
  synchronized void confirmThrough(long batchNumber) {
    while (!unconfirmedBatches.isEmpty() && unconfirmedBatches.getFirst().number() <= batchNumber) {
      Entry entry = unconfirmedBatches.removeFirst().entry();
      entry.suspect = false;
      entry.failedTrials = 0;
    }
  }

  /**
   * Makes suspects of the unconfirmed items, after a connection has been lost on which the server
   * answered pings. Returns whether an emergency is among them.
   */
  synchronized boolean suspectUnconfirmedItems(long nowNs) {
    Unconfirmed oldest = unconfirmedBatches.peekFirst();
    if (oldest != null && oldest.isTrial()) {
      Entry failed = oldest.entry();
      failed.failedTrials++;
      failed.textOmitted |= failed.failedTrials == FAILED_TRIALS_MAX - 1;
      if (failed.isSetAside()) {
        lastSetAsideTrialAtNs = nowNs;
      }
    }
    unconfirmedBatches.forEach(each -> each.entry().suspect = true);
    return unconfirmedBatches.stream().anyMatch(each -> each.entry().identity.isForEmergency());
  }

  /** Returns the names of the items that have been set aside, beginning with the emergencies. */
  synchronized List<String> setAsideItems() {
    return entriesByUid.values().stream()
        .filter(Entry::isSetAside)
        .sorted(Comparator.comparing(each -> !each.identity.isForEmergency()))
        .map(Entry::name)
        .toList();
  }

  /** Makes the next trial of an item that has been set aside due at once. */
  synchronized void retrySetAsideItem(long nowNs) {
    lastSetAsideTrialAtNs = nowNs - SET_ASIDE_TRIAL_INTERVAL.toNanos();
  }

  /** Schedules all items to be sent again, because the previous connection may have lost events. */
  synchronized void resendAll() {
    unconfirmedBatches.clear();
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
      } else if (entry.isDue(nowNs)
          && (!entry.isSetAside()
              || nowNs - lastSetAsideTrialAtNs >= SET_ASIDE_TRIAL_INTERVAL.toNanos())
          && (next == null || MOST_URGENT_FIRST.compare(entry, next) < 0)) {
        next = entry;
      }
    }
    return next == null || mustAwaitConfirmation(next, nowNs)
        ? Optional.empty()
        : Optional.of(take(next, now, nowNs));
  }

  /** Returns whether sending an entry now would obscure which item the server rejects. */
  private boolean mustAwaitConfirmation(Entry entry, long nowNs) {
    Unconfirmed latest = unconfirmedBatches.peekLast();
    return latest != null
        && nowNs - latest.sentAtNs() < TRIAL_TIMEOUT.toNanos()
        && (entry.suspect || (latest.entry().suspect && !entry.identity.isForEmergency()));
  }

  private Batch take(Entry entry, Instant now, long nowNs) {
    List<byte[]> encoded;
    try {
      encoded = encode(entry, now);
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("an item for the TAK server cannot be encoded");
      entry.failedTrials = Math.max(entry.failedTrials + 1, FAILED_TRIALS_MAX);
      lastSetAsideTrialAtNs = nowNs;
      return new Batch(List.of(), batchCount, false, () -> {});
    }
    if (entry.isSetAside()) {
      lastSetAsideTrialAtNs = nowNs;
    }
    entry.firstSendAttemptAtNs = entry.takenForSending ? entry.firstSendAttemptAtNs : nowNs;
    entry.lastSendAttemptAtNs = nowNs;
    entry.takenForSending = true;
    boolean isTrial = entry.suspect && unconfirmedBatches.isEmpty();
    unconfirmedBatches.addLast(new Unconfirmed(entry, ++batchCount, nowNs, isTrial));
    if (unconfirmedBatches.size() > UNCONFIRMED_BATCHES_MAX) {
      confirmThrough(unconfirmedBatches.getFirst().number());
    }
    return new Batch(
        encoded,
        batchCount,
        entry.suspect || entry.identity.isForEmergency(),
        () -> markWritten(entry));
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
    if (entry.item instanceof TakItem.Emergency whole) {
      TakItem.Emergency emergency = entry.textOmitted ? whole.withoutText() : whole;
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
            .filter(entry ->
                entry.state == State.SHOWN && entry.writtenToConnection && !entry.isSetAside())
            .toList();
    long emergencies = sent.stream().filter(entry -> entry.identity.isForEmergency()).count();
    return new SentCounts(sent.size() - emergencies, emergencies);
  }
}
