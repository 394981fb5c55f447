package hotline.node.service.message;

import hotline.line.body.Kind;
import hotline.line.message.LiftText;
import hotline.line.message.LineMessage;
import hotline.node.base.Micros;
import hotline.node.service.common.ServiceContext;
import hotline.record.statement.StatementId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects the messages that still need a person of this party, at one instant. */
final class OpenMessages {
  /** The newest so many of each kind and party are listed; an alarm is never left out. */
  private static final int EACH_MAX = 32;

  /** One shift: so long a plain text, or an own message without its answer, stays open. */
  private static final long SHIFT_US = Duration.ofHours(12).toNanos() / 1_000;

  /** How long the answer to an own question or WARNING stays, to be read. */
  private static final long ANSWER_US = Duration.ofMinutes(15).toNanos() / 1_000;

  private final ServiceContext context;
  private final MessageFinder finder;
  private final Set<StatementId> lifted;
  private final long nowUs;

  OpenMessages(ServiceContext context, MessageFinder finder) {
    this.context = context;
    this.finder = finder;
    this.lifted = finder.liftTimes().keySet();
    this.nowUs = Micros.of(context.clock().instant());
  }

  /** The open messages together with these alarms, oldest first. */
  List<MessageStatus> with(List<MessageStatus> alarms) {
    Map<StatementId, MessageStatus> open = new LinkedHashMap<>();
    alarms.forEach(alarm -> open.put(alarm.id(), alarm));
    Map<String, Integer> counts = new HashMap<>();
    for (MessageStatus each : finder.candidates(this::mayBeOpen).filter(this::isOpen).toList()) {
      if (counts.merge(each.party() + " " + each.body().kind(), 1, Integer::sum) <= EACH_MAX) {
        open.put(each.id(), each);
      }
    }
    return open.values().stream().sorted(Comparator.comparingLong(MessageStatus::saidUs)).toList();
  }

  /** Runs for every kept message. A CONFLICT is open as a conflict, not as a message. */
  private boolean mayBeOpen(LineMessage message) {
    if (LiftText.stands(message.kind())) {
      return !lifted.contains(message.id());
    }
    if (message.kind() == Kind.CONFLICT) {
      return false;
    }
    return message.body().replyByUs().orElse(message.saidUs()) > nowUs - SHIFT_US
        || (message.body().replyByUs().isPresent()
            && message.isFor(context.party())
            && message.delivery(context.party()).finalAnswer().isEmpty());
  }

  private boolean isOpen(MessageStatus message) {
    boolean own = message.party().equals(context.party());
    List<MessageStatus.Steps> steps =
        own ? message.steps() : message.stepsOf(context.party()).stream().toList();
    if (message.mode() != context.config().mode() || steps.isEmpty()) {
      return false;
    }
    if (hasLeftLongAgo(message.party())) {
      return false;
    }
    if (LiftText.stands(message.body().kind())) {
      return !lifted.contains(message.id());
    }
    if (message.body().replyByUs().isPresent() && finder.liftedBy(message).isEmpty()) {
      boolean toRead = own && message.body().kind() != Kind.LINE_CHECK;
      return steps.stream()
          .anyMatch(each ->
              each.answer().isEmpty()
                  || (toRead && each.answer().get().timeUs() > nowUs - ANSWER_US));
    }
    return (!own || MessageViews.isAlarm(message))
        && !steps.stream().allMatch(MessageStatus.Steps::isTaken);
  }

  /** A party that has left can lift nothing. Its messages stay open for one shift. */
  private boolean hasLeftLongAgo(String party) {
    return context.read(state ->
        state.agreement().hasLeft(party)
            && state
                .agreement()
                .inForce()
                .filter(now -> now.sinceUs() > nowUs - SHIFT_US)
                .flatMap(now -> now.terms().previous())
                .flatMap(state.agreement()::earlier)
                .flatMap(before -> before.party(party))
                .isEmpty());
  }
}
