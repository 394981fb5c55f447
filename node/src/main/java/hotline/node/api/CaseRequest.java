package hotline.node.api;

import hotline.node.api.InForm.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests of the working group; each names a seat. */
public sealed interface CaseRequest extends Request {
  @Operation(path = "/cases", does = "Open a case of the working group", right = Right.GROUP)
  record Open(
      @InForm(as = Quantity.WORDS) String title,
      @InForm(as = Quantity.WORDS, lines = true) List<String> agenda,
      List<String> refers,
      String seat)
      implements CaseRequest {}

  @Operation(
      path = "/cases/{file}/positions",
      does = "Give this party's position on an item of the agenda",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Position(String file, int item, @InForm(as = Quantity.WORDS) String words, String seat)
      implements CaseRequest {}

  @Operation(
      path = "/cases/{file}/proposals",
      does = "Make a proposal; that signs it",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Propose(
      String file,
      @InForm(as = Quantity.WORDS) String words,
      @Nullable String narrows,
      @Nullable String terms,
      String seat)
      implements CaseRequest {}

  /** Writes minutes, and when the group meets next, and signs them by that. */
  @Operation(
      path = "/cases/{file}/minutes",
      does = "Write minutes; that signs them",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Minutes(
      String file,
      @InForm(as = Quantity.WORDS) String words,
      @InForm(as = Quantity.FUTURE_TIME) @Nullable String next,
      String seat)
      implements CaseRequest {}

  @Operation(
      path = "/messages/{message}/hand-off",
      does = "Hand a message that came in on the wrong line to the working group",
      right = Right.SPEAK)
  record HandOff(String message, @Nullable String file, String words) implements CaseRequest {}
}
