package hotline.console.page;

import hotline.node.api.ReviewApi;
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
 * The texts {@code phrase.*} of a language: the meanings of coded messages. An interpreter signs
 * each wording, so a change of a key or of an English phrase voids signatures. Values have names.
 */
public record Phrases(Language language) {
  public static final Phrases ENGLISH = new Phrases(Language.ENGLISH);

  private static final String PREFIX = "phrase.";
  private static final Pattern VALUE = Pattern.compile("\\{([a-z]+)}");
  private static final List<String> KEYS =
      Language.ENGLISH.keys().stream()
          .filter(key -> key.startsWith(PREFIX))
          .map(key -> key.substring(PREFIX.length()))
          .sorted()
          .toList();

  /** In the language of this request. */
  public static Phrases current() {
    return new Phrases(Texts.language());
  }

  /** In every language but English. */
  public static List<Phrases> translations() {
    return Texts.languages().all().stream().skip(1).map(Phrases::new).toList();
  }

  /** The keys of the phrases that this language has. */
  public List<String> keys() {
    return KEYS.stream().filter(key -> language.keys().contains(PREFIX + key)).toList();
  }

  /** Whether this is another language than English, and has the phrase. */
  public boolean translates(String key) {
    return !equals(ENGLISH) && language.keys().contains(PREFIX + key);
  }

  public String phrase(String key) {
    return language.text(PREFIX + key);
  }

  /**
   * The text that an interpreter signs: the SHA-256 of the phrase and its translation, in
   * hexadecimal.
   */
  public String wording(String key) {
    String read = String.join("\n", key, ENGLISH.phrase(key), language.code(), phrase(key));
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(read.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException never) {
      throw new IllegalStateException("every Java has SHA-256", never);
    }
  }

  /** The signature under a phrase as it is worded today. */
  public Optional<ReviewApi.Review> review(String key, List<ReviewApi.Review> reviews) {
    String wording = wording(key);
    return reviews.stream().filter(each -> each.wording().equals(wording)).findFirst();
  }

  /** How many phrases are signed. */
  public long signed(List<ReviewApi.Review> reviews) {
    return keys().stream().filter(key -> review(key, reviews).isPresent()).count();
  }

  /** A phrase with its values; a value that is not given is shown by its name. */
  public Html say(String key, Map<String, Html> values) {
    String phrase = phrase(key);
    List<Html> pieces = new ArrayList<>();
    Matcher value = VALUE.matcher(phrase);
    int end = 0;
    while (value.find()) {
      pieces.add(Html.text(phrase.substring(end, value.start())));
      pieces.add(values.getOrDefault(value.group(1), Format.ltr(value.group())));
      end = value.end();
    }
    pieces.add(Html.text(phrase.substring(end)));
    return Html.all(pieces);
  }

  public Html say(String key, String name, Html value) {
    return say(key, Map.of(name, value));
  }

  public Html say(String key) {
    return say(key, Map.of());
  }
}
