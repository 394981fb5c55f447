package hotline.alarms;

import hotline.api.query.FlightAttentionApi;
import hotline.api.query.TodoItem;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.MessagingViews;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the requests that pass an acknowledgement to the source of an item, such as the signed
 * receipt for a message.
 */
record SourceRequests(String post, String officer) {
  private static final Pattern FLOOD_KEY = Pattern.compile("flood-([^:]+):([0-9]{1,18})");

  /**
   * Returns whether the item's source decides when it sounds again, so that the list must not keep
   * an acknowledgement of its own.
   */
  static boolean isSilencedBySource(TodoItem item) {
    return item.subject() instanceof FlightAttentionApi.UndeclaredFlight
        || (item.isIncoming() && item.flood() != null)
        || item.isAlarm();
  }

  Optional<Request> forItem(TodoItem item) {
    return switch (item.subject()) {
      case FlightAttentionApi.UndeclaredFlight flight ->
          Optional.of(new NoticeRequest.AcknowledgeUndeclared(flight.id()));
      case MessagingViews.Message _ when item.isIncoming() ->
          forName(item.flood() == null ? item.id() : item.key());
      case null, default -> Optional.empty();
    };
  }

  /**
   * Returns the request for a name that identifies messages by itself. Such a name remains valid
   * when its flood grows, or when its message joins a flood.
   */
  Optional<Request> forName(String name) {
    Matcher flood = FLOOD_KEY.matcher(name);
    if (flood.matches()) {
      long through = Long.parseLong(flood.group(2));
      return Optional.of(new MessageRequest.AcceptFlood(flood.group(1), through, post, officer));
    }
    if (name.startsWith(TodoItem.MESSAGE_ID_PREFIX)) {
      String id = name.substring(TodoItem.MESSAGE_ID_PREFIX.length());
      return Optional.of(new MessageRequest.Accept(id, post, officer));
    }
    return Optional.empty();
  }
}
