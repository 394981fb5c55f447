package hotline.line.casefile.incident;

import hotline.line.body.IncidentBody;
import hotline.line.casefile.Attribution;
import hotline.record.statement.StatementId;

/**
 * An incident as described by the party that opened it.
 *
 * @param said who reported the incident, and when
 * @param content the report, which includes the time of the event itself
 */
public record Incident(Attribution said, IncidentBody.Open content) {
  /** Returns the ID of the statement that opened the incident. */
  public StatementId id() {
    return said.id();
  }
}
