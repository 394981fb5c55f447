package hotline.console.todo;

import hotline.api.Reply;
import hotline.api.page.AlarmList.Acknowledgement;
import hotline.api.request.AlertRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.MessagingViews;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Handles the acknowledgement of a to-do item, which silences it at every post of this party. */
public final class AcknowledgeForm {
  private AcknowledgeForm() {}

  /** Acknowledges the item that the form names. It is not an error if the item no longer exists. */
  public static FormResponse acknowledgeItem(PageContext page) {
    String key = page.request().formField("item");
    String post = page.currentPost().map(MessagingViews.Watch::post).orElse("");
    String officer = Objects.requireNonNullElse(page.visitor().officer(), "");
    // A flood's key changes as it grows, so the row is not looked up in the current list.
    Optional<MessageRequest> flood = MessageItems.floodAcknowledgement(key, post, officer);
    if (flood.isPresent()) {
      return FormResponse.of(page.api().submit(flood.get()), "/", "/");
    }
    if (key.startsWith(ConflictItems.BATCH_KEY_PREFIX)) {
      page.acknowledgedItems()
          .addBatch(
              key.substring(ConflictItems.BATCH_KEY_PREFIX.length()), acknowledgementOf(page));
    }
    TodoItem item =
        TodoList.of(page).items().stream()
            .filter(each -> each.key().equals(key) && each.canBeAcknowledged())
            .findFirst()
            .orElse(null);
    if (item != null && key.startsWith(FlightItems.ALERT_KEY_PREFIX)) {
      long number = Long.parseLong(key.substring(FlightItems.ALERT_KEY_PREFIX.length()));
      return FormResponse.of(
          page.api().submit(new AlertRequest.Accept(List.of(number), post, officer)), "/", "/");
    }
    if (item != null && key.startsWith(UncheckedFlightItems.UNDECLARED_KEY_PREFIX)) {
      String id = key.substring(UncheckedFlightItems.UNDECLARED_KEY_PREFIX.length());
      return FormResponse.of(
          page.api().submit(new NoticeRequest.AcknowledgeUndeclared(id)), "/", "/");
    }
    if (item != null && key.startsWith(ProximityItems.KEY_PREFIX)) {
      return FormResponse.of(
          page.api().submit(ProximityItems.acknowledgementRequest(key, post, officer)), "/", "/");
    }
    if (item != null) {
      page.acknowledgedItems().add(key, acknowledgementOf(page));
    }
    if (item != null && item.incomingMessage() != null) {
      return FormResponse.of(
          page.api().submit(new MessageRequest.Accept(item.incomingMessage().id(), post, officer)),
          "/",
          "/");
    }
    return new FormResponse(FormResult.of(Reply.ok(Sentence.of("todo.accepted"))), "/");
  }

  /** Names the officer who is signed in or, on a node without accounts, the officer on watch. */
  private static Acknowledgement acknowledgementOf(PageContext page) {
    String officer =
        Optional.ofNullable(page.visitor().officer())
            .or(() -> page.currentPost().map(MessagingViews.Watch::officer))
            .orElse(null);
    return new Acknowledgement(officer, page.now());
  }
}
