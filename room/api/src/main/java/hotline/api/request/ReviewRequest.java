package hotline.api.request;

import java.util.List;

/**
 * Requests that approve the translations of standard message phrases, which this node's pages
 * display.
 */
public sealed interface ReviewRequest extends Request {
  /**
   * Approves translations of standard message phrases, or withdraws the approval. The change is on
   * disk when the reply is returned. Nothing is sent to other parties.
   *
   * @param wordings the SHA-256 digest of each translation, in hexadecimal
   * @param stands true to approve the translations, false to withdraw the approval
   */
  @Operation(
      path = "/reviews",
      summary = "Approve translations or withdraw the approval; nothing is sent to other parties",
      right = Right.INTERPRET)
  record Sign(List<String> wordings, boolean stands, @Acting String officer)
      implements ReviewRequest {}
}
