package hotline.api.request;

/** Requests about the items of other parties that wait for this party's answer. */
public sealed interface WaitingItemRequest extends Request {
  /** Marks a waiting item as seen, which removes it from the officers' list. */
  @Operation(
      path = "/waiting-items/{id}/seen",
      summary = "Mark a waiting item as seen; nothing is sent to other parties",
      right = Right.SPEAK)
  record MarkSeen(String id) implements WaitingItemRequest {}
}
