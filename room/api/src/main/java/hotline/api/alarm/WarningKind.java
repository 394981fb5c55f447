package hotline.api.alarm;

import static hotline.api.alarm.Consequence.ACTION;
import static hotline.api.alarm.Consequence.ACTION_IF_ESCALATED;
import static hotline.api.alarm.Consequence.ALERTS_AT_RISK;
import static hotline.api.alarm.Consequence.ALERTS_DELAYED;
import static hotline.api.alarm.Consequence.ALERTS_LOST;
import static hotline.api.alarm.Consequence.CHECK_AND_ALERTS_LOST;
import static hotline.api.alarm.Consequence.CHECK_AT_RISK;
import static hotline.api.alarm.Consequence.CHECK_DELAYED;
import static hotline.api.alarm.Consequence.CHECK_LOST;
import static hotline.api.alarm.Consequence.INFORMATION;
import static hotline.api.alarm.Consequence.LINK_LOST;
import static hotline.api.alarm.Consequence.MAINTENANCE;
import static hotline.api.alarm.Consequence.SOUND_LOST;
import static hotline.api.alarm.Consequence.STOP_AT_RISK;
import static hotline.api.alarm.Consequence.STOP_DELAYED;
import static hotline.api.alarm.Consequence.STOP_LOST;
import static hotline.api.alarm.Consequence.TASK_LOST;
import static hotline.api.alarm.Consequence.URGENT_MAINTENANCE;
import static hotline.api.alarm.Ending.ACKNOWLEDGEMENT;
import static hotline.api.alarm.Ending.CAUSE_GONE;
import static hotline.api.alarm.Ending.CAUSE_GONE_OR_RELOAD;
import static hotline.api.alarm.Ending.CLOSED_ON_REQUEST;
import static hotline.api.alarm.Ending.DISMISSAL;
import static hotline.api.alarm.Ending.RESTART;
import static hotline.api.alarm.Ending.TIMEOUT;
import static hotline.api.alarm.WarningKind.Subject.FEED;
import static hotline.api.alarm.WarningKind.Subject.MESSAGE;
import static hotline.api.alarm.WarningKind.Subject.NODE;
import static hotline.api.alarm.WarningKind.Subject.NONE;
import static hotline.api.alarm.WarningKind.Subject.PARTY;
import static hotline.api.alarm.WarningKind.Subject.POST;
import static hotline.api.alarm.WarningKind.Subject.STATEMENT_KIND;
import static hotline.api.alarm.WarningKind.Subject.TASK;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of warning that a node can raise. Each states its code, its subject, its {@link
 * Consequence}, what ends it, and the health check that fails while it is active.
 *
 * <p>The codes are a released interface. {@code docs/reference/messages.md} explains each of them,
 * and {@code DocsTest} compares that page with this list.
 */
public enum WarningKind implements WarningId {
  // Delivery of urgent messages.
  NOT_REACHABLE("not-reachable-*", PARTY, LINK_LOST, CAUSE_GONE, CheckName.PEER),
  UNACKNOWLEDGED_MESSAGE("unheard-*", MESSAGE, ACTION, CAUSE_GONE),
  LINE_CHECK_OVERDUE("line-check-*", PARTY, ACTION, CAUSE_GONE),
  UNREADABLE_STOP("unreadable-stop-*", PARTY, ACTION, CLOSED_ON_REQUEST),
  UNREADABLE_DISTRESS("unreadable-distress-*", PARTY, ACTION, CLOSED_ON_REQUEST),
  STOP_IN_OTHER_MODE("stop-in-other-mode-*", PARTY, ACTION, CLOSED_ON_REQUEST),
  OTHER_MODE("other-mode-*", PARTY, INFORMATION, CAUSE_GONE),
  URGENT_REFUSED_BY_PEER("urgent-refused-by-*", PARTY, STOP_DELAYED, CAUSE_GONE),
  URGENT_NOT_STORED_BY_PEER("urgent-not-kept-by-*", PARTY, STOP_AT_RISK, CAUSE_GONE),
  URGENT_NOT_STORED("urgent-not-kept", NONE, STOP_DELAYED, CAUSE_GONE),
  URGENT_FILE_UNREADABLE("urgent-file", NONE, STOP_LOST, RESTART),
  URGENT_ONLY("urgent-only", NONE, CHECK_AND_ALERTS_LOST, CAUSE_GONE, CheckName.RECORD),
  MESSAGE_LEDGER_FAILED("message-ledger", NONE, STOP_AT_RISK, CAUSE_GONE),
  CALL_RECORDING_FAILED("call-recording", NONE, MAINTENANCE, CAUSE_GONE),

  // Misconduct.
  TWO_HISTORIES("two-histories", NONE, CHECK_LOST, RESTART, CheckName.RECORD),
  FORGED_ENTRY("forged-entry", NONE, CHECK_LOST, RESTART, CheckName.RECORD),
  WRONG_OUTCOMES("outcome-root", NONE, CHECK_LOST, RESTART, CheckName.RECORD),
  EVIDENCE_STANDS("evidence-stands", NONE, CHECK_LOST, RESTART, CheckName.RECORD),
  BROKEN_PROMISE("broken-promise", NONE, INFORMATION, CLOSED_ON_REQUEST),
  DOUBLE_USED("double-used", NONE, INFORMATION, CLOSED_ON_REQUEST),
  FALSE_DETAILS("false-details", NONE, INFORMATION, RESTART),

  // The connection to another party.
  TLS_CALL_REFUSED("tls-*-calls", PARTY, STOP_AT_RISK, CAUSE_GONE),
  TLS_FAILED("tls-*", PARTY, STOP_AT_RISK, CAUSE_GONE),
  NO_ADDRESS("no-address-*", PARTY, LINK_LOST, CAUSE_GONE_OR_RELOAD, CheckName.PEER),
  LARGE_PACKETS_LOST("large-packets-*", PARTY, STOP_AT_RISK, CAUSE_GONE),
  OTHER_RELEASE("other-release-*", PARTY, INFORMATION, CAUSE_GONE),
  CLOCK_OFFSET("clock-*", PARTY, CHECK_AT_RISK, CAUSE_GONE, CheckName.CLOCK),
  CATCHING_UP("catching-up", NONE, CHECK_AT_RISK, CAUSE_GONE, CheckName.RECORD),
  FOLLOWER_BEHIND("behind-*", PARTY, CHECK_AT_RISK, CAUSE_GONE),
  NOT_COSIGNING("cosigning-*", PARTY, CHECK_AT_RISK, CAUSE_GONE_OR_RELOAD),
  PROFILE_EXCEEDED("profile-exceeded-*", PARTY, CHECK_AT_RISK, CAUSE_GONE),

  // This machine.
  TASK_FAILING("part-*", TASK, TASK_LOST, CAUSE_GONE, CheckName.TASK),
  RECORD_NOT_WRITTEN("record-not-written", NONE, CHECK_LOST, CAUSE_GONE, CheckName.RECORD),
  KEYS_NOT_WRITTEN("disk", NONE, MAINTENANCE, RESTART),
  KEYS_NOT_SAVED("keys-not-saved", NONE, STOP_AT_RISK, CAUSE_GONE),
  ALERTS_NOT_STORED("alerts-not-kept", NONE, ALERTS_AT_RISK, CAUSE_GONE),
  TRAFFIC_NOT_RECORDED("traffic-history", NONE, MAINTENANCE, CAUSE_GONE),
  DATABASE_DAMAGED("database-damaged", NONE, MAINTENANCE, CAUSE_GONE),
  FILE_DAMAGED("damaged-*", Subject.CODE, URGENT_MAINTENANCE, RESTART),
  DISK_LOW("disk-low", NONE, CHECK_AT_RISK, CAUSE_GONE),
  DISK_FULL("disk-full", NONE, CHECK_LOST, CAUSE_GONE),
  SSO_UNAVAILABLE("sso-unavailable", NONE, MAINTENANCE, CAUSE_GONE),
  SSO_BYPASSED("sso-bypassed", NONE, MAINTENANCE, TIMEOUT),
  NOT_RELOADED("not-reloaded", NONE, URGENT_MAINTENANCE, CAUSE_GONE),
  CONNECTOR_NOT_STARTED(
      "connector-*", Subject.CONNECTOR, URGENT_MAINTENANCE, CAUSE_GONE, CheckName.CONNECTOR),
  SSO_NOT_STARTED("sso-not-started", NONE, URGENT_MAINTENANCE, CAUSE_GONE),
  TERRAIN_UNUSABLE("terrain-unusable", NONE, URGENT_MAINTENANCE, CAUSE_GONE),
  STRIPS_LOST("strips-lost", NONE, ACTION, TIMEOUT),
  VOLUMES_LOST("volumes-lost", NONE, ACTION, CAUSE_GONE),
  POINTS_UNREADABLE("points-unreadable", NONE, URGENT_MAINTENANCE, CAUSE_GONE),
  PAGE_CERTIFICATE("page-certificate", NONE, MAINTENANCE, CAUSE_GONE),
  RULES_UNKNOWN("rules-unknown", NONE, CHECK_LOST, RESTART, CheckName.RECORD),

  // The watch.
  SILENT_POST("silent-post-*", POST, SOUND_LOST, CAUSE_GONE, CheckName.SOUND),
  NO_PAGE_LISTENS("no-page-listens", NONE, SOUND_LOST, CAUSE_GONE, CheckName.SOUND),
  HANDOVER_PENDING("handover-*", POST, INFORMATION, CAUSE_GONE),
  OBSERVER("observer", NONE, INFORMATION, CAUSE_GONE),

  // Live traffic.
  FEED_FAULT("feed-*", FEED, ALERTS_AT_RISK, CAUSE_GONE, CheckName.FEED),
  AIRCRAFT_DROPPED("aircraft-dropped-*", FEED, ALERTS_AT_RISK, CAUSE_GONE),
  TRAFFIC_CROWDED("traffic-crowded", NONE, ALERTS_LOST, CAUSE_GONE, CheckName.TRAFFIC),
  TRAFFIC_CLOCK_STEP("traffic-clock", NONE, ALERTS_AT_RISK, CAUSE_GONE),
  CONFORMANCE("conformance", NONE, ACTION, CAUSE_GONE),
  CONFORMANCE_CROWDED("conformance-crowded", NONE, ALERTS_LOST, CAUSE_GONE),
  CONFORMANCE_FAILING("conformance-fails", NONE, ALERTS_LOST, CAUSE_GONE),
  PROXIMITY_LATE("proximity-late", NONE, ALERTS_DELAYED, CAUSE_GONE),
  PROXIMITY_INCOMPLETE("proximity-incomplete", NONE, ALERTS_DELAYED, CAUSE_GONE),
  LAST_KNOWN_FLIGHTS("last-known-flights", NONE, MAINTENANCE, CAUSE_GONE),

  // The host.
  SEQUENCER_FAILED("sequencer-failed", NONE, CHECK_LOST, CAUSE_GONE, CheckName.RECORD),
  STATE_UNCONFIRMED("state-unconfirmed", NONE, CHECK_DELAYED, CAUSE_GONE),
  RECORD_DAMAGED("record-damaged", NONE, CHECK_AT_RISK, CAUSE_GONE),
  AWAITING_PEERS("asking-the-others", NONE, CHECK_DELAYED, CAUSE_GONE),
  RECORD_LOST("record-lost", NONE, CHECK_LOST, RESTART, CheckName.RECORD),

  // After a change of host.
  FORMER_STOP("former-stop-*", MESSAGE, ACTION_IF_ESCALATED, DISMISSAL),
  FORMER_TERMS("former-terms", NONE, CHECK_LOST, CAUSE_GONE),
  FORMER_FLIGHTS("former-flights", NONE, CHECK_DELAYED, DISMISSAL),
  FORMER_SUSPENSION("former-suspension-*", PARTY, INFORMATION, DISMISSAL),
  FORMER_UNDECLARED("former-undeclared-*", PARTY, CHECK_DELAYED, DISMISSAL),
  FORMER_TRAFFIC("former-traffic", NONE, CHECK_LOST, DISMISSAL),
  FORMER_UNRECORDED("former-unrecorded", NONE, INFORMATION, DISMISSAL),
  FORMER_PRIVATE("former-private", NONE, INFORMATION, DISMISSAL),
  FORMER_PROPOSAL("former-proposal", NONE, INFORMATION, DISMISSAL),
  FORMER_LINK("former-link", NONE, INFORMATION, DISMISSAL),
  FORMER_STATUS("former-status", NONE, INFORMATION, DISMISSAL),
  FORMER_UNREADABLE("former-unreadable", NONE, ACTION, CAUSE_GONE),

  // Keys and limits.
  OWN_KEY_REVOKED("own-key-revoked", NONE, LINK_LOST, CAUSE_GONE),
  OWN_KEY_UNKNOWN("own-key-unknown", NONE, LINK_LOST, CAUSE_GONE),
  KEY_REVOKED("key-revoked-*", PARTY, INFORMATION, TIMEOUT),
  PARTY_LEFT("party-left", NONE, INFORMATION, CAUSE_GONE),
  STARTS_LOW("starts-low-*", NODE, STOP_AT_RISK, CAUSE_GONE),
  KEYS_LOW("keys-low", NONE, MAINTENANCE, CAUSE_GONE),
  TEXTS_LOW("texts-low", NONE, MAINTENANCE, CAUSE_GONE),
  NOTICES_LOW("notices-low", NONE, MAINTENANCE, CAUSE_GONE),

  // Statements and flights.
  STATEMENT_REFUSED("refused-*", STATEMENT_KIND, INFORMATION, CAUSE_GONE),
  NOT_ORDERED("not-ordered", NONE, CHECK_AT_RISK, CAUSE_GONE, CheckName.RECORD),
  SUSPENSION_UNDONE("suspension-undone-*", PARTY, ACTION, CAUSE_GONE),
  SUSPENSION_REPEATED("suspension-repeated", NONE, ACTION, CAUSE_GONE),
  MOVED_WHILE_SUSPENDED("moved-while-suspended-*", PARTY, INFORMATION, CAUSE_GONE),
  DIRECT_SUSPENSION("direct-suspension-*", PARTY, ACTION, CAUSE_GONE),
  DIRECT_OVERDUE("direct-overdue-*", PARTY, ACTION, CAUSE_GONE),
  DIRECT_WITHDRAWN("direct-withdrawn-*", PARTY, ACTION, TIMEOUT),
  DIRECT_REFUSED("direct-refused-*", PARTY, ACTION, TIMEOUT),
  DIRECT_NOT_STORED("unrecorded-not-stored", NONE, MAINTENANCE, CAUSE_GONE),
  NOTICE_WITHDRAWN("notice-taken-back", NONE, ACTION, ACKNOWLEDGEMENT),
  UNDECLARED_FILE_UNREADABLE("undeclared-file", NONE, CHECK_AT_RISK, RESTART),
  NOTICES_OUTSIDE("notices-outside", NONE, INFORMATION, CAUSE_GONE),
  AREAS_NOT_RENEWED("areas-not-renewed", NONE, ACTION, CAUSE_GONE),
  AREAS_WITHOUT_END("areas-without-end", NONE, ACTION, CAUSE_GONE),
  CONFLICTS_INCOMPLETE("conflicts-incomplete", NONE, CHECK_DELAYED, CAUSE_GONE),
  NOTICES_NOT_COMPARED("notices-not-compared", NONE, CHECK_LOST, CAUSE_GONE),

  /**
   * A warning of a later version, whose subject is its whole code. This version never raises it.
   */
  UNKNOWN("*", Subject.CODE, ACTION_IF_ESCALATED, CAUSE_GONE);

  /** What the variable part of a warning's code names. */
  public enum Subject {
    NONE,
    PARTY,
    NODE,
    POST,
    FEED,
    CONNECTOR,
    MESSAGE,
    TASK,
    STATEMENT_KIND,
    CODE
  }

  static final String SUBJECT_PLACEHOLDER = "*";

  private static final Map<String, WarningKind> KINDS_WITHOUT_SUBJECT =
      Arrays.stream(values())
          .filter(kind -> kind.subjectType == NONE)
          .collect(Collectors.toUnmodifiableMap(WarningKind::codePattern, kind -> kind));

  /** The kinds that have a subject. If two patterns match a code, the earlier kind applies. */
  private static final List<WarningKind> KINDS_WITH_SUBJECT =
      Arrays.stream(values()).filter(kind -> kind.subjectType != NONE).toList();

  private final String codePattern;
  private final Subject subjectType;
  private final Consequence consequence;
  private final Ending ending;
  private final @Nullable CheckName failedCheck;

  WarningKind(String codePattern, Subject subjectType, Consequence consequence, Ending ending) {
    this(codePattern, subjectType, consequence, ending, null);
  }

  WarningKind(
      String codePattern,
      Subject subjectType,
      Consequence consequence,
      Ending ending,
      @Nullable CheckName failedCheck) {
    this.codePattern = codePattern;
    this.subjectType = subjectType;
    this.consequence = consequence;
    this.ending = ending;
    this.failedCheck = failedCheck;
  }

  /** Returns the identifier of this kind's warning about one party, post or other subject. */
  public WarningId about(String subject) {
    return new WithSubject(this, subject);
  }

  static WarningId parse(String code) {
    WarningKind exact = KINDS_WITHOUT_SUBJECT.get(code);
    if (exact != null) {
      return exact;
    }
    for (WarningKind kind : KINDS_WITH_SUBJECT) {
      String pattern = kind.codePattern;
      int start = pattern.indexOf(SUBJECT_PLACEHOLDER);
      int suffixLength = pattern.length() - start - 1;
      int end = code.length() - suffixLength;
      if (end > start
          && code.regionMatches(0, pattern, 0, start)
          && code.regionMatches(end, pattern, start + 1, suffixLength)) {
        return kind.about(code.substring(start, end));
      }
    }
    return UNKNOWN.about(code);
  }

  @Override
  public WarningKind kind() {
    return this;
  }

  @Override
  public String subject() {
    return "";
  }

  /** Returns the code, with an asterisk in the place of the subject. */
  public String codePattern() {
    return codePattern;
  }

  public Subject subjectType() {
    return subjectType;
  }

  public Consequence consequence() {
    return consequence;
  }

  /** Returns whether a warning of this kind sounds. */
  public boolean sounds(boolean escalated) {
    return consequence.sounds(escalated);
  }

  public Ending ending() {
    return ending;
  }

  /** Returns the health check that fails while a warning of this kind is active. */
  public Optional<CheckName> failedCheck() {
    return Optional.ofNullable(failedCheck);
  }
}
