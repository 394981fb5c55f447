package hotline.airspace;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.Optional;

/** Turns the fault that a {@code check} method found into the exception of a constructor. */
final class ValueChecks {
  private ValueChecks() {}

  static void of(Optional<? extends CharSequence> fault) {
    if (fault.isPresent()) {
      throw new BadInput(Sentence.from(fault.get()));
    }
  }
}
