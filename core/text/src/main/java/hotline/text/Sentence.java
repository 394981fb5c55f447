package hotline.text;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A translatable text, consisting of a key of {@code en.properties} and the values for its
 * placeholders. The console renders it in the officer's language. The {@link CharSequence} methods,
 * JSON and {@link #equals} use the English text.
 *
 * <p>A value can be another sentence, an {@link java.time.Instant}, a {@link java.time.Duration}, a
 * collection of values (separated by commas), or any immutable object, which is rendered with
 * {@code toString}.
 *
 * <p>This class is immutable.
 */
public final class Sentence implements CharSequence {
  /** The key of a sentence that only concatenates its values. */
  static final String CONCATENATION_KEY = "";

  public static final Sentence EMPTY = new Sentence(CONCATENATION_KEY, List.of());

  private final String key;
  private final List<Object> values;

  /** The cached English text. It needs no lock, because racing threads compute the same value. */
  private @Nullable String cachedEnglishText;

  private Sentence(String key, List<Object> values) {
    this.key = key;
    this.values = values;
  }

  /**
   * Creates a sentence. A missing key or value is detected by an assertion, and so fails only in
   * tests: a mistake in the wording must never suppress an alarm.
   */
  public static Sentence of(String key, @Nullable Object... values) {
    assert Language.ENGLISH.canFormat(key, values.length)
        : "no text, or too few values, for " + key;
    return new Sentence(key, Arrays.stream(values).map(Sentence::immutableValueOf).toList());
  }

  /** Returns the same sentence with each of its values replaced. */
  public Sentence mapValues(UnaryOperator<Object> replacement) {
    return new Sentence(
        key, values.stream().map(replacement).map(Sentence::immutableValueOf).toList());
  }

  private static Object immutableValueOf(@Nullable Object value) {
    return switch (value) {
      case null -> "?";
      case Collection<?> many -> List.copyOf(many);
      default -> value;
    };
  }

  /**
   * Returns the display name of a constant. For example, {@code IN_FORCE} has the key {@code
   * PREFIX.in-force}. A string without such a key is returned verbatim, since it may have come from
   * another party.
   */
  public static Sentence displayNameOf(String prefix, Object constant) {
    String name = constant instanceof Enum<?> known ? known.name() : constant.toString();
    String key = prefix + "." + name.toLowerCase(Locale.ROOT).replace('_', '-').replace(' ', '-');
    return constant instanceof Enum<?> || Language.ENGLISH.canFormat(key, 0)
        ? of(key)
        : verbatim(name);
  }

  /** Wraps text that is never translated, such as a name, a code or what a user typed. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static Sentence verbatim(String text) {
    return new Sentence(CONCATENATION_KEY, List.of(text));
  }

  /** Returns the argument if it is a sentence, and otherwise wraps it verbatim. */
  public static Sentence from(CharSequence text) {
    return text instanceof Sentence sentence ? sentence : verbatim(text.toString());
  }

  /** Returns the message of an exception. Only that of a {@link BadInput} is translatable. */
  public static Sentence from(Throwable failure) {
    return failure instanceof BadInput bad
        ? bad.sentence()
        : verbatim(String.valueOf(failure.getMessage()));
  }

  /** Joins values with a separator, omitting empty texts. */
  public static Sentence join(String separator, Collection<?> parts) {
    List<Object> joined = new ArrayList<>();
    for (Object part : parts) {
      if (part instanceof CharSequence text && text.isEmpty()) {
        continue;
      }
      if (!joined.isEmpty()) {
        joined.add(new Punctuation(separator));
      }
      joined.add(immutableValueOf(part));
    }
    return new Sentence(CONCATENATION_KEY, List.copyOf(joined));
  }

  /** A separator. Unlike a value, it follows the writing direction of the language. */
  record Punctuation(String text) {}

  /** Returns this sentence followed by a space and {@code next}. */
  public Sentence followedBy(CharSequence next) {
    return join(" ", List.of(this, next));
  }

  /** Returns a copy in which every occurrence of {@code part} is replaced, at any depth. */
  public Sentence replace(Sentence part, CharSequence replacement) {
    return equals(part)
        ? from(replacement)
        : new Sentence(
            key,
            values.stream()
                .map(each ->
                    each instanceof Sentence inner ? inner.replace(part, replacement) : each)
                .toList());
  }

  public String key() {
    return key;
  }

  public List<Object> values() {
    return values;
  }

  @JsonValue
  @Override
  public String toString() {
    String text = cachedEnglishText;
    if (text == null) {
      text = Language.ENGLISH.format(this);
      cachedEnglishText = text;
    }
    return text;
  }

  @Override
  public int length() {
    return toString().length();
  }

  @Override
  public char charAt(int index) {
    return toString().charAt(index);
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return toString().substring(start, end);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Sentence sentence && toString().equals(sentence.toString());
  }

  @Override
  public int hashCode() {
    return toString().hashCode();
  }
}
