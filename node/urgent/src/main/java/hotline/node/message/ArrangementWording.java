package hotline.node.message;

import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.line.body.MessageBody;
import hotline.line.message.Arrangement;
import hotline.line.message.MessageMeaning;
import hotline.node.base.Micros;
import hotline.text.Sentence;
import java.util.Optional;
import java.util.function.Function;

/** Describes an arrangement in the reader's language. */
public final class ArrangementWording {

  private ArrangementWording() {}

  /** Returns how the two aircraft stay apart, with each flight named by {@code nameOf}. */
  public static Sentence method(Arrangement arrangement, Function<EntityId, Object> nameOf) {
    return switch (arrangement.method()) {
      case Arrangement.Vertical(EntityId upper, var atOrAbove, var atOrBelow) ->
          Sentence.of(
              "arrangement.levels",
              nameOf.apply(upper),
              atOrAbove.text(),
              nameOf.apply(arrangement.otherThan(upper)),
              atOrBelow.text());
      case Arrangement.Sequential(EntityId first, long leftByUs, long notBeforeUs) ->
          Sentence.of(
              "arrangement.times",
              nameOf.apply(first),
              Micros.toInstant(leftByUs),
              nameOf.apply(arrangement.otherThan(first)),
              Micros.toInstant(notBeforeUs));
      case Arrangement.InWords(String words) -> Sentence.of("arrangement.words", words);
    };
  }

  public static Sentence reason(Arrangement.EndReason reason) {
    return Sentence.displayNameOf("arrangement.reason", reason);
  }

  /** Returns the note that translates a proposal or an ending, whose signed text is English. */
  static Optional<Sentence> noteOn(MessageBody.Message message) {
    return switch (MessageMeaning.aboutArrangement(message).orElse(null)) {
      case MessageMeaning.ArrangementProposal proposal ->
          Optional.of(
              Sentence.of(
                  "arrangement.note.proposal",
                  method(proposal.arrangement(), Reference::ofNotice)));
      case MessageMeaning.ArrangementEnd end ->
          Optional.of(Sentence.of("arrangement.ended", reason(end.reason())));
      case null, default -> Optional.empty();
    };
  }
}
