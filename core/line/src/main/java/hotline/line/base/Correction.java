package hotline.line.base;

import hotline.text.Sentence;

/**
 * The defects that later versions of the rules correct. Code whose behaviour depends on the version
 * calls {@link RulesVersion#has(Correction)}. While older rules are in force, the node warns about
 * each correction that they lack.
 */
public enum Correction {
  // The constants are grouped by feature. The defect that each one corrects is described by the
  // text correction.NAME in the language files.
  STARTS(RulesVersion.TWO),
  ROOM_TO_REVOKE(RulesVersion.TWO),
  REVOKED_FOR_GOOD(RulesVersion.TWO),
  OWN_DISPUTES(RulesVersion.TWO),
  STALE(RulesVersion.TWO),
  MEETINGS(RulesVersion.TWO),
  EARLY_REPLIES(RulesVersion.TWO),
  CLOSINGS(RulesVersion.TWO),
  PARTIES(RulesVersion.TWO),
  SUSPENSION_FROM_ENTRY(RulesVersion.TWO),
  LAPSE_BY_EITHER_CLOCK(RulesVersion.TWO),
  RESTORED_AT_ONCE(RulesVersion.TWO),
  UNASKED_BLOCK_NO_OFFER(RulesVersion.TWO),
  TERMS_BY_MOST_CLOCKS(RulesVersion.TWO),
  SIGNATURES_STAY(RulesVersion.TWO),
  MODES_APART(RulesVersion.TWO),
  MEMORY(RulesVersion.TWO),
  NOTICE_BYTES(RulesVersion.TWO),
  OPENED_VOLUMES(RulesVersion.TWO),
  OWN_NOTICE_IDS(RulesVersion.TWO),
  OVERTAKEN(RulesVersion.THREE),
  MOVES_WHILE_SUSPENDED(RulesVersion.THREE),
  MINIMA_BY_HEIGHT(RulesVersion.FOUR),
  ;

  private final RulesVersion firstRulesVersion;

  Correction(RulesVersion firstRulesVersion) {
    this.firstRulesVersion = firstRulesVersion;
  }

  /** Returns the first rules version that includes this correction. */
  public RulesVersion firstRulesVersion() {
    return firstRulesVersion;
  }

  /** Returns a description, for officers, of the defect in the older rules. */
  public Sentence defectDescription() {
    return Sentence.displayNameOf("correction", this);
  }
}
