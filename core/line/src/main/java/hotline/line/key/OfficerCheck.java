package hotline.line.key;

import hotline.line.rule.Ruling;

/** The result of checking the officer's signature in a statement. */
public sealed interface OfficerCheck {
  /** The statement has no officer's signature; only the node has signed it. */
  record None() implements OfficerCheck {}

  /** The officer's signature is valid. */
  record Signed(OfficerKey officerKey, OfficerUse use) implements OfficerCheck {}

  /** The officer's signature is invalid. The statement can rely only on the node's signature. */
  record Invalid(Ruling.Refused refusal) implements OfficerCheck {}
}
