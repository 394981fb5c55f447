package hotline.console.page;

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

/** Writes sentences in the language of the request that this thread answers; else in English. */
public final class Texts {
  private static final ScopedValue<Language> LANGUAGE = ScopedValue.newInstance();
  private static final ScopedValue<Languages> LANGUAGES = ScopedValue.newInstance();
  private static final List<String> SCRIPT_KEYS =
      Language.ENGLISH.keys().stream().filter(key -> key.startsWith("script.")).toList();

  private Texts() {}

  /** Runs {@code work} with all its texts in one language. */
  public static <T> T in(Language language, Supplier<T> work) {
    return ScopedValue.where(LANGUAGE, language).call(work::get);
  }

  /** The same, with the languages that the node offers. */
  public static <T> T in(Languages offered, String code, Supplier<T> work) {
    return ScopedValue.where(LANGUAGES, offered).call(() -> in(offered.get(code), work));
  }

  public static Languages languages() {
    return LANGUAGES.orElse(Languages.BUILT_IN);
  }

  public static Language language() {
    return LANGUAGE.orElse(Language.ENGLISH);
  }

  /** A text as a piece of a page; its values may be such pieces too. */
  public static Html text(String key, Object... values) {
    return say(Sentence.of(key, values));
  }

  /** A sentence or a value as a piece of a page. Times have their whole date. */
  public static Html say(Object value) {
    return html(value, at -> Format.timeElement(at, language().format(at)));
  }

  /** A text without markup, for titles and JSON. No value may be a piece of a page. */
  public static String plain(String key, Object... values) {
    return language().format(Sentence.of(key, values));
  }

  static Html html(Object value, Function<Instant, Html> time) {
    List<Html> pieces = new ArrayList<>();
    language()
        .write(
            value,
            words -> pieces.add(TextDirection.html(words)),
            each -> pieces.add(piece(each, time)));
    return Html.all(pieces);
  }

  private static Html piece(Object value, Function<Instant, Html> time) {
    return switch (value) {
      case Html html -> html;
      case Instant at -> time.apply(at);
      case Sentence untranslated -> {
        Html english = in(Language.ENGLISH, () -> html(untranslated, time));
        yield new Template(
            "inline/isolated",
            Map.of("text", english, "dir", "ltr", "css", "wrap-ok", "lang", "en"));
      }
      default -> Html.of(value);
    };
  }

  /** The texts that {@code text.js} offers to the scripts, as JSON. */
  public static String forScripts() {
    Map<String, String> texts = new TreeMap<>();
    SCRIPT_KEYS.forEach(key -> texts.put(key, language().text(key)));
    return JsonMapper.shared().writeValueAsString(texts);
  }
}
