package hotline.api.query;

import hotline.api.view.AnswerWord;
import hotline.api.view.PartyState;
import hotline.api.view.TermsViews;
import hotline.api.view.UnrecordedState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Queries for status changes, questions and answers that other parties sent directly to this node,
 * and that the record has not accepted yet.
 */
public interface UnrecordedStatementApi {

  /**
   * Returns the statements that arrived directly from other parties and that the record has not
   * accepted, in order of arrival.
   */
  @Query(
      value = "/unrecorded",
      summary = "Status changes, questions and answers that arrived directly and are not recorded")
  List<Unrecorded> unrecorded();

  /** Returns the signed bytes of a statement that {@link #unrecorded} lists. */
  @Query(
      value = "/unrecorded/{id}/statement",
      summary = "The signed bytes of an unrecorded statement, as evidence",
      media = "application/cose")
  Optional<byte[]> unrecordedStatement(String id);

  /**
   * A statement that arrived directly from another party. Its signature is verified, but it has no
   * effect on the line because the record has not accepted it.
   *
   * @param kind {@code STATUS}, {@code QUERY} or {@code ANSWER}
   * @param code the reason why the statement was refused or can no longer be recorded; null
   *     otherwise
   * @param open whether the statement still needs an officer's attention; if not, it is retained
   *     only as evidence
   * @param status for a STATUS, the declared status
   * @param text the text of a question or an answer, if it has one
   * @param message for an ANSWER, the id of the message that it answers
   * @param word for an ANSWER, the standard response, such as WILCO
   */
  record Unrecorded(
      String id,
      String party,
      String kind,
      Instant signed,
      Instant received,
      UnrecordedState state,
      @Nullable String code,
      boolean open,
      TermsViews.@Nullable ChannelWord status,
      @Nullable String text,
      @Nullable String message,
      @Nullable AnswerWord word) {
    /**
     * Returns whether this statement declares a suspension, may still be recorded, and still needs
     * an officer's attention.
     */
    public boolean announcesSuspension() {
      return open && state.isWaiting() && status != null && status.state() == PartyState.SUSPENDED;
    }
  }
}
