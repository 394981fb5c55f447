package hotline.console.page;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads typed text as values. */
public final class TypedText {
  private TypedText() {}

  /** Null for nothing but white space. */
  public static @Nullable String orNull(String typed) {
    return typed.isBlank() ? null : typed;
  }

  /** The lines that are not empty. */
  public static List<String> lines(String typed) {
    return typed.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  /** The words between white space and commas. */
  public static List<String> words(String typed) {
    return Arrays.stream(typed.split("[\\s,]+", -1)).filter(word -> !word.isEmpty()).toList();
  }
}
