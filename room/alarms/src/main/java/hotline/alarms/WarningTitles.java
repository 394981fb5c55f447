package hotline.alarms;

import hotline.api.alarm.LostFunction;
import hotline.api.view.Views;
import hotline.text.Sentence;

/** The titles of warnings. They contain no free text, so a pager can send them to anybody. */
final class WarningTitles {
  private WarningTitles() {}

  /** Returns a title that names the fault. */
  static Sentence of(Views.Trouble warning) {
    String party = TitleNames.party(warning.id().subject());
    return switch (warning.id().kind()) {
      case NOT_REACHABLE -> Sentence.of("todo.gone", party);
      case LINE_CHECK_OVERDUE -> Sentence.of("todo.test.overdue");
      case URGENT_ONLY -> Sentence.of("todo.urgent-only");
      case UNACKNOWLEDGED_MESSAGE -> Sentence.of("todo.warning.unheard");
      case UNREADABLE_STOP -> Sentence.of("todo.warning.unreadable-stop", party);
      case UNREADABLE_DISTRESS -> Sentence.of("todo.warning.unreadable-distress", party);
      case STOP_IN_OTHER_MODE -> Sentence.of("todo.warning.stop-in-other-mode", party);
      case OTHER_MODE -> Sentence.of("todo.warning.other-mode", party);
      case URGENT_REFUSED_BY_PEER -> Sentence.of("todo.warning.urgent-refused", party);
      case URGENT_NOT_STORED_BY_PEER -> Sentence.of("todo.warning.urgent-not-saved-there", party);
      case URGENT_NOT_STORED -> Sentence.of("todo.warning.urgent-not-saved");
      case URGENT_FILE_UNREADABLE -> Sentence.of("todo.warning.urgent-file");
      case MESSAGE_LEDGER_FAILED -> Sentence.of("todo.warning.message-index");
      case CALL_RECORDING_FAILED -> Sentence.of("todo.warning.call-recording");
      case TWO_HISTORIES -> Sentence.of("todo.warning.two-histories");
      case FORGED_ENTRY -> Sentence.of("todo.warning.forged-entry");
      case WRONG_OUTCOMES -> Sentence.of("todo.warning.wrong-outcomes");
      case EVIDENCE_STANDS -> Sentence.of("todo.warning.evidence-stands");
      case FALSE_DETAILS -> Sentence.of("todo.warning.false-details");
      case TLS_CALL_REFUSED -> Sentence.of("todo.warning.tls-refused", party);
      case TLS_FAILED -> Sentence.of("todo.warning.tls-failed", party);
      case NO_ADDRESS -> Sentence.of("todo.warning.no-address", party);
      case LARGE_PACKETS_LOST -> Sentence.of("todo.warning.large-packets", party);
      case OTHER_RELEASE -> Sentence.of("todo.warning.other-release", party);
      case CLOCK_OFFSET -> Sentence.of("todo.warning.clock", party);
      case CATCHING_UP -> Sentence.of("todo.warning.catching-up");
      case FOLLOWER_BEHIND -> Sentence.of("todo.warning.behind", party);
      case NOT_COSIGNING -> Sentence.of("todo.warning.not-confirming", party);
      case PROFILE_EXCEEDED -> Sentence.of("todo.warning.profile-exceeded", party);
      case TASK_FAILING -> Sentence.of("todo.warning.task");
      case RECORD_NOT_WRITTEN, SEQUENCER_FAILED -> Sentence.of("todo.warning.record-not-written");
      case KEYS_NOT_WRITTEN, KEYS_NOT_SAVED -> Sentence.of("todo.warning.keys-not-saved");
      case ALERTS_NOT_STORED -> Sentence.of("todo.warning.alerts-not-saved");
      case TRAFFIC_NOT_RECORDED -> Sentence.of("todo.warning.traffic-history");
      case DATABASE_DAMAGED -> Sentence.of("todo.warning.database-damaged");
      case FILE_DAMAGED ->
          Sentence.of(
              "todo.warning.file-damaged", new TitleNames.Code(warning.id().subject() + ".json"));
      case DISK_LOW -> Sentence.of("todo.warning.disk-low");
      case DISK_FULL -> Sentence.of("todo.warning.disk-full");
      case SSO_UNAVAILABLE -> Sentence.of("todo.warning.sso-unavailable");
      case SSO_BYPASSED -> Sentence.of("todo.warning.sso-bypassed");
      case NOT_RELOADED -> Sentence.of("todo.warning.not-reloaded");
      case CONNECTOR_NOT_STARTED ->
          Sentence.of("todo.warning.connector", new TitleNames.Code(warning.id().subject()));
      case SSO_NOT_STARTED -> Sentence.of("todo.warning.sso-unavailable");
      case TERRAIN_UNUSABLE -> Sentence.of("todo.warning.terrain");
      case STRIPS_LOST -> Sentence.of("todo.warning.strips-lost");
      case VOLUMES_LOST -> Sentence.of("todo.warning.volumes-lost");
      case POINTS_UNREADABLE -> Sentence.of("todo.warning.points-unreadable");
      case AREAS_NOT_RENEWED -> Sentence.of("todo.warning.areas-not-renewed");
      case AREAS_WITHOUT_END -> Sentence.of("todo.warning.areas-without-end");
      case PAGE_CERTIFICATE -> Sentence.of("todo.warning.page-certificate");
      case RULES_UNKNOWN -> Sentence.of("todo.warning.rules-unknown");
      case SILENT_POST -> Sentence.of("todo.warning.silent-post");
      case NO_PAGE_LISTENS -> Sentence.of("todo.warning.no-page");
      case HANDOVER_PENDING -> Sentence.of("todo.warning.handover");
      case OBSERVER -> Sentence.of("todo.warning.observer");
      case FEED_FAULT -> Sentence.of("todo.warning.feed");
      case AIRCRAFT_DROPPED -> Sentence.of("todo.warning.dropped");
      case TRAFFIC_CROWDED -> Sentence.of("todo.warning.traffic-crowded");
      case TRAFFIC_CLOCK_STEP -> Sentence.of("todo.warning.clock-step");
      case CONFORMANCE, CONFORMANCE_CROWDED, CONFORMANCE_FAILING ->
          Sentence.of("todo.warning.conformance");
      case PROXIMITY_LATE, PROXIMITY_INCOMPLETE -> Sentence.of("todo.warning.proximity");
      case LAST_KNOWN_FLIGHTS -> Sentence.of("todo.warning.last-known-flights");
      case STATE_UNCONFIRMED, AWAITING_PEERS -> Sentence.of("todo.warning.host-waits");
      case RECORD_DAMAGED -> Sentence.of("todo.warning.record-damaged");
      case RECORD_LOST -> Sentence.of("todo.warning.record-lost");
      case FORMER_STOP -> Sentence.of("todo.warning.former-stop");
      case FORMER_TERMS -> Sentence.of("todo.warning.former-terms");
      case FORMER_FLIGHTS -> Sentence.of("todo.warning.former-flights");
      case FORMER_SUSPENSION -> Sentence.of("todo.warning.former-suspension", party);
      case FORMER_UNDECLARED -> Sentence.of("todo.warning.former-undeclared", party);
      case FORMER_TRAFFIC -> Sentence.of("todo.warning.former-traffic");
      case FORMER_PRIVATE -> Sentence.of("todo.warning.former-private");
      case FORMER_UNRECORDED, FORMER_PROPOSAL, FORMER_LINK, FORMER_STATUS ->
          Sentence.of("todo.warning.former-statements");
      case FORMER_UNREADABLE -> Sentence.of("todo.warning.former-unreadable");
      case OWN_KEY_REVOKED -> Sentence.of("todo.warning.own-key-revoked");
      case OWN_KEY_UNKNOWN -> Sentence.of("todo.warning.own-key-unknown");
      case KEY_REVOKED -> Sentence.of("todo.warning.key-revoked", party);
      case PARTY_LEFT -> Sentence.of("todo.warning.party-left");
      case STARTS_LOW, KEYS_LOW, TEXTS_LOW, NOTICES_LOW -> Sentence.of("todo.warning.allowance");
      case STATEMENT_REFUSED -> Sentence.of("todo.warning.refused");
      case NOT_ORDERED -> Sentence.of("todo.warning.not-ordered");
      case SUSPENSION_UNDONE -> Sentence.of("todo.warning.suspension-undone");
      case SUSPENSION_REPEATED -> Sentence.of("todo.warning.suspension-repeated");
      case MOVED_WHILE_SUSPENDED -> Sentence.of("todo.warning.moved-while-suspended");
      case DIRECT_SUSPENSION, DIRECT_OVERDUE, DIRECT_WITHDRAWN, DIRECT_REFUSED ->
          Sentence.of("todo.warning.unrecorded", party);
      case DIRECT_NOT_STORED -> Sentence.of("todo.warning.unrecorded-not-saved");
      case NOTICE_WITHDRAWN -> Sentence.of("todo.warning.notice-taken-back");
      case UNDECLARED_FILE_UNREADABLE -> Sentence.of("todo.warning.undeclared-file");
      case NOTICES_OUTSIDE -> Sentence.of("todo.warning.notices-outside");
      case CONFLICTS_INCOMPLETE, NOTICES_NOT_COMPARED -> Sentence.of("todo.warning.not-compared");
      case BROKEN_PROMISE, DOUBLE_USED -> misconductTitle(warning);
      case UNKNOWN -> Sentence.of("todo.warning.unknown", new TitleNames.Code(warning.code()));
    };
  }

  /** Returns the title of a warning whose text begins with the accused party. */
  private static Sentence misconductTitle(Views.Trouble warning) {
    return Sentence.of(
        "todo.misconduct", TitleNames.party(warning.sentence().values().getFirst().toString()));
  }

  /** Extends a title by what is lost and what to do, which is usually to telephone {@code whom}. */
  static Sentence withLoss(Sentence title, LostFunction loss, Object whom) {
    return switch (loss) {
      case STOP -> Sentence.of("todo.loss.stop", title, whom);
      case ALARM_SOUND -> Sentence.of("todo.loss.sound", title);
      case STOP_AND_CONFLICT_CHECK -> Sentence.of("todo.loss.link", title, whom);
      case CONFLICT_CHECK -> Sentence.of("todo.loss.check", title, whom);
      case TRAFFIC_ALERTS -> Sentence.of("todo.loss.alerts", title);
      case CONFLICT_CHECK_AND_TRAFFIC_ALERTS ->
          Sentence.of("todo.loss.check-and-alerts", title, whom);
      case ANY_ALARM -> Sentence.of("todo.loss.any", title, whom);
      case NOTHING -> title;
    };
  }
}
