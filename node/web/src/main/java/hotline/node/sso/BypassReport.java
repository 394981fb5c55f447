package hotline.node.sso;

import hotline.api.alarm.WarningKind;
import hotline.node.account.AuditLog;
import hotline.node.base.Warnings;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the use of a local account or a one-time link while single sign-on is configured, in the
 * audit log and as a warning, both of which reach the node's log. The warning lasts for {@link
 * #WARNING_LIFETIME}, and neither signing out nor restarting the node removes it. This class is
 * thread-safe.
 */
final class BypassReport {
  static final Duration WARNING_LIFETIME = Duration.ofHours(12);

  private static final Logger LOG = LoggerFactory.getLogger(BypassReport.class);
  private static final String AUDIT_EVENT = "sso-bypassed";

  /** The name under which a one-time link appears in the audit log. */
  static final String LINK = "?";

  private final AuditLog auditLog;
  private final Warnings warnings;
  private final InstantSource clock;

  /** The time of the latest report for each account's name, or {@link #LINK}. Guarded by this. */
  private final Map<String, Instant> reportedAt = new TreeMap<>();

  /** Whether single sign-on is configured, so that reports are accepted. Guarded by this. */
  private boolean active;

  BypassReport(AuditLog auditLog, Warnings warnings, InstantSource clock) {
    this.auditLog = auditLog;
    this.warnings = warnings;
    this.clock = clock;
  }

  /** Starts accepting reports, and restores the unexpired ones from the audit log. */
  synchronized void start() {
    active = true;
    try {
      auditLog.readLatestEvents(Integer.MAX_VALUE).stream()
          .filter(event -> event.what().equals(AUDIT_EVENT))
          .forEach(event -> reportedAt.put(event.name(), event.at()));
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read earlier local sign-ins from the audit log");
    }
    updateWarning();
  }

  /**
   * Reports a session that was opened without single sign-on. A report that arrives after {@link
   * #stop} is ignored.
   */
  synchronized void report(String name, String clientAddress) {
    if (!active) {
      return;
    }
    Instant now = clock.instant();
    reportedAt.put(name, now);
    auditLog.append(now, AUDIT_EVENT, name, clientAddress);
    updateWarning();
  }

  /** Reports a session that is still in use, unless the warning already names its account. */
  synchronized void reportUnlessListed(String name) {
    if (!reportedAt.containsKey(name)) {
      report(name, "session");
    }
  }

  /** Raises or clears the warning, according to the reports that have not expired. */
  synchronized void updateWarning() {
    Instant now = clock.instant();
    reportedAt
        .values()
        .removeIf(at -> Duration.between(at, now).abs().compareTo(WARNING_LIFETIME) >= 0);
    List<Sentence> parts = new ArrayList<>();
    List<String> names = reportedAt.keySet().stream().filter(name -> !name.equals(LINK)).toList();
    if (!names.isEmpty()) {
      parts.add(Sentence.of("warning.sso-bypassed.accounts", names));
    }
    if (reportedAt.containsKey(LINK)) {
      parts.add(Sentence.of("warning.sso-bypassed.link"));
    }
    if (parts.isEmpty()) {
      warnings.clear(WarningKind.SSO_BYPASSED);
    } else {
      parts.add(Sentence.of("warning.sso-bypassed.advice"));
      warnings.raise(WarningKind.SSO_BYPASSED, Sentence.join(" ", parts));
    }
  }

  /** Stops accepting reports, and clears the warning. */
  synchronized void stop() {
    active = false;
    reportedAt.clear();
    updateWarning();
  }
}
