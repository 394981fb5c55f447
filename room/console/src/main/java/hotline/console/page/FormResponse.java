package hotline.console.page;

import hotline.api.Reply;
import java.util.Map;

/**
 * The response to a submitted form.
 *
 * @param page the page to show next; after a refusal, the page with the form
 * @param sessionUpdates the values to store in the session
 */
public record FormResponse(FormResult result, String page, Map<String, String> sessionUpdates) {
  public FormResponse(FormResult result, String page) {
    this(result, page, Map.of());
  }

  public static FormResponse of(Reply reply, String successPage, String refusalPage) {
    return new FormResponse(FormResult.of(reply), reply.done() ? successPage : refusalPage);
  }
}
