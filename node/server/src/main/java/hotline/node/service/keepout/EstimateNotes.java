package hotline.node.service.keepout;

import hotline.api.Reply;
import hotline.api.input.CeilingEstimate;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.message.MessageStatus;
import java.util.List;
import java.util.Optional;

/**
 * Tells the addressees of a keep-out that its ceiling is {@linkplain CeilingEstimate estimated}.
 */
final class EstimateNotes {
  private EstimateNotes() {}

  /**
   * Queues the note for a keep-out that has just been sent, if it needs one. The keep-out never
   * depends on its note, which is left out if the record or the disk is not available.
   */
  static void send(KeepOutService.Services services, Reply sent, KeepOutParser.Parsed parsed) {
    String aboveGround = parsed.estimatedFrom();
    if (aboveGround == null
        || !sent.done()
        || sent.notKept()
        || services.effects() == null
        || services.context().config().urgentProfile().isPresent()
        || services.context().terms().isEmpty()) {
      return;
    }
    Optional.ofNullable(sent.id())
        .flatMap(services.messages()::find)
        .ifPresent(keepOut -> {
          var _ = services.context().statements().enqueue(noteOn(keepOut, aboveGround));
        });
  }

  private static MessageBody.Message noteOn(MessageStatus keepOut, String aboveGround) {
    return new MessageBody.Message(
        Kind.TEXT,
        keepOut.body().to(),
        Optional.empty(),
        Optional.of(CeilingEstimate.format(aboveGround)),
        Optional.of("en"),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.of(new MessageBody.Again.Translation(keepOut.id())));
  }
}
