package hotline.formats.regex;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Inserts named parts into a regular expression. A placeholder is a lower-case name in braces, such
 * as <code>{unit}</code>, so that it can never be confused with a word that the expression matches.
 */
public final class RegexTemplate {
  private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("\\{([a-z][a-z-]*)}");

  private RegexTemplate() {}

  /**
   * Replaces each placeholder by its part, as a non-capturing group.
   *
   * @throws IllegalArgumentException if a placeholder has no part, or a part is not used
   */
  public static String expand(String template, Map<String, String> parts) {
    Set<String> names = new HashSet<>();
    String regex =
        PLACEHOLDER_PATTERN
            .matcher(template)
            .replaceAll(each -> {
              names.add(each.group(1));
              return Matcher.quoteReplacement("(?:" + parts.get(each.group(1)) + ")");
            });
    if (!names.equals(parts.keySet())) {
      throw new IllegalArgumentException("placeholders " + names + ", but parts " + parts.keySet());
    }
    return regex;
  }

  /** Compiles the result of {@link #expand}. */
  public static Pattern compile(String template, Map<String, String> parts) {
    return Pattern.compile(expand(template, parts));
  }
}
