package hotline.line.rule;

/**
 * The reasons for refusal that concern admission, terms, keys, statuses, notices, messages and the
 * watch.
 */
public enum Refusals implements Refusal {
  // Refusals at admission. A statement that fails one of these checks is not recorded and uses no
  // sequence number. If the host records it nevertheless, its entry is void.
  WRONG_LINE,
  NOT_FOUNDED,
  UNKNOWN_KEY,
  KEY_REVOKED,
  OBSERVER_SILENT,
  WITNESS_SILENT,
  PARTY_LEFT,
  BAD_SIGNATURE,

  // Refusals that can apply to any recorded statement.
  UNKNOWN_KIND,
  BAD_CONTENT,
  OFFICER_UNKNOWN,
  OFFICER_REVOKED,
  OFFICER_SIGNATURE,
  OFFICER_STALE,
  OFFICER_REPLAYED,
  WRONG_LANE,
  WRONG_MODE,
  NO_TERMS,
  ROOT_ONLY_TERMS,
  GENESIS_AGAIN,
  BASIS_UNKNOWN,
  STALE_TERMS,
  SUSPENDED,
  OVERTAKEN,

  // Refusals of statements about the terms.
  TERMS_INVALID,
  TERMS_NOT_NEXT,
  TERMS_PARTIES,
  TERMS_HOST,
  NEEDS_ROOT,
  TERMS_UNKNOWN,
  TERMS_LAPSED,
  TERMS_AGREED,
  TERMS_NOT_AGREED,
  TERMS_TOO_EARLY,
  OTHERS_TERMS,
  TERMS_SIGNED,
  TERMS_JOIN,
  TERMS_KEY_REVOKED,

  // Refusals of statements that enrol or revoke a party's keys.
  KEYS_BY_ROOT,
  NODE_UNKNOWN,
  KEY_KNOWN,
  KEY_SPENT,
  KEY_BY_TERMS,
  KEYS_FULL,

  // Refusals of statuses, and of offers to restore a suspended line.
  UNKNOWN_CATEGORY,
  UNKNOWN_ZONE,
  STATUSES_FULL,
  OFFERS_FULL,
  OFFER_UNKNOWN,
  OWN_OFFER,
  OTHERS_OFFER,
  OFFER_LAPSED,
  OFFER_ENDED,
  NOT_ASKED,
  OFFER_ACCEPTED,

  // Refusals of statements about notices.
  BASIS_MISSING,
  STALE,
  NOTICE_UNKNOWN,
  NOT_OWNER,
  OWN_NOTICE,
  NOTICE_ENDED,
  VERSION_NOT_NEXT,
  VERSION_OLD,
  WRONG_TRANSITION,
  BAD_EXTENTS,
  OUTSIDE_AREA,
  THIRD_PARTY_UNKNOWN,
  TOO_MANY_VOLUMES,
  TOO_MANY_NOTICES,
  MEETS_TOO_MANY,
  TOO_MANY_DISPUTES,

  // Refusals of messages, and of their receipts and answers.
  ADDRESSEE_UNKNOWN,
  CONFLICT_NEEDS_TWO,
  MESSAGE_UNKNOWN,
  NOT_ADDRESSED,
  ALREADY_SAID,

  // Refusals of statements about the watch at a post.
  POST_UNKNOWN,
  NO_WATCH
}
