package hotline.text;

import static hotline.text.Language.ENGLISH;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Checks a translation against the English texts, so that a mistake in a language file cannot drop
 * a value or a code word from a message.
 */
public final class LanguageCheck {
  /** Matches a numbered placeholder, or a named one in a coded phrase. */
  private static final Pattern VALUE = Pattern.compile("\\{([0-9]|[a-z]+)}");

  /** Matches the code words. All parties speak them aloud, so they are never translated. */
  private static final Pattern CODE_WORD =
      Pattern.compile("\\b(STOP|DISTRESS|WILCO|UNABLE|STANDBY|ROGER|AFFIRM|NEGATIVE)\\b");

  /** Matches invisible characters, except the two joiners that some scripts need. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}&&[^\\x{200c}\\x{200d}]]");

  private LanguageCheck() {}

  /** Returns the English keys that a language does not define. */
  public static List<String> missing(Language language) {
    return ENGLISH.keys().stream().filter(key -> !language.keys().contains(key)).toList();
  }

  /** Returns the keys of the texts that must not be shown, each with the reason. */
  public static Map<String, Sentence> invalidTexts(Language language) {
    Map<String, Sentence> errors = new LinkedHashMap<>();
    for (String key : language.keys()) {
      findError(language, key).ifPresent(findError -> errors.put(key, findError));
    }
    return errors;
  }

  private static Optional<Sentence> findError(Language language, String key) {
    String text = language.text(key);
    String english = ENGLISH.text(key);
    Set<String> values = matches(VALUE, english);
    Set<String> codeWords = key.startsWith("phrase.kind.") ? Set.of() : matches(CODE_WORD, english);
    if (!ENGLISH.keys().contains(key)) {
      return error("translator.unused");
    }
    if (text.isEmpty() && !english.isEmpty()) {
      return error("translator.empty");
    }
    if (INVISIBLE.matcher(text).find()) {
      return error("translator.invisible");
    }
    if (!matches(VALUE, text).equals(values) || !separators(text).equals(separators(english))) {
      return error("translator.values", english);
    }
    if (!codeWords.stream().allMatch(text::contains)) {
      return error("translator.code-words", codeWords);
    }
    for (var place : Language.PLACEHOLDER.matcher(text).results().toList()) {
      if (place.group(2) == null) {
        continue;
      }
      if (key.startsWith("script.") || !english.contains("{" + place.group(1))) {
        return error("translator.no-number", place.group());
      }
      if (place.group(2).split("\\|", -1).length != language.pluralForms()) {
        return error("translator.forms", place.group(), language.pluralForms());
      }
    }
    return Optional.empty();
  }

  private static Optional<Sentence> error(String key, Object... values) {
    return Optional.of(Sentence.of(key, values));
  }

  private static Set<String> matches(Pattern pattern, String text) {
    Set<String> matches = new TreeSet<>();
    pattern.matcher(text).results().forEach(each -> matches.add(each.group()));
    return matches;
  }

  /** Returns the list separators in a text, and any braces that are not part of a placeholder. */
  private static String separators(String text) {
    return Language.PLACEHOLDER
        .matcher(VALUE.matcher(text).replaceAll(""))
        .replaceAll("")
        .replaceAll("[^{|}]", "");
  }
}
