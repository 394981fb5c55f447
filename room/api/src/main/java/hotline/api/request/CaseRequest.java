package hotline.api.request;

import hotline.api.request.InForm.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests about the working group's cases. The component {@code seat} names the party's seat in
 * the group for which the request is made.
 */
public sealed interface CaseRequest extends Request {
  @Operation(path = "/cases", summary = "Open a case of the working group", right = Right.GROUP)
  record Open(
      @InForm(as = Quantity.WORDS) String title,
      @InForm(as = Quantity.WORDS, lines = true) List<String> agenda,
      List<String> refers,
      String seat)
      implements CaseRequest {}

  @Operation(
      path = "/cases/{file}/positions",
      summary = "State this party's position on an agenda item",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Position(String file, int item, @InForm(as = Quantity.WORDS) String words, String seat)
      implements CaseRequest {}

  @Operation(
      path = "/cases/{file}/proposals",
      summary = "Make and sign a proposal",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Propose(
      String file,
      @InForm(as = Quantity.WORDS) String words,
      @Nullable String narrows,
      @Nullable String terms,
      String seat)
      implements CaseRequest {}

  /**
   * Writes and signs the minutes of a working group case, optionally with the time of the group's
   * next meeting.
   */
  @Operation(
      path = "/cases/{file}/minutes",
      summary = "Write and sign minutes",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Minutes(
      String file,
      @InForm(as = Quantity.WORDS) String words,
      @InForm(as = Quantity.FUTURE_TIME) @Nullable String next,
      String seat)
      implements CaseRequest {}

  /**
   * Refers a message to the working group.
   *
   * @param message the id of the message
   * @param file the case to which the message is referred; null for no specific case
   * @param words a note on the referral
   */
  @Operation(
      path = "/messages/{message}/hand-off",
      summary =
          "Refer a message to the working group because it does not belong on the operational line",
      right = Right.SPEAK)
  record HandOff(String message, @Nullable String file, String words) implements CaseRequest {}
}
