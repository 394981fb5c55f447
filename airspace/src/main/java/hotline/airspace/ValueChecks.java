package hotline.airspace;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.Optional;

/** Lets a constructor throw the error that a {@code check} method returned. */
final class ValueChecks {
  private ValueChecks() {}

  static void requireValid(Optional<? extends CharSequence> fault) {
    if (fault.isPresent()) {
      throw new BadInput(Sentence.from(fault.get()));
    }
  }
}
