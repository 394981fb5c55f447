package hotline.line.casefile.workinggroup;

import hotline.line.rule.Effect;

/** A change in a case of the working group. */
public sealed interface CaseEffect extends Effect {
  /** A case has been opened. */
  @Tag("case")
  record CaseOpened(Case opened) implements CaseEffect {}

  /** A party has stated its position on an agenda item. */
  @Tag("position")
  record PositionTaken(AgendaPosition position) implements CaseEffect {}

  /** A party has referred a message to the working group. */
  @Tag("hand-off")
  record HandedOff(HandOff handOff) implements CaseEffect {}
}
