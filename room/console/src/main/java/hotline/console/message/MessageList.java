package hotline.console.message;

import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.console.page.PageContext;
import java.util.List;

/**
 * The latest messages. The nodes report every conflict to each other, which on a busy line would
 * bury what people wrote, so these reports are listed only if the parameter {@code show} is {@code
 * all}.
 */
public record MessageList(List<MessagingViews.Message> messages) {
  private static final int MESSAGES_MAX = 50;
  private static final int MESSAGES_SEARCHED_MAX = 1_000;

  public static MessageList of(PageContext page) {
    List<MessagingViews.Message> latest = page.view().messages().messages(MESSAGES_MAX);
    if (showsReports(page) || latest.stream().noneMatch(MessageList::isReport)) {
      return new MessageList(latest);
    }
    List<MessagingViews.Message> searched =
        latest.size() < MESSAGES_MAX
            ? latest
            : page.view().messages().messages(MESSAGES_SEARCHED_MAX);
    return new MessageList(
        searched.stream().filter(each -> !isReport(each)).limit(MESSAGES_MAX).toList());
  }

  public static boolean showsReports(PageContext page) {
    return page.request().queryParameter("show").equals("all");
  }

  /** Returns whether a message reports a conflict, and no person has added any words to it. */
  public static boolean isReport(MessagingViews.Message message) {
    return message.kind() == MessageKind.CONFLICT
        && message.text() == null
        && message.understood().translations().isEmpty()
        && message.answers().stream().allMatch(answer -> answer.text() == null);
  }

  /** Returns the ids of the messages that this list displays for the first time. */
  public List<String> newlyDisplayedIds() {
    return messages.stream()
        .filter(message -> !message.own() && message.delivery().displayed() == null)
        .map(MessagingViews.Message::id)
        .toList();
  }
}
