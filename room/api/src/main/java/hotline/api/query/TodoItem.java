package hotline.api.query;

import hotline.api.alarm.PagingTopic;
import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.view.CallViews;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.OpenItems.Flood;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An item of the officers' to-do list. It holds only values, so showing it never runs a query.
 *
 * @param key identifies what an officer acknowledges. An item sounds again if its key changes, and
 *     also if it ends and later returns with the same key. Items whose keys are equal up to the
 *     colon share one quota of rows beside a page.
 * @param subject what the item is about, of the type that its kind states; for a flood, its newest
 *     message
 */
public record TodoItem(
    ItemKind kind,
    String key,
    @Nullable Object subject,
    Sentence title,
    Rank rank,
    Severity severity,
    State state,
    Facts facts) {
  /** Precedes the id of another party's message in the {@link #id} of its item. */
  public static final String MESSAGE_ID_PREFIX = "message-";

  /** How long information counts as recent. */
  private static final Duration INFORMATION_PROMINENCE = Duration.ofMinutes(5);

  /**
   * The optional properties of an item.
   *
   * @param raised when the item began. If its rule does not know, the list supplies the time at
   *     which it first contained the item.
   * @param time the deadline or start to which its timer counts
   * @param milestone what happens at that time, if the item's kind does not decide that
   * @param party the party whose message, call, flight or suspension it is
   * @param statementId the id by which a handover refers to it
   * @param flood the flood that it summarises
   * @param section its section while it is silent, if its rank does not decide that
   * @param cause identifies a cause that the item may share with others; see {@link #withCause}
   * @param parts the items of the alerts that its card groups; otherwise empty
   */
  public record Facts(
      @Nullable Instant raised,
      @Nullable Instant time,
      @Nullable Milestone milestone,
      @Nullable String party,
      @Nullable String statementId,
      @Nullable Flood flood,
      @Nullable TodoSection section,
      @Nullable String cause,
      List<TodoItem> parts) {}

  /** The take-off before which a conflict has to be decided. */
  public enum Milestone {
    OUR_TAKE_OFF,
    THEIR_TAKE_OFF
  }

  /** The degrees of urgency, in order. */
  public enum Rank {
    /** Unanswered alarms and losses of separation, which need action now. */
    IMMEDIATE,
    /** A STOP or DISTRESS that has been answered and is still in effect. */
    STOP,
    /** Everything that has a deadline. */
    DUE,
    /** Ongoing conditions without a deadline, such as a suspension or a fault. */
    STANDING,
    /** Items that can wait. */
    LATER,
    /** Events that ended without being acknowledged. */
    PAST
  }

  /** Whether an item sounds, and whether it can be acknowledged. */
  public enum State {
    /** Sounds until it is acknowledged. */
    UNACCEPTED,
    /** Is silent, and can be acknowledged. */
    UNSEEN,
    ACCEPTED,
    /** Is silent, and needs no acknowledgement. */
    QUIET
  }

  /** Creates an item with the rank, severity and state that its kind states. */
  public static TodoItem of(ItemKind kind, String key, @Nullable Object subject, Sentence title) {

    Facts none = new Facts(null, null, null, null, null, null, null, null, List.of());
    return new TodoItem(
        kind,
        key,
        kind.subjectType.cast(subject),
        title,
        kind.rank,
        kind.severity,
        kind.state,
        none);
  }

  public TodoItem withKey(String next) {
    return new TodoItem(kind, next, subject, title, rank, severity, state, facts);
  }

  public TodoItem withTitle(Sentence next) {
    return new TodoItem(kind, key, subject, next, rank, severity, state, facts);
  }

  public TodoItem withRank(Rank next) {
    return new TodoItem(kind, key, subject, title, next, severity, state, facts);
  }

  public TodoItem withSeverity(Severity next) {
    return new TodoItem(kind, key, subject, title, rank, next, state, facts);
  }

  public TodoItem withState(State next) {
    return new TodoItem(kind, key, subject, title, rank, severity, next, facts);
  }

  private TodoItem withFacts(Facts next) {
    return new TodoItem(kind, key, subject, title, rank, severity, state, next);
  }

  public TodoItem withRaised(@Nullable Instant next) {
    return withFacts(
        new Facts(
            next,
            facts.time,
            facts.milestone,
            facts.party,
            facts.statementId,
            facts.flood,
            facts.section,
            facts.cause,
            facts.parts));
  }

  public TodoItem withTime(@Nullable Instant next) {
    return withTime(next, null);
  }

  public TodoItem withTime(@Nullable Instant next, @Nullable Milestone milestone) {
    return withFacts(
        new Facts(
            facts.raised,
            next,
            milestone,
            facts.party,
            facts.statementId,
            facts.flood,
            facts.section,
            facts.cause,
            facts.parts));
  }

  public TodoItem withParty(@Nullable String next) {
    return withFacts(
        new Facts(
            facts.raised,
            facts.time,
            facts.milestone,
            next,
            facts.statementId,
            facts.flood,
            facts.section,
            facts.cause,
            facts.parts));
  }

  public TodoItem withStatement(@Nullable String next) {
    return withFacts(
        new Facts(
            facts.raised,
            facts.time,
            facts.milestone,
            facts.party,
            next,
            facts.flood,
            facts.section,
            facts.cause,
            facts.parts));
  }

  public TodoItem withFlood(@Nullable Flood next) {
    return withFacts(
        new Facts(
            facts.raised,
            facts.time,
            facts.milestone,
            facts.party,
            facts.statementId,
            next,
            facts.section,
            facts.cause,
            facts.parts));
  }

  public TodoItem inSection(@Nullable TodoSection next) {
    return withFacts(
        new Facts(
            facts.raised,
            facts.time,
            facts.milestone,
            facts.party,
            facts.statementId,
            facts.flood,
            next,
            facts.cause,
            facts.parts));
  }

  /**
   * Names the item's cause. Only one of the items that have the same cause sounds, and
   * acknowledging any of them silences all. The others remain listed until they are acknowledged
   * themselves.
   */
  public TodoItem withCause(@Nullable String next) {
    return withFacts(
        new Facts(
            facts.raised,
            facts.time,
            facts.milestone,
            facts.party,
            facts.statementId,
            facts.flood,
            facts.section,
            next,
            facts.parts));
  }

  /** Returns a copy that groups several items in one card. It has the ids of the first item. */
  public TodoItem withParts(List<TodoItem> next) {
    return withFacts(
        new Facts(
            facts.raised,
            facts.time,
            facts.milestone,
            facts.party,
            facts.statementId,
            facts.flood,
            facts.section,
            facts.cause,
            List.copyOf(next)));
  }

  /** Returns the items that this card groups, or else only this item. */
  public List<TodoItem> parts() {
    return facts.parts.isEmpty() ? List.of(this) : facts.parts;
  }

  /**
   * Returns the id under which the API and every pager know the item. It stays the same when the
   * item escalates, and reveals nothing about a flight.
   */
  public String id() {
    return switch (subject) {
      case Message message when isIncoming() && flood() == null -> MESSAGE_ID_PREFIX + message.id();
      case CallViews.VoiceCall call -> "call-" + call.id();
      case TrafficViews.Alert alert -> idOf(alert);
      case ProximityViews.Warning warning -> idOf(warning);
      case FlightViews.Conflict conflict -> opaqueId(conflict.ownEntity() + conflict.otherEntity());
      case null, default -> occurrenceId();
    };
  }

  /** Returns the id of an alert's item. */
  public static String idOf(TrafficViews.Alert alert) {
    return "traffic-" + alert.number();
  }

  /** Returns the id of a proximity warning's item. Its number alone may be reused. */
  public static String idOf(ProximityViews.Warning warning) {
    return "proximity-" + warning.raised().getEpochSecond() + "-" + warning.number();
  }

  /** Returns the id under which this occurrence is acknowledged. It changes with the key. */
  public String occurrenceId() {
    return opaqueId(parts().getFirst().key);
  }

  /** Returns the text with which the occurrence ids of a topic begin. */
  public static String idPrefixOf(PagingTopic topic) {
    return topic.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-";
  }

  private String opaqueId(String name) {
    return occurrenceIdOf(kind.topic, name);
  }

  /**
   * Returns the {@link #occurrenceId} of the item with the given key, whose kind has this topic.
   */
  public static String occurrenceIdOf(PagingTopic topic, String name) {
    return idPrefixOf(topic) + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
  }

  public PagingTopic topic() {
    return subject instanceof PositionViews.ReportedAlert alert && alert.aircraft() == null
        ? PagingTopic.PROXIMITY
        : kind.topic;
  }

  /** Returns the subject, which must have the type that the item's kind states. */
  public <T> T subjectAs(Class<T> type) {
    return type.cast(Objects.requireNonNull(subject));
  }

  /** Returns when the item began. Every item that has been read from the list has this time. */
  public Instant raised() {
    return Objects.requireNonNull(facts.raised);
  }

  public @Nullable Instant time() {
    return facts.time;
  }

  public @Nullable String statementId() {
    return facts.statementId;
  }

  public @Nullable Flood flood() {
    return facts.flood;
  }

  /** Returns whether the item reports an event that needs no action, such as an answer. */
  public boolean isInformation() {
    return rank == Rank.STANDING && severity == Severity.MINOR && canBeAcknowledged();
  }

  /**
   * Returns the section in which the item is listed. Every item that sounds is a card, except for
   * the conflicts that an item of the kind {@code CONFLICT_BATCH} represents, and for information
   * that is no longer recent, which must not stand above an imminent conflict.
   */
  public TodoSection section(Instant now) {
    if (isInformation() && facts.section == null) {
      boolean recent = raised().plus(INFORMATION_PROMINENCE).isAfter(now);
      if (sounds()) {
        return recent ? TodoSection.ACT_NOW : TodoSection.INFORMATION;
      }
      return recent ? TodoSection.INFORMATION : TodoSection.LATER;
    }
    if (sounds() && !isConflict()) {
      return TodoSection.ACT_NOW;
    }
    if (facts.section != null) {
      return facts.section;
    }
    return switch (rank) {
      case IMMEDIATE, STOP -> TodoSection.ACT_NOW;
      case DUE ->
          facts.time == null || TodoSection.isImminent(facts.time, now)
              ? TodoSection.ACT_NOW
              : TodoSection.LATER;
      case STANDING -> state == State.UNSEEN ? TodoSection.ACT_NOW : TodoSection.ONGOING;
      case LATER, PAST -> TodoSection.LATER;
    };
  }

  public boolean sounds() {
    return state == State.UNACCEPTED;
  }

  public boolean canBeAcknowledged() {
    return sounds() || state == State.UNSEEN;
  }

  /** Returns whether this is an incoming call that still sounds. */
  public boolean isRing() {
    return sounds() && kind == ItemKind.INCOMING_CALL;
  }

  /** Returns whether this is a keep-out, which is listed after a plain STOP of the same urgency. */
  public boolean isKeepOut() {
    return kind == ItemKind.KEEP_OUT
        || (subject instanceof Message message && message.understood().keepOut() != null);
  }

  /** Returns whether this is a danger that a check of live traffic has found. */
  public boolean isDanger() {
    return kind.topic == PagingTopic.TRAFFIC
        || kind.topic == PagingTopic.PROXIMITY
        || kind.subjectType == StripViews.AircraftDanger.class;
  }

  public boolean isConflict() {
    return subject instanceof FlightViews.Conflict;
  }

  /** Returns whether this is another party's message, or a flood of them. */
  public boolean isIncoming() {
    return subject instanceof Message message && !message.own();
  }

  /** Returns the other party's single message that is acknowledged with this item, or null. */
  public @Nullable Message incomingMessage() {
    return isIncoming() && flood() == null ? subjectAs(Message.class) : null;
  }

  /**
   * Returns whether this is an unacknowledged alarm message. Only a signed receipt acknowledges it.
   */
  public boolean isAlarm() {
    Message message = incomingMessage();
    return message != null && message.alarm() == MessageAlarm.UNACCEPTED;
  }

  /** Returns the part of the key before its colon. */
  public String groupKey() {
    return key.substring(0, key.indexOf(':'));
  }
}
