package hotline.console.todo;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.TodoRequest;
import hotline.api.view.MessagingViews;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Handles the acknowledgement of a to-do item, which silences it at every post of this party. */
public final class AcknowledgeForm {
  private AcknowledgeForm() {}

  /** Acknowledges the item that the form names. It is not an error if the item no longer exists. */
  public static FormResponse acknowledgeItem(PageContext page) {
    String item = page.request().formField("item");
    String post = page.currentPost().map(MessagingViews.Watch::post).orElse("");
    String officer =
        Objects.requireNonNullElse(page.visitor().officer(), page.request().formField("officer"));
    List<String> items =
        Stream.concat(
                page.screenState().keysRepresentedBy(item).stream(),
                page.request().formField("joined").lines())
            .toList();
    if (page.visitor().unconfirmed()) {
      var all = TodoList.readListing(page, TodoApi.Patience.BRIEF).items();
      items = UnconfirmedList.acknowledge(page, items, all);
      if (items.isEmpty()) {
        return acknowledged();
      }
    }
    Reply reply = page.api().submit(new TodoRequest.AcknowledgeItems(items, post, officer));
    if (reply.code().equals(RefusalCodes.TODO_ITEM_UNKNOWN)) {
      return acknowledged();
    }
    boolean isMessage = reply.done() && item.matches(TodoItem.MESSAGE_ID_PREFIX + "[0-9a-f]+");
    return new FormResponse(
        FormResult.of(reply),
        isMessage ? "/messages/" + item.substring(TodoItem.MESSAGE_ID_PREFIX.length()) : "/");
  }

  private static FormResponse acknowledged() {
    return new FormResponse(FormResult.of(Reply.ok(Sentence.of("todo.accepted"))), "/");
  }
}
