package hotline.console.page;

import hotline.api.query.PhraseReviewApi;
import hotline.text.Language;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code phrase.*} texts of a language, which explain the meaning of coded messages. An
 * interpreter signs each translation, so changing a key or an English phrase invalidates
 * signatures. Placeholders in phrases are named rather than numbered.
 */
public record Phrases(Language language) {
  public static final Phrases ENGLISH = new Phrases(Language.ENGLISH);

  private static final String KEY_PREFIX = "phrase.";
  private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("\\{([a-z]+)}");
  private static final List<String> PHRASE_KEYS =
      Language.ENGLISH.keys().stream()
          .filter(key -> key.startsWith(KEY_PREFIX))
          .map(key -> key.substring(KEY_PREFIX.length()))
          .sorted()
          .toList();

  /** Returns the phrases in the language of the current request. */
  public static Phrases current() {
    return new Phrases(Texts.language());
  }

  /** Returns the phrases of every language except English. */
  public static List<Phrases> translations() {
    return Texts.languages().all().stream().skip(1).map(Phrases::new).toList();
  }

  /** Returns the keys of the phrases that this language has. */
  public List<String> keys() {
    return PHRASE_KEYS.stream().filter(key -> language.keys().contains(KEY_PREFIX + key)).toList();
  }

  /** Returns whether this language is not English and has a translation of the phrase. */
  public boolean hasTranslation(String key) {
    return !equals(ENGLISH) && language.keys().contains(KEY_PREFIX + key);
  }

  public String phrase(String key) {
    return language.text(KEY_PREFIX + key);
  }

  /**
   * Returns the digest that an interpreter signs: the hexadecimal SHA-256 of the key, the English
   * phrase, the language code and the translation.
   */
  public String wordingDigest(String key) {
    String signedText = String.join("\n", key, ENGLISH.phrase(key), language.code(), phrase(key));
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(signedText.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }

  /** Returns the approval of the phrase's current wording, if there is one. */
  public Optional<PhraseReviewApi.Review> findApproval(
      String key, List<PhraseReviewApi.Review> reviews) {
    String wording = wordingDigest(key);
    return reviews.stream().filter(each -> each.wording().equals(wording)).findFirst();
  }

  /** Returns the number of phrases whose current wording is approved. */
  public long countApproved(List<PhraseReviewApi.Review> reviews) {
    return keys().stream().filter(key -> findApproval(key, reviews).isPresent()).count();
  }

  /** Renders a phrase with its values. A placeholder without a value is displayed by its name. */
  public Html render(String key, Map<String, Html> values) {
    String phrase = phrase(key);
    List<Html> pieces = new ArrayList<>();
    Matcher value = PLACEHOLDER_PATTERN.matcher(phrase);
    int end = 0;
    while (value.find()) {
      pieces.add(Html.text(phrase.substring(end, value.start())));
      pieces.add(values.getOrDefault(value.group(1), Format.isolateValue(value.group())));
      end = value.end();
    }
    pieces.add(Html.text(phrase.substring(end)));
    return Html.concat(pieces);
  }

  public Html render(String key, String name, Html value) {
    return render(key, Map.of(name, value));
  }

  public Html render(String key) {
    return render(key, Map.of());
  }
}
