package hotline.api.input;

import hotline.api.view.MessagingViews;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats and parses the text with which the sender of a keep-out says that its ceiling is an
 * estimate. The wording of a keep-out is frozen, so this text follows as a routine message, which
 * refers to the keep-out as a translation does. It changes nothing that is checked.
 */
public final class CeilingEstimate {
  private static final String PREFIX = "ESTIMATED CEILING: our keep-out was entered up to ";
  private static final String SUFFIX =
      ". Its signed ceiling includes an estimate of the highest ground, and still applies.";

  private static final Pattern TEXT =
      Pattern.compile(Pattern.quote(PREFIX) + "(.{1,60})" + Pattern.quote(SUFFIX));

  private CeilingEstimate() {}

  /** Returns the text for a ceiling above ground, such as {@code 1500 ft AGL}. */
  public static String format(String enteredCeiling) {
    return PREFIX + enteredCeiling.strip().replaceAll("\\s+", " ") + SUFFIX;
  }

  /** Returns the ceiling above ground that a text states, or empty for any other text. */
  public static Optional<String> parse(@Nullable String text) {
    return Optional.ofNullable(text)
        .map(TEXT::matcher)
        .filter(Matcher::matches)
        .map(found -> found.group(1));
  }

  /** Returns the ceiling above ground from which the sender of a keep-out estimated its ceiling. */
  public static Optional<String> of(MessagingViews.Message keepOut) {
    return keepOut.understood().translations().stream()
        .filter(each -> each.party().equals(keepOut.from()))
        .flatMap(each -> parse(each.text()).stream())
        .findFirst();
  }
}
