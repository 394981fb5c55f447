package hotline.node.api;

import java.util.List;

/** Requests on the translations of this node's pages. */
public sealed interface ReviewRequest extends Request {
  /**
   * An interpreter has read wordings of coded phrases and stands by them, or no longer does; on
   * disk when this is answered. Nothing of it is said to the others.
   *
   * @param wordings the SHA-256 of each, in hexadecimal digits
   */
  @Operation(
      path = "/reviews",
      does = "Stand by translations, or no longer; nothing is said to the others",
      right = Right.INTERPRET)
  record Sign(List<String> wordings, boolean stands, @Acting String officer)
      implements ReviewRequest {}
}
