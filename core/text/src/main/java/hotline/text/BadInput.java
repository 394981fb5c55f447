package hotline.text;

import org.jspecify.annotations.Nullable;

/**
 * Signals invalid input, with a reason that can be shown to the user in their language. {@link
 * #getMessage} returns the English text.
 */
public class BadInput extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final transient Sentence sentence;

  public BadInput(Sentence sentence) {
    super(sentence.toString());
    this.sentence = sentence;
  }

  public BadInput(String key, @Nullable Object... values) {
    this(Sentence.of(key, values));
  }

  public Sentence sentence() {
    return sentence;
  }
}
