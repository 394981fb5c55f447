package hotline.node.service.conflict;

import hotline.line.base.NoticeRef;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the conflicts that an officer has just accepted, by making a change in flight whose answer
 * showed them in full. They need no sound when the nodes find them a moment later. An acceptance is
 * for two exact versions, and is not stored. This class is thread-safe.
 */
public final class AcceptedConflicts {
  /** How long an acceptance counts. A conflict that is found later may no longer be as shown. */
  private static final Duration LIFETIME = Duration.ofSeconds(30);

  private record Pair(NoticeRef own, NoticeRef other) {}

  private final InstantSource clock;
  private final Map<Pair, Instant> acceptedAtByPair = new ConcurrentHashMap<>();

  AcceptedConflicts(InstantSource clock) {
    this.clock = clock;
  }

  /** Replaces the flights with which a version of this party's flight is accepted to conflict. */
  public void set(NoticeRef own, Collection<NoticeRef> others) {
    acceptedAtByPair
        .entrySet()
        .removeIf(each -> each.getKey().own.equals(own) || !isRecent(each.getValue()));
    others.forEach(other -> acceptedAtByPair.put(new Pair(own, other), clock.instant()));
  }

  boolean contains(NoticeRef own, NoticeRef other) {
    Instant acceptedAt = acceptedAtByPair.get(new Pair(own, other));
    return acceptedAt != null && isRecent(acceptedAt);
  }

  private boolean isRecent(Instant at) {
    return Duration.between(at, clock.instant()).abs().compareTo(LIFETIME) < 0;
  }
}
