package hotline.console.page;

import hotline.alarms.TitleNames;
import hotline.text.Language;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Renders localised text in the language of the request that the current thread is handling, or in
 * English outside a request.
 */
public final class Texts {
  private static final ScopedValue<Language> CURRENT_LANGUAGE = ScopedValue.newInstance();
  private static final ScopedValue<Languages> AVAILABLE_LANGUAGES = ScopedValue.newInstance();
  private static final List<String> SCRIPT_KEYS =
      Language.ENGLISH.keys().stream().filter(key -> key.startsWith("script.")).toList();

  private Texts() {}

  /** Runs {@code work} with the given language as the current one. */
  public static <T> T withLanguage(Language language, Supplier<T> work) {
    return ScopedValue.where(CURRENT_LANGUAGE, language).call(work::get);
  }

  /**
   * Runs {@code work} with the node's available languages, of which {@code code} selects the
   * current one.
   */
  public static <T> T withLanguage(Languages offered, String code, Supplier<T> work) {
    return ScopedValue.where(AVAILABLE_LANGUAGES, offered)
        .call(() -> withLanguage(offered.get(code), work));
  }

  public static Languages languages() {
    return AVAILABLE_LANGUAGES.orElse(Languages.BUILT_IN);
  }

  public static Language language() {
    return CURRENT_LANGUAGE.orElse(Language.ENGLISH);
  }

  /** Returns a localised text as a fragment. Its values may also be fragments. */
  public static Html text(String key, Object... values) {
    return localise(Sentence.of(key, values));
  }

  /** Renders a {@link Sentence} or a value as a fragment. Times include their full date. */
  public static Html localise(Object value) {
    return toHtml(value, at -> Format.timeElement(at, language().format(at)));
  }

  /**
   * Returns a localised text without markup, for titles and JSON. No value may be an {@link Html}
   * fragment.
   */
  public static String plainText(String key, Object... values) {
    return language().format(Sentence.of(key, values));
  }

  static Html toHtml(Object value, Function<Instant, Html> timeFormatter) {
    List<Html> pieces = new ArrayList<>();
    language()
        .write(
            value,
            words -> {
              if (!words.isEmpty()) {
                String rest = repeatsFullStop(pieces, words) ? words.substring(1) : words;
                pieces.add(TextDirection.renderWithIsolatedRuns(rest));
              }
            },
            each -> pieces.add(renderValue(each, timeFormatter)));
    return Html.concat(pieces);
  }

  /** Returns whether a sentence would end with a second full stop, after a name like "Boris M.". */
  private static boolean repeatsFullStop(List<Html> written, String next) {
    return next.startsWith(".")
        && !written.isEmpty()
        && written.getLast().toPlainText().endsWith(".");
  }

  private static Html renderValue(Object value, Function<Instant, Html> timeFormatter) {
    return switch (value) {
      case Html html -> html;
      case TitleNames.Identifier name -> Format.isolateValue(name.text());
      case TitleNames.Code code -> new Template("todo/subject", Map.of("name", code.text()));
      case Instant at -> timeFormatter.apply(at);
      case Sentence untranslated -> {
        Html english = withLanguage(Language.ENGLISH, () -> toHtml(untranslated, timeFormatter));
        yield new Template(
            "inline/isolated",
            Map.of("text", english, "dir", "ltr", "css", "wrap-ok", "lang", "en"));
      }
      default -> Html.of(value);
    };
  }

  /** Returns the texts that {@code text.js} provides to the scripts, as JSON. */
  public static String scriptTextsJson() {
    Map<String, String> texts = new TreeMap<>();
    SCRIPT_KEYS.forEach(key -> texts.put(key, language().text(key)));
    return JsonMapper.shared().writeValueAsString(texts);
  }
}
