package hotline.line.rule;

/** The reasons for refusing statements about breaches, incidents, cases and third parties. */
public enum CaseRefusals implements Refusal {
  // Refusals that concern breach claims.
  PARTY_UNKNOWN,
  BREACH_UNKNOWN,
  BREACH_NOT_THEIRS,
  BREACH_OF_ANOTHER,
  BREACH_BY_ANOTHER,
  BREACH_WITHDRAWN,
  LEDGER_FULL,
  SAID_ENOUGH,

  // Refusals that concern incidents, cases and their motions.
  FILE_UNKNOWN,
  FILE_FULL,
  FILE_CLOSED,
  FILE_OPEN,
  FILES_FULL,
  ROOM_FULL,
  REFERS_UNKNOWN,
  ITEM_UNKNOWN,
  ITEM_ENDED,
  ITEM_SIGNED,
  NOT_YOURS,
  OWN_ITEM,
  OTHER_FILE,
  NO_DISSENT,
  NO_VETO,
  VETO_NOT_YOURS,
  SEAT_UNKNOWN,
  SEAT_MISSING,
  AGENDA_UNKNOWN,
  URGENT_STAYS,

  // Refusals that concern third parties.
  NOT_RELEASED,
  RELAYED_ENOUGH
}
