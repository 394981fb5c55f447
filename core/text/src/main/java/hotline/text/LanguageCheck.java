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
  private static final Pattern VALUE_PLACEHOLDER_PATTERN = Pattern.compile("\\{([0-9]|[a-z]+)}");

  /** Matches the code words. All parties speak them aloud, so they are never translated. */
  private static final Pattern CODE_WORD_PATTERN =
      Pattern.compile("\\b(STOP|DISTRESS|WILCO|UNABLE|STANDBY|ROGER|AFFIRM|NEGATIVE)\\b");

  /** Matches invisible characters, except the two joiners that some scripts need. */
  private static final Pattern INVISIBLE_CHARACTER_PATTERN =
      Pattern.compile("[\\p{C}&&[^\\x{200c}\\x{200d}]]");

  private LanguageCheck() {}

  /** Returns the English keys that a language does not define. */
  public static List<String> findMissingKeys(Language language) {
    return ENGLISH.keys().stream().filter(key -> !language.keys().contains(key)).toList();
  }

  /** Returns the keys of the texts that must not be shown, each with the reason. */
  public static Map<String, Sentence> findInvalidTexts(Language language) {
    Map<String, Sentence> errors = new LinkedHashMap<>();
    for (String key : language.keys()) {
      findError(language, key).ifPresent(reason -> errors.put(key, reason));
    }
    return errors;
  }

  private static Optional<Sentence> findError(Language language, String key) {
    String text = language.text(key);
    String english = ENGLISH.text(key);
    Set<String> values = findAllMatches(VALUE_PLACEHOLDER_PATTERN, english);
    Set<String> codeWords =
        key.startsWith("phrase.kind.") ? Set.of() : findAllMatches(CODE_WORD_PATTERN, english);
    if (!ENGLISH.keys().contains(key)) {
      return errorMessage("translator.unused");
    }
    if (text.isEmpty() && !english.isEmpty()) {
      return errorMessage("translator.empty");
    }
    if (INVISIBLE_CHARACTER_PATTERN.matcher(text).find()) {
      return errorMessage("translator.invisible");
    }
    if (!findAllMatches(VALUE_PLACEHOLDER_PATTERN, text).equals(values)
        || !extractSeparators(text).equals(extractSeparators(english))) {
      return errorMessage("translator.values", english);
    }
    if (!codeWords.stream().allMatch(text::contains)) {
      return errorMessage("translator.code-words", codeWords);
    }
    for (var placeholder : Language.PLACEHOLDER_PATTERN.matcher(text).results().toList()) {
      if (placeholder.group(2) == null) {
        continue;
      }
      if (key.startsWith("script.") || !english.contains("{" + placeholder.group(1))) {
        return errorMessage("translator.no-number", placeholder.group());
      }
      if (placeholder.group(2).split("\\|", -1).length != language.pluralFormCount()) {
        return errorMessage("translator.forms", placeholder.group(), language.pluralFormCount());
      }
    }
    return Optional.empty();
  }

  private static Optional<Sentence> errorMessage(String key, Object... values) {
    return Optional.of(Sentence.of(key, values));
  }

  private static Set<String> findAllMatches(Pattern pattern, String text) {
    Set<String> matches = new TreeSet<>();
    pattern.matcher(text).results().forEach(each -> matches.add(each.group()));
    return matches;
  }

  /** Returns the list separators in a text, and any braces that are not part of a placeholder. */
  private static String extractSeparators(String text) {
    return Language.PLACEHOLDER_PATTERN
        .matcher(VALUE_PLACEHOLDER_PATTERN.matcher(text).replaceAll(""))
        .replaceAll("")
        .replaceAll("[^{|}]", "");
  }
}
