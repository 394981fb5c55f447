package hotline.alarms;

import hotline.api.view.MessagingViews;
import hotline.api.view.OwnershipQuestion;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How far a message has progressed towards its answer, and whether it is late in doing so.
 *
 * @param awaitsReply whether the message has a reply deadline that still applies
 */
public record MessageProgress(MessagingViews.Message message, boolean awaitsReply, Instant now) {
  /** Returns whether an officer has acknowledged or answered the message. */
  public boolean isAcknowledged() {
    return message.delivery().accepted() != null || message.delivery().answered() != null;
  }

  /** Returns whether the addressees' nodes have confirmed that they have the message. */
  public boolean hasArrived() {
    return message.delivery().delivered() != null
        || message.delivery().displayed() != null
        || isAcknowledged();
  }

  /**
   * Returns whether this party has lifted an alarm, and the lifting has arrived. Nobody is in
   * danger while it is unacknowledged, because the other parties continue to comply with the alarm.
   */
  public boolean isDeliveredLifting() {
    return message.own() && message.understood().lifts() != null && hasArrived();
  }

  /** Returns whether the message has a deadline for acknowledgement and is still unacknowledged. */
  public boolean isAwaitingAcknowledgement() {
    return message.understood().acceptBy() != null
        && message.understood().lifted() == null
        && !message.late()
        && !isDeliveredLifting()
        && !isAcknowledged();
  }

  /**
   * Returns the deadline to which the timer counts down or, if there is none, the time from which
   * it counts up.
   */
  public Instant timerInstant() {
    Instant due = isAwaitingAcknowledgement() ? message.understood().acceptBy() : replyDeadline();
    return due == null ? Objects.requireNonNullElse(message.passed(), message.signed()) : due;
  }

  /** Returns the time by which an answer is due, or null if none is awaited. */
  public @Nullable Instant replyDeadline() {
    if (awaitsReply) {
      return message.replyBy();
    }
    boolean open = message.delivery().answered() == null && message.understood().lifted() == null;
    return open ? message.understood().answerBy() : null;
  }

  /** Returns whether this party's STOP or DISTRESS is acknowledged, but its answer is overdue. */
  boolean isUnansweredOwnStop() {
    return message.own()
        && message.kind().isInEffectUntilLifted()
        && isAcknowledged()
        && isReplyOverdue();
  }

  /** Returns the parties that have answered this party's alarm with UNABLE or NEGATIVE. */
  public List<String> refusingParties() {
    if (!message.own()
        || !message.kind().raisesAlarm()
        || OwnershipQuestion.timeOf(message).isPresent()) {
      return List.of();
    }
    return message.answers().stream()
        .filter(each -> each.word().isNegative())
        .map(MessagingViews.PartyAnswer::party)
        .distinct()
        .toList();
  }

  /** Returns whether this party's message has a reply deadline that has passed. */
  public boolean isReplyOverdue() {
    return replyDeadline() != null && timerInstant().isBefore(now);
  }
}
