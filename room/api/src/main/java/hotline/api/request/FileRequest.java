package hotline.api.request;

import hotline.api.request.InForm.Quantity;
import hotline.api.view.casefile.AssessmentWord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests that apply both to incidents and to working group cases. In these requests, {@code file}
 * identifies the incident or case, and {@code words} is free text.
 */
public sealed interface FileRequest extends Request {
  /**
   * Records this party's assessment of evidence or a claim that another party has submitted.
   *
   * @param item the id of the evidence or claim
   * @param word the assessment, such as accepting or disputing the item
   * @param reason the reason for the assessment; required if the item is disputed
   */
  @Operation(
      path = "/items/{item}/assess",
      summary = "Assess another party's exhibit",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Assess(String item, AssessmentWord word, @Nullable String reason) implements FileRequest {}

  @Operation(
      path = "/items/{item}/agree",
      summary = "Sign a fact, a finding, a proposal or minutes",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Agree(String item, @Nullable String dissent, @Nullable String seat)
      implements FileRequest {}

  @Operation(
      path = "/items/{item}/veto",
      summary = "Veto a fact, a proposal or minutes; the vetoed item remains visible",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Veto(
      String item,
      @InForm(as = Quantity.WORDS) String scope,
      @InForm(as = Quantity.WORDS) String reason,
      @Nullable String seat)
      implements FileRequest {}

  @Operation(
      path = "/items/{item}/retract",
      summary = "Retract one of this party's items that not all parties have signed",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Retract(String item, @Nullable String reason) implements FileRequest {}

  @Operation(
      path = {"/incidents/{file}/facts", "/cases/{file}/facts"},
      summary = "Propose and sign a fact",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Fact(String file, @InForm(as = Quantity.WORDS) String words, List<String> refers)
      implements FileRequest {}

  /** Assigns an action item with a deadline to a party. */
  @Operation(
      path = {"/incidents/{file}/dues", "/cases/{file}/dues"},
      summary = "Assign an action item with a deadline to a party",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Due(
      String file,
      String party,
      @InForm(as = Quantity.WORDS) String words,
      @InForm(as = Quantity.NEXT_TIME) String due)
      implements FileRequest {}

  @Operation(
      path = "/dues/{due}/done",
      summary = "Report that one of this party's action items is complete",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Done(String due, String words) implements FileRequest {}

  /**
   * Records that this party considers an incident or case closed, with a closing note in {@code
   * words}. It is closed for everyone once all parties have done so.
   */
  @Operation(
      path = {"/incidents/{file}/close", "/cases/{file}/close"},
      summary =
          "Close an incident or case for this party; it is closed once all parties have done so",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Close(String file, String words, @Nullable String seat) implements FileRequest {}

  @Operation(
      path = {"/incidents/{file}/reopen", "/cases/{file}/reopen"},
      summary = "Reopen an incident or case, with a reason",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Reopen(String file, @InForm(as = Quantity.WORDS) String words, @Nullable String seat)
      implements FileRequest {}
}
