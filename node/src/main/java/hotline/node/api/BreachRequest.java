package hotline.node.api;

import hotline.node.api.InForm.Quantity;
import org.jspecify.annotations.Nullable;

/** Requests on the breach ledger. */
public sealed interface BreachRequest extends Request {
  /**
   * Claims that a party broke the agreement: exactly one of a clause of the terms (its number), a
   * notice (id or reference) or a track.
   */
  @Operation(
      path = "/breaches",
      does = "Claim that a party broke what was agreed: a clause, a notice, or by a track",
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

  @Operation(
      path = "/breaches/{breach}/answer",
      does = "Answer a claim of a breach by this party",
      right = Right.INVESTIGATE)
  record Answer(
      String breach,
      BreachWord word,
      @InForm(as = Quantity.FUTURE_TIME) @Nullable String until,
      @Nullable String text)
      implements BreachRequest {}

  @Operation(
      path = "/breaches/{breach}/follow-up",
      does = "Comment on a breach; narrow or withdraw an own claim",
      right = Right.INVESTIGATE)
  record FollowUp(String breach, BreachStep step, @InForm(as = Quantity.WORDS) String words)
      implements BreachRequest {}
}
