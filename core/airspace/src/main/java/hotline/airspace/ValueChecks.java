package hotline.airspace;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.Optional;

/**
 * Converts the error message that a {@code check} method returns into an exception, for use in
 * constructors.
 */
final class ValueChecks {
  private ValueChecks() {}

  static void requireValid(Optional<? extends CharSequence> fault) {
    if (fault.isPresent()) {
      throw new BadInput(Sentence.from(fault.get()));
    }
  }
}
