package hotline.api.view;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The wording of the question whether an aircraft is the addressee's. It is plain text, so that a
 * node of any release shows it.
 */
public final class OwnershipQuestion {
  private static final String OPENING = "Is this aircraft yours? At ";
  private static final String DOUBT = " This position is doubtful.";
  private static final String ANSWERS =
      " Answer AFFIRM (yours), NEGATIVE (not yours) or UNABLE (you do not say). Every party can read this permanently.";

  /** The software of a party with the urgent profile may offer only these answers to a WARNING. */
  private static final String ANSWERS_TO_A_WARNING =
      " WILCO counts as AFFIRM, and ROGER as NEGATIVE.";

  /** It admits no free text, which could change what the answers mean. */
  private static final Pattern WORDING =
      Pattern.compile(
          Pattern.quote(OPENING)
              + "(\\d{4}-[-\\dT:]{14}Z) it was at (?:[-\\d., NSEW]|FL|ft STD|track|kt){1,100}\\.(?:"
              + Pattern.quote(DOUBT)
              + ")?"
              + Pattern.quote(ANSWERS)
              + "(?:"
              + Pattern.quote(ANSWERS_TO_A_WARNING)
              + ")?");

  public static final List<AnswerWord> ANSWER_WORDS =
      List.of(AnswerWord.AFFIRM, AnswerWord.NEGATIVE, AnswerWord.UNABLE);

  private OwnershipQuestion() {}

  public static String formatPlace(long latNanodegrees, long lngNanodegrees) {
    double lat = Math.rint(latNanodegrees / 1e6) / 1e3;
    double lng = Math.rint(lngNanodegrees / 1e6) / 1e3;
    return String.format(
        Locale.ROOT,
        "%.3f %s %.3f %s",
        Math.abs(lat),
        lat < 0 ? "S" : "N",
        Math.abs(lng),
        lng < 0 ? "W" : "E");
  }

  public static String format(
      MessageKind kind, Instant at, CharSequence motion, boolean isDoubtful) {
    return OPENING
        + at.truncatedTo(ChronoUnit.SECONDS)
        + " it was at "
        + motion
        + "."
        + (isDoubtful ? DOUBT : "")
        + ANSWERS
        + (kind == MessageKind.WARNING ? ANSWERS_TO_A_WARNING : "");
  }

  /**
   * Returns the time about which a message asks, or empty if it is not such a question. Its text
   * and its position field must agree, or an answer about one place could be quoted for another.
   */
  public static Optional<Instant> timeOf(MessagingViews.Message message) {
    Matcher matcher = WORDING.matcher(Objects.toString(message.text(), ""));
    try {
      return ((message.kind() == MessageKind.QUERY || message.kind() == MessageKind.WARNING)
              && message.place() != null
              && matcher.matches()
              && matcher
                  .group()
                  .contains(
                      " it was at "
                          + formatPlace(
                              message.place().latNanodegrees(), message.place().lngNanodegrees())))
          ? Optional.of(Instant.parse(matcher.group(1)))
          : Optional.empty();
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  /** Returns the text of a question without its instructions, which the buttons replace. */
  public static String withoutInstructions(String text) {
    return text.replace(ANSWERS, "").replace(ANSWERS_TO_A_WARNING, "");
  }
}
