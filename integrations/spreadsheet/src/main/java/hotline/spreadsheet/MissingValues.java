package hotline.spreadsheet;

import hotline.text.BadInput;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The officer's answer for a table that has no columns for its heights or its radius, such as
 * {@code FL100-FL200, 5 NM}. Either part is empty if the answer does not give it.
 */
record MissingValues(String heights, String radius) {
  private static final String SETTING = "missing-values";

  /** A final number in metres is a radius only after a separator, because it may be a height. */
  private static final Pattern RADIUS_PATTERN =
      Pattern.compile(
          "(?iu)(?:^|, |[; ])(\\d[\\d.,]* ?(?:nm|km|км|كم))$|(?:^|, |; ?)(\\d+ ?[mм])$");

  static MissingValues of(Answers answers) {
    String answer = answers.peek(SETTING).strip();
    Matcher radius = RADIUS_PATTERN.matcher(answer);
    return radius.find()
        ? new MissingValues(
            answer.substring(0, radius.start()).replaceFirst("[,; ]+$", ""),
            radius.group(radius.group(1) == null ? 2 : 1))
        : new MissingValues(answer, "");
  }

  /** Records the question, and returns the error for a row that needs its answer. */
  static BadInput ask(Answers answers) {
    return answers.ask(SETTING, Answers.questionFor(SETTING), List.of());
  }

  /** Asks again, because the answer has an error. */
  static BadInput askAgain(Answers answers, BadInput error) {
    return answers.ask(
        SETTING, error.sentence().followedBy(Answers.questionFor(SETTING)), List.of());
  }
}
