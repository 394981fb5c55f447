package hotline.api.request;

import java.util.List;

/** Requests that concern the officers' to-do list. */
public sealed interface TodoRequest extends Request {
  /**
   * Acknowledges items of any kind, which silences them at every post of this party. The sender of
   * a message receives a signed receipt. Items that have ended are skipped.
   *
   * @param items the {@code key} or the {@code id} of each item. A key no longer matches once its
   *     item has been replaced, for example by a later stage of a conflict.
   * @param officer the officer who acknowledges them; if empty, the officer on watch at the post
   */
  @Operation(
      path = "/todo/acknowledge",
      summary = "Acknowledge items of the to-do list, whatever their kind",
      right = Right.URGENT,
      guests = true)
  record AcknowledgeItems(List<String> items, String post, @Acting String officer)
      implements TodoRequest {}
}
