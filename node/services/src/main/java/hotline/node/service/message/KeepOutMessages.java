package hotline.node.service.message;

import hotline.api.view.MessagingViews;
import hotline.node.message.MessageStatus;
import hotline.node.message.Recalled;
import hotline.node.message.StandingStops;
import hotline.node.message.StatementText;
import java.util.List;
import java.util.Optional;

/** Finds the messages that carry a keep-out, and describes what they state. */
public final class KeepOutMessages {

  private final MessageViews views;

  public KeepOutMessages(MessageViews views) {
    this.views = views;
  }

  /**
   * Returns the keep-outs of the node's mode that this party has sent or received, and that are
   * neither lifted nor replaced, oldest first.
   */
  public Recalled<MessageStatus> inEffect() {
    return views.urgent.keepOutsInEffect();
  }

  public KeepOutLabels labels() {
    return views.keepOutLabels;
  }

  /** Finds a keep-out, even if it has been lifted or replaced. */
  public Optional<MessageStatus> find(String id) {
    return StatementText.parseId(id)
        .flatMap(views::find)
        .filter(each -> StandingStops.keepOutOf(each).isPresent());
  }

  public List<MessagingViews.Message> toViews(List<MessageStatus> messages) {
    return views.urgent.toViews(messages);
  }
}
