package hotline.line.rule;

import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The rules' decision on one statement. Computing it does not change the state. */
public sealed interface Ruling {
  /** The ruling that a statement is accepted. Its effects are applied in the given order. */
  record Granted(List<Effect> effects) implements Ruling {
    public Granted {
      effects = List.copyOf(effects);
    }
  }

  /**
   * The ruling that a statement is refused.
   *
   * @param changes the effects that the statement has despite being refused; usually empty
   */
  record Refused(Refusal refusal, Sentence sentence, List<Effect> changes) implements Ruling {
    public Refused {
      changes = List.copyOf(changes);
    }

    /** Creates a refusal without effects. */
    public Refused(Refusal refusal, Sentence sentence) {
      this(refusal, sentence, List.of());
    }
  }

  /** Returns a ruling that accepts a statement with the given effects. */
  static Granted grant(Effect... effects) {
    return new Granted(List.of(effects));
  }

  /** Returns the refusal if there is one, and otherwise the supplied ruling. */
  static Ruling refusalOrElse(Optional<Refused> refused, Supplier<Ruling> otherwise) {
    return refused.isPresent() ? refused.get() : otherwise.get();
  }
}
