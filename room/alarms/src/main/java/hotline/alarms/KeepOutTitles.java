package hotline.alarms;

import hotline.api.query.TodoItem;
import hotline.api.view.KeepOutViews;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.api.view.MessagingViews;
import hotline.text.Sentence;
import java.util.Objects;
import java.util.Optional;

/** Names keep-outs. Short names are not unique, so they appear with the sender and the place. */
public final class KeepOutTitles {
  private KeepOutTitles() {}

  /** Returns a title such as {@code Keep-out 4172 from South, near Luzern}. */
  public static Sentence of(String sender, boolean own, KeepOutLabel label) {
    return own
        ? Sentence.of("keep-out.title.own", withName("keep-out.noun", label), label.place())
        : Sentence.of(
            "keep-out.title",
            withName("keep-out.name", label),
            TitleNames.party(sender),
            label.place());
  }

  /**
   * Returns the title of a message that is a keep-out. It announces a change until that is
   * answered.
   */
  public static Optional<Sentence> of(MessagingViews.Message message) {
    return labelOf(message)
        .map(label -> {
          Sentence title = of(message.from(), message.own(), label);
          return label.change() != null && !message.own() && message.delivery().answered() == null
              ? Sentence.of("keep-out.title.changed", title)
              : title;
        });
  }

  /**
   * Returns the name and place of a message that is a keep-out, for a text that names its sender.
   */
  public static Optional<Sentence> withoutSender(MessagingViews.Message message) {
    return labelOf(message)
        .map(label ->
            Sentence.of("keep-out.with-place", withName("keep-out.name", label), label.place()));
  }

  /** Names a keep-out in the middle of a sentence. */
  public static Sentence inSentence(String sender, boolean own, KeepOutLabel label) {
    Sentence name = withName("keep-out.noun", label);
    return Sentence.of(
        "keep-out.with-place",
        own
            ? Sentence.of("keep-out.ours", name)
            : Sentence.of("message.from", name, TitleNames.party(sender)),
        label.place());
  }

  /**
   * Returns the short title of a received keep-out whose card gives the sender and place as fields.
   */
  public static Optional<Sentence> onCard(TodoItem item) {
    return switch (item.subject()) {
      case MessagingViews.Message message when !message.own() && item.flood() == null ->
          labelOf(message)
              .map(label ->
                  label.change() == null
                      ? withName("keep-out.name", label)
                      : Sentence.of("keep-out.title.changed", withName("keep-out.name", label)));
      case KeepOutViews.KeepOut keepOut when !keepOut.own() && item.rank() == TodoItem.Rank.STOP ->
          Optional.of(withName("keep-out.name", keepOut.area().label()));
      case null, default -> Optional.empty();
    };
  }

  private static Optional<KeepOutLabel> labelOf(MessagingViews.Message message) {
    return Optional.ofNullable(message.understood().keepOut()).map(KeepOutViews.KeepOutArea::label);
  }

  private static Sentence withName(String key, KeepOutLabel label) {
    return Sentence.of(key).followedBy(Objects.toString(label.name(), ""));
  }
}
