package hotline.node.service.message;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.LiftText;
import hotline.line.message.StopNotes;
import hotline.line.rule.Refusals;
import hotline.node.base.Micros;
import hotline.node.message.MessageStatus;
import hotline.node.message.MessageViewBuilder;
import hotline.node.message.StandingStops;
import hotline.node.message.StatementText;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.StatementService;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Sends what follows a STOP or DISTRESS of this party: details, new versions and liftings. */
final class OwnStops {
  private final SigningContext context;
  private final MessageViews messageViews;

  OwnStops(SigningContext context, MessageViews messageViews) {
    this.context = context;
    this.messageViews = messageViews;
  }

  /**
   * Lifts a message and all that belong to it. Each needs its own lifting, because the urgent
   * profile ends a STOP on nothing else. The original STOP, or the current version of a keep-out,
   * is lifted last, so that an interruption leaves it in effect. Only its lifting raises an alarm.
   */
  Reply lift(String messageId) {
    return withOwnStop(
        messageId,
        stop -> {
          List<MessageStatus> family = messageViews.liftedTogetherWith(stop);
          if (family.isEmpty()) {
            return Reply.ok(Sentence.of("message.said-already"));
          }
          List<MessageStatus> ordered =
              StandingStops.keepOutOf(stop).isPresent() ? family : family.reversed();
          for (MessageStatus each : ordered.subList(0, ordered.size() - 1)) {
            Reply reply = sendLifting(each, true);
            if (!reply.done()) {
              return reply;
            }
          }
          return sendLifting(ordered.getLast(), false);
        });
  }

  private Reply sendLifting(MessageStatus stop, boolean accompanying) {
    Kind kind = stop.body().kind();
    Instant signed = Micros.toInstant(stop.signedAtUs());
    String text =
        accompanying
            ? LiftText.formatAccompanying(kind, signed, stop.id())
            : LiftText.format(kind, signed, stop.id());
    return sendText(Kind.WARNING, text, stop);
  }

  /** Sends a fixed text to exactly the addressees of an earlier message. */
  Reply sendText(Kind kind, String text, MessageStatus earlier) {
    return context
        .statements()
        .submitUrgent(
            new MessageBody.Message(
                kind,
                earlier.body().to(),
                Optional.empty(),
                Optional.of(text),
                Optional.of("en"),
                Optional.empty(),
                Optional.empty(),
                List.of()));
  }

  Reply addDetails(MessageRequest.AddDetails details, Function<MessageRequest.Send, Reply> sender) {
    return withOwnStop(
        details.message(),
        stop -> {
          if (StandingStops.keepOutOf(stop).isPresent()) {
            return Reply.refused(
                RefusalCodes.NOT_UNDERSTOOD, Sentence.of("keep-out.refused.details"));
          }
          Kind kind = stop.body().kind();
          String note = StopNotes.detailsNote(kind, StandingStops.originalId(stop));
          return sender.apply(
              new MessageRequest.Send(
                  MessageKind.of(kind.displayName()),
                  stop.body().to().stream().map(MessageViewBuilder::formatAddress).toList(),
                  InputParser.nonBlankText(details.text())
                      .map(text -> text + " " + note)
                      .orElse(note),
                  null,
                  details.position(),
                  details.floor(),
                  details.ceiling(),
                  List.of(),
                  null));
        });
  }

  private Reply withOwnStop(String messageId, Function<MessageStatus, Reply> action) {
    MessageStatus stop = StatementText.parseId(messageId).flatMap(messageViews::find).orElse(null);
    if (stop == null) {
      return StatementService.refused(Refusals.MESSAGE_UNKNOWN);
    }
    if (!LiftText.staysInEffectUntilLifted(stop.body().kind())
        || !stop.party().equals(context.party())) {
      return Reply.refused(RefusalCodes.NOT_LIFTABLE, Sentence.of("message.refused.not-liftable"));
    }
    if (stop.mode() != context.config().mode()) {
      return StatementService.refused(Refusals.WRONG_MODE, context.config().mode(), stop.mode());
    }
    return action.apply(stop);
  }
}
