package hotline.api.request;

import hotline.api.request.InForm.Quantity;
import hotline.api.view.casefile.BreachStep;
import hotline.api.view.casefile.BreachWord;
import org.jspecify.annotations.Nullable;

/** Requests that make, answer or follow up a claim that a party broke the terms. */
public sealed interface BreachRequest extends Request {
  /**
   * Claims that another party broke the terms. The claim must cite exactly one of the following: a
   * clause of the terms (by number), a notice (by id or reference), or an aircraft track.
   */
  @Operation(
      path = "/breaches",
      summary = "Claim a breach by another party, citing a clause, a notice or a track",
      right = Right.INVESTIGATE)
  record Claim(
      String party,
      @Nullable Integer clause,
      @Nullable String notice,
      @Nullable String track,
      @InForm(as = Quantity.TIME) String from,
      @InForm(as = Quantity.END) String to,
      @InForm(as = Quantity.PLACE) @Nullable String position,
      @InForm(as = Quantity.FLOOR) @Nullable String floor,
      @Nullable String ceiling,
      @Nullable String zone,
      @InForm(as = Quantity.WORDS) String words)
      implements BreachRequest {}

  /**
   * Answers a breach claim against this party.
   *
   * @param word the type of answer, such as accepting or disputing the claim
   * @param until if this party needs more time, the time by which it promises to answer
   */
  @Operation(
      path = "/breaches/{breach}/answer",
      summary = "Answer a breach claim against this party",
      right = Right.INVESTIGATE)
  record Answer(
      String breach,
      BreachWord word,
      @InForm(as = Quantity.FUTURE_TIME) @Nullable String until,
      @Nullable String text)
      implements BreachRequest {}

  @Operation(
      path = "/breaches/{breach}/follow-up",
      summary = "Comment on a breach claim, or narrow or withdraw one of this party's claims",
      right = Right.INVESTIGATE)
  record FollowUp(String breach, BreachStep step, @InForm(as = Quantity.WORDS) String words)
      implements BreachRequest {}
}
