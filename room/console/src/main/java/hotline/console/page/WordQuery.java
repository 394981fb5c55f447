package hotline.console.page;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The words of a search or a filter. Case and accents are ignored. */
public record WordQuery(List<String> words) {
  public static final int LENGTH_MAX = 100;
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

  public static WordQuery of(String typed) {
    return new WordQuery(List.of(fold(shorten(typed)).split("\\s+", -1)));
  }

  /** Returns the part of a typed query that is used. */
  public static String shorten(String typed) {
    String text = typed.strip();
    return text.substring(0, Math.min(text.length(), LENGTH_MAX));
  }

  /** Returns whether every word occurs in one of the texts. */
  public boolean matches(@Nullable Object... texts) {
    String all =
        fold(
            Arrays.stream(texts)
                .filter(Objects::nonNull)
                .map(String::valueOf)
                .collect(Collectors.joining(" ")));
    return words.stream().allMatch(all::contains);
  }

  private static String fold(String text) {
    String decomposed = Normalizer.normalize(text.toUpperCase(Locale.ROOT), Normalizer.Form.NFD);
    return ACCENTS.matcher(decomposed).replaceAll("");
  }
}
