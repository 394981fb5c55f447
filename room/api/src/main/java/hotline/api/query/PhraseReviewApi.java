package hotline.api.query;

import java.time.Instant;
import java.util.List;

/**
 * Queries for the translations of standard message phrases that this party's interpreters have
 * approved. Approvals are local to this node, and are not sent to other parties.
 */
public interface PhraseReviewApi {
  /** Returns the approved translations, oldest first. */
  @Query(
      value = "/reviews",
      summary = "The translations of coded phrases that this party's interpreters have approved")
  List<Review> reviews();

  /**
   * An interpreter's approval of a translation.
   *
   * @param wording the SHA-256 digest, in hexadecimal, of the phrase and its translation as
   *     reviewed
   * @param officer the name by which the party identifies the interpreter on the line
   */
  record Review(String wording, String officer, Instant at) {}
}
