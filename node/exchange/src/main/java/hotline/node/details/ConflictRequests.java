package hotline.node.details;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.base.BoundedMap;
import hotline.node.details.ConflictTracker.PairState;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the CONFLICT messages, with which the parties ask each other to move.
 *
 * <p>A request concerns one version of each flight. Once it has been answered, it continues to
 * apply to later versions for as long as {@link PairComparison} finds that their conflict is no
 * worse. A message about the present versions always takes precedence. If two nodes judge a
 * conflict differently, the one that finds it worse therefore either has to move, or sends a
 * request that the other node follows.
 *
 * <p>This class is thread-safe.
 */
public final class ConflictRequests {
  private static final int PAIRS_MAX = 100_000;
  private static final int MESSAGES_PER_PAIR_MAX = 8;

  /**
   * The versions that the messages of a conflict name, and the party that is asked first.
   *
   * @param mustOwnNoticeMove whether this party's version is the later of the two
   */
  public record Request(NoticeRef own, NoticeRef other, boolean mustOwnNoticeMove) {}

  private record Message(StatementId id, String sender) {}

  private record Answer(String otherParty, boolean isOwn) {}

  /** The newest versions of two flights that a message has named, and the first answer to one. */
  private record Latest(Set<NoticeRef> versions, @Nullable Answer answer) {}

  private final Map<Set<NoticeRef>, List<Message>> messages = BoundedMap.evictingOldest(PAIRS_MAX);
  private final Map<Set<EntityId>, Latest> latest = BoundedMap.evictingOldest(PAIRS_MAX);

  /** The answered requests, by the later versions to which they continue to apply. */
  private final Map<Set<NoticeRef>, Request> continued = BoundedMap.evictingOldest(PAIRS_MAX);

  /** Returns a copy for a view of the past. */
  synchronized ConflictRequests copy() {
    var copy = new ConflictRequests();
    copy.messages.putAll(messages);
    copy.continued.putAll(continued);
    return copy;
  }

  /** Remembers a CONFLICT message about two versions. */
  public synchronized void add(NoticeRef first, NoticeRef second, StatementId id, String sender) {
    Set<NoticeRef> versions = versionsOf(first, second);
    List<Message> known = new ArrayList<>(messages.getOrDefault(versions, List.of()));
    var message = new Message(id, sender);
    if (known.size() < MESSAGES_PER_PAIR_MAX && !known.contains(message)) {
      known.add(message);
      messages.put(versions, List.copyOf(known));
    }
    latest.merge(
        flightsOf(versions),
        new Latest(versions, null),
        (before, added) -> sumOf(added.versions) > sumOf(before.versions) ? added : before);
  }

  /** Forgets a CONFLICT message, because the line's rules have refused it. */
  public synchronized void remove(NoticeRef first, NoticeRef second, StatementId id) {
    messages.computeIfPresent(
        versionsOf(first, second),
        (_, known) -> known.stream().filter(each -> !each.id.equals(id)).toList());
  }

  /**
   * Notes that a message between this party and another has been answered.
   *
   * @param isOwn whether this party has given the answer
   */
  public synchronized void onAnswered(
      NoticeRef first, NoticeRef second, String otherParty, boolean isOwn) {
    Set<NoticeRef> versions = versionsOf(first, second);
    latest.replace(
        flightsOf(versions),
        new Latest(versions, null),
        new Latest(versions, new Answer(otherParty, isOwn)));
  }

  /** Returns the latest request of a pair, if it is answered and names earlier versions. */
  synchronized Optional<Request> findAnsweredBefore(PairState pair) {
    Set<NoticeRef> present = versionsOf(pair.own(), pair.other());
    Latest asked = latest.get(flightsOf(present));
    if (asked == null
        || asked.answer == null
        || !asked.answer.otherParty.equals(pair.otherParty())
        || asked.versions.equals(present)) {
      return Optional.empty();
    }
    Map<EntityId, NoticeRef> byFlight =
        asked.versions.stream().collect(Collectors.toMap(NoticeRef::entity, each -> each));
    return Optional.of(
        new Request(
            byFlight.getOrDefault(pair.own().entity(), pair.own()),
            byFlight.getOrDefault(pair.other().entity(), pair.other()),
            asked.answer.isOwn));
  }

  /** Sets or removes the earlier request that applies to a pair, and returns whether it changed. */
  synchronized boolean setContinued(PairState pair, Optional<Request> earlier) {
    Set<NoticeRef> versions = versionsOf(pair.own(), pair.other());
    Request before =
        earlier.isPresent() ? continued.put(versions, earlier.get()) : continued.remove(versions);
    return !earlier.equals(Optional.ofNullable(before));
  }

  /** Notes that two flights no longer conflict, so that a conflict that returns is asked again. */
  synchronized void onResolved(PairState pair) {
    latest.remove(flightsOf(versionsOf(pair.own(), pair.other())));
  }

  /** Returns the request that applies to a pair, whether or not it has been sent. */
  public synchronized Request requestOf(PairState pair) {
    return findContinued(pair.own(), pair.other())
        .orElseGet(() -> new Request(pair.own(), pair.other(), pair.mustOwnNoticeMove()));
  }

  /** Returns a party's CONFLICT messages that apply to two versions, in order of arrival. */
  public synchronized List<StatementId> messagesOf(NoticeRef own, NoticeRef other, String sender) {
    Set<NoticeRef> versions =
        findContinued(own, other)
            .map(each -> versionsOf(each.own, each.other))
            .orElseGet(() -> versionsOf(own, other));
    return messages.getOrDefault(versions, List.of()).stream()
        .filter(each -> each.sender.equals(sender))
        .map(Message::id)
        .toList();
  }

  private Optional<Request> findContinued(NoticeRef own, NoticeRef other) {
    Set<NoticeRef> versions = versionsOf(own, other);
    return Optional.ofNullable(continued.get(versions))
        .filter(_ -> messages.getOrDefault(versions, List.of()).isEmpty());
  }

  private static Set<NoticeRef> versionsOf(NoticeRef first, NoticeRef second) {
    return first.equals(second) ? Set.of(first) : Set.of(first, second);
  }

  private static Set<EntityId> flightsOf(Set<NoticeRef> versions) {
    return versions.stream().map(NoticeRef::entity).collect(Collectors.toUnmodifiableSet());
  }

  private static long sumOf(Set<NoticeRef> versions) {
    return versions.stream().mapToLong(NoticeRef::version).sum();
  }
}
