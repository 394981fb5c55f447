package hotline.line.key;

import hotline.line.rule.Ruling;

/** The result of checking the officer's signature in a statement. */
public sealed interface OfficerCheck {
  /** Only the node has signed. */
  record None() implements OfficerCheck {}

  /** The signature is valid. */
  record Signed(OfficerKey by, OfficerUse use) implements OfficerCheck {}

  /** The officer's signature is invalid. The statement can rely only on the node's signature. */
  record Bad(Ruling.Refused why) implements OfficerCheck {}
}
