package hotline.console.page;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits and normalises the text of form fields. */
public final class TypedText {
  private TypedText() {}

  /** Returns the text, or null if it is blank. */
  public static @Nullable String nullIfBlank(String typed) {
    return typed.isBlank() ? null : typed;
  }

  /** Returns the non-blank lines, without surrounding white space. */
  public static List<String> nonBlankLines(String typed) {
    return typed.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  /** Splits the text at white space and commas. */
  public static List<String> splitWords(String typed) {
    return Arrays.stream(typed.split("[\\s,]+", -1)).filter(word -> !word.isEmpty()).toList();
  }
}
