package hotline.node.api;

import hotline.node.api.InForm.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests common to incidents and cases. */
public sealed interface FileRequest extends Request {
  /**
   * Assesses another party's exhibit.
   *
   * @param word {@code ACCEPTS DISPUTES CANNOT_VERIFY NO_FIRM_INFORMATION}; a dispute has a reason
   */
  @Operation(
      path = "/items/{item}/assess",
      does = "Assess another party's exhibit",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Assess(String item, AssessmentWord word, @Nullable String reason) implements FileRequest {}

  @Operation(
      path = "/items/{item}/agree",
      does = "Sign a fact, a finding, a proposal or minutes",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Agree(String item, @Nullable String dissent, @Nullable String seat)
      implements FileRequest {}

  /** Vetoes one of them. */
  @Operation(
      path = "/items/{item}/veto",
      does = "Veto a fact, a proposal or minutes: it is ended, and stays to be seen",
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
      does = "Take back an own item that not all have signed",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Retract(String item, @Nullable String reason) implements FileRequest {}

  @Operation(
      path = {"/incidents/{file}/facts", "/cases/{file}/facts"},
      does = "Propose a fact; that signs it",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Fact(String file, @InForm(as = Quantity.WORDS) String words, List<String> refers)
      implements FileRequest {}

  /** Says what a party is to do by a time. */
  @Operation(
      path = {"/incidents/{file}/dues", "/cases/{file}/dues"},
      does = "Say what a party is to do by when",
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
      does = "Say that something due of this party is done",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Done(String due, String words) implements FileRequest {}

  /** Closes a file, as far as this party is concerned; {@code words} are a note. */
  @Operation(
      path = {"/incidents/{file}/close", "/cases/{file}/close"},
      does = "Say that this party has nothing left to say; when all have, the file is closed",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Close(String file, String words, @Nullable String seat) implements FileRequest {}

  @Operation(
      path = {"/incidents/{file}/reopen", "/cases/{file}/reopen"},
      does = "Reopen a file, with a reason",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Reopen(String file, @InForm(as = Quantity.WORDS) String words, @Nullable String seat)
      implements FileRequest {}
}
