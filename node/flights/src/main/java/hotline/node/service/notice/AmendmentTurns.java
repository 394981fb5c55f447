package hotline.node.service.notice;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeBody;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.StatementService;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets the amendments of this party's notices take turns. This class is thread-safe. */
public final class AmendmentTurns {
  /**
   * The maximum number of times that a statement about a notice is submitted if it is refused as
   * stale, that is, as based on an outdated copy of the record. Repeated refusals occur under
   * version 1 of the rules.
   */
  public static final int STALE_SUBMIT_ATTEMPTS_MAX = 5;

  /** How long a move waits for the moves of other flights to be recorded. */
  private static final Duration MOVE_WAIT_MAX = Duration.ofSeconds(30);

  private final ServiceContext context;
  private final NoticeService noticeService;

  /** The notices for which an amendment is in progress. */
  private final Set<EntityId> noticesBeingAmended = ConcurrentHashMap.newKeySet();

  private final Lock moveLock = new ReentrantLock(true);

  /** The number of checked moves whose submission has finished. */
  private final AtomicLong moveCount = new AtomicLong();

  public AmendmentTurns(ServiceContext context, NoticeService noticeService) {
    this.context = context;
    this.noticeService = noticeService;
  }

  /**
   * Amends one of this party's notices. Only one amendment may be in progress at a time, so that
   * the volumes of a signed version are not overwritten by another attempt at the same version.
   */
  public Reply amendNotice(
      String idOrReference, @Nullable Integer expectedVersion, Function<Notice, Reply> amendment) {
    return amendNotice(idOrReference, expectedVersion, false, amendment);
  }

  private Reply amendNotice(
      String idOrReference,
      @Nullable Integer expectedVersion,
      boolean mayQueue,
      Function<Notice, Reply> amendment) {
    Optional<EntityId> found = noticeService.findLiveNotice(idOrReference).map(Notice::entity);
    if (found.isEmpty()) {
      return StatementService.refused(Refusals.NOTICE_UNKNOWN, idOrReference);
    }
    if (!noticesBeingAmended.add(found.get())) {
      return amendmentPendingRefusal();
    }
    try {
      // Check the outbox before the state of the line, so that a declaration that is recorded
      // between the two checks is not missed.
      if (!mayQueue && hasDeclarationInOutbox(found.get())) {
        return amendmentPendingRefusal();
      }
      Optional<Notice> current = context.read(state -> state.notices().findLive(found.get()));
      if (current.isEmpty()) {
        return StatementService.refused(Refusals.NOTICE_UNKNOWN, idOrReference);
      }
      return current.get().party().equals(context.party())
          ? NoticeText.refusalIfOutdated(current.get(), expectedVersion)
              .orElseGet(() -> amendment.apply(current.get()))
          : StatementService.refused(Refusals.NOT_OWNER, current.get().party());
    } finally {
      noticesBeingAmended.remove(found.get());
    }
  }

  /**
   * Amends a notice with a function that checks the move, and then submits it in its {@link Turn}.
   * The function is called again if the amendment is refused as stale, or if another move has been
   * submitted during the check, because both could have chosen the same free airspace. In the
   * latter case, all other moves wait during the second check, so that this one is submitted next.
   */
  public Reply moveNotice(
      String idOrReference,
      @Nullable Integer expectedVersion,
      BiFunction<Notice, Turn, Reply> move) {
    return moveNotice(idOrReference, expectedVersion, false, move);
  }

  /**
   * Works like {@link #moveNotice(String, Integer, BiFunction)}.
   *
   * @param mayQueue whether the function builds on a version that waits in the outbox
   */
  public Reply moveNotice(
      String idOrReference,
      @Nullable Integer expectedVersion,
      boolean mayQueue,
      BiFunction<Notice, Turn, Reply> move) {
    boolean holdsLock = false;
    try {
      for (int attempt = 1; ; attempt++) {
        var turn = new Turn();
        Reply reply =
            amendNotice(idOrReference, expectedVersion, mayQueue, each -> move.apply(each, turn));
        if (turn.isOvertaken && awaitTurnToMove()) {
          holdsLock = true;
        } else if (!isRefusedAsStale(reply) || attempt >= STALE_SUBMIT_ATTEMPTS_MAX) {
          return reply;
        }
      }
    } finally {
      if (holdsLock) {
        moveLock.unlock();
      }
    }
  }

  /**
   * The permission to submit one checked move. No lock is held during a move's first check, so that
   * other moves do not wait for its enquiries.
   */
  public final class Turn {
    private final long movesBeforeCheck = moveCount.get();
    private boolean isOvertaken;

    private Turn() {}

    /** Runs the submission, unless another move has been submitted since the check began. */
    public Reply submit(Supplier<Reply> submission) {
      if (!awaitTurnToMove()) {
        return moveWaitsRefusal();
      }
      try {
        isOvertaken = moveCount.get() != movesBeforeCheck;
        return isOvertaken ? moveWaitsRefusal() : submission.get();
      } finally {
        moveCount.addAndGet(isOvertaken ? 0 : 1);
        moveLock.unlock();
      }
    }
  }

  private static Reply moveWaitsRefusal() {
    return Reply.refused(RefusalCodes.AMENDMENT_WAITS, Sentence.of("notice.move-waits"));
  }

  private boolean awaitTurnToMove() {
    try {
      Duration wait = context.threads().allowedBlockingTime(MOVE_WAIT_MAX);
      return moveLock.tryLock(wait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns whether a statement was refused as based on an outdated copy of the record. */
  public static boolean isRefusedAsStale(Reply reply) {
    return reply.code().equals(Refusals.STALE.code());
  }

  private static Reply amendmentPendingRefusal() {
    return Reply.refused(RefusalCodes.AMENDMENT_WAITS, Sentence.of("notice.amendment-waits"));
  }

  public boolean hasDeclarationInOutbox(EntityId entity) {
    return WaitingNotices.of(context.outbox(), entity).stream()
        .anyMatch(NoticeBody.Declare.class::isInstance);
  }
}
