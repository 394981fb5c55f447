package hotline.line.casefile.incident;

import hotline.line.body.IncidentBody;
import hotline.line.casefile.Attribution;
import hotline.record.statement.StatementId;

/**
 * An incident as described by the party that opened it. The content has the time of the event, and
 * the attribution has the time of the report.
 */
public record Incident(Attribution said, IncidentBody.Open content) {
  /** Returns the ID of the statement that opened the incident. */
  public StatementId id() {
    return said.id();
  }
}
