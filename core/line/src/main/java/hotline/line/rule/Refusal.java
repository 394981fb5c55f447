package hotline.line.rule;

import hotline.text.Sentence;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A reason for refusing a statement. It has a stable code, and a message that tells the user what
 * is wrong and what to do.
 */
public sealed interface Refusal permits Refusals, CaseRefusals {
  /**
   * Returns the name of the enum constant. It must never change, because the refusal code that is
   * stored in outcomes is derived from it.
   */
  String name();

  /** Returns the code used in outcomes, replies and logs, such as {@code wrong-line}. */
  default String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns the explanation of this refusal for users, from the language key {@code refusal.CODE}
   * and the given arguments.
   */
  default Sentence formatMessage(Object... details) {
    return Sentence.of("refusal." + code(), details);
  }

  /**
   * Returns the explanation of this refusal with "…" in place of its arguments. This is used where
   * only the refusal's code is known, as in the outcome log.
   */
  default Sentence messageWithoutDetails() {
    return formatMessage("…", "…", "…");
  }

  /**
   * Returns a ruling that refuses a statement for this reason, with the given message arguments.
   */
  default Ruling.Refused refuse(Object... details) {
    return new Ruling.Refused(this, formatMessage(details));
  }

  /** Returns all refusal reasons. */
  static List<Refusal> all() {
    return Stream.<Refusal>concat(
            Arrays.stream(Refusals.values()), Arrays.stream(CaseRefusals.values()))
        .toList();
  }
}
