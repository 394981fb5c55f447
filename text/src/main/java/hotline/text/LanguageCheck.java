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
  public static Map<String, Sentence> unfitting(Language language) {
    Map<String, Sentence> faults = new LinkedHashMap<>();
    for (String key : language.keys()) {
      fault(language, key).ifPresent(fault -> faults.put(key, fault));
    }
    return faults;
  }

  private static Optional<Sentence> fault(Language language, String key) {
    String text = language.text(key);
    String english = ENGLISH.text(key);
    Set<String> values = found(VALUE, english);
    Set<String> codeWords = key.startsWith("phrase.kind.") ? Set.of() : found(CODE_WORD, english);
    if (!ENGLISH.keys().contains(key)) {
      return because("translator.unused");
    }
    if (text.isEmpty() && !english.isEmpty()) {
      return because("translator.empty");
    }
    if (INVISIBLE.matcher(text).find()) {
      return because("translator.invisible");
    }
    if (!found(VALUE, text).equals(values) || !marks(text).equals(marks(english))) {
      return because("translator.values", english);
    }
    if (!codeWords.stream().allMatch(text::contains)) {
      return because("translator.code-words", codeWords);
    }
    for (var place : Language.PLACE.matcher(text).results().toList()) {
      if (place.group(2) == null) {
        continue;
      }
      if (key.startsWith("script.") || !english.contains("{" + place.group(1))) {
        return because("translator.no-number", place.group());
      }
      if (place.group(2).split("\\|", -1).length != language.pluralForms()) {
        return because("translator.forms", place.group(), language.pluralForms());
      }
    }
    return Optional.empty();
  }

  private static Optional<Sentence> because(String key, Object... values) {
    return Optional.of(Sentence.of(key, values));
  }

  private static Set<String> found(Pattern pattern, String text) {
    Set<String> found = new TreeSet<>();
    pattern.matcher(text).results().forEach(each -> found.add(each.group()));
    return found;
  }

  /** Returns the list separators in a text, and any braces that are not part of a placeholder. */
  private static String marks(String text) {
    return Language.PLACE
        .matcher(VALUE.matcher(text).replaceAll(""))
        .replaceAll("")
        .replaceAll("[^{|}]", "");
  }
}
