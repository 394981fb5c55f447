package hotline.node.service.plan;

import hotline.line.base.NoticeRef;
import hotline.node.service.plan.ProposedPlan.Move;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Decides in which order the moves of a plan are signed, and how many of them may wait for the
 * record at once.
 *
 * <p>A move is signed only after the moves that it requires are recorded. Flights that swap places
 * require each other, so one of them has to go first. Such moves are signed strictly one at a time,
 * so that a failure leaves no more swaps unfinished than necessary.
 *
 * <p>The first move is signed alone, and each recorded move allows one more to wait. If the host is
 * unavailable from the start, only one amendment is therefore left in the outbox.
 *
 * <p>This class is not thread-safe.
 */
final class MoveQueue {
  static final int SIGNED_MOVES_MAX = 16;

  /** The moves that are not recorded yet, each after its requirements where that is possible. */
  private final SequencedMap<NoticeRef, Move> unrecorded = new LinkedHashMap<>();

  private final Set<NoticeRef> signed = new HashSet<>();

  /** The flights whose airspace a signed move has taken, and whose own moves are not recorded. */
  private final Set<NoticeRef> displaced = new HashSet<>();

  private int signedMovesLimit = 1;

  MoveQueue(List<Move> moves) {
    Map<NoticeRef, Move> unqueued = new LinkedHashMap<>();
    moves.forEach(each -> unqueued.put(each.flight(), each));
    moves.forEach(each -> addAfterRequirements(each.flight(), unqueued));
  }

  private void addAfterRequirements(NoticeRef flight, Map<NoticeRef, Move> unqueued) {
    Move move = unqueued.remove(flight);
    if (move != null) {
      move.requires().forEach(required -> addAfterRequirements(required, unqueued));
      unrecorded.put(flight, move);
    }
  }

  Collection<Move> unrecorded() {
    return Collections.unmodifiableCollection(unrecorded.values());
  }

  /** Returns a move that may be signed now, or empty if an outcome must be awaited first. */
  Optional<Move> nextToSign() {
    if (signed.isEmpty()) {
      return unrecorded.values().stream().findFirst();
    }
    if (signed.size() >= signedMovesLimit || !displaced.isEmpty()) {
      return Optional.empty();
    }
    return unrecorded.values().stream()
        .filter(each -> !signed.contains(each.flight()))
        .filter(each -> each.requires().stream().noneMatch(unrecorded::containsKey))
        .findFirst();
  }

  void onSigned(Move move) {
    signed.add(move.flight());
    move.requires().stream().filter(unrecorded::containsKey).forEach(displaced::add);
  }

  void onRecorded(Move move) {
    signed.remove(move.flight());
    displaced.remove(move.flight());
    unrecorded.remove(move.flight());
    signedMovesLimit = Math.min(SIGNED_MOVES_MAX, signedMovesLimit + 1);
  }

  /** Puts a move back, so that it can be signed again. */
  void onRefused(Move move) {
    signed.remove(move.flight());
    signedMovesLimit = 1;
  }
}
