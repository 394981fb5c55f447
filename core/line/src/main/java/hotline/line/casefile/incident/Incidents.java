package hotline.line.casefile.incident;

import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/**
 * Read-only view of the incidents. Returned values are copies, which do not change when further
 * entries are applied.
 */
public interface Incidents {
  /** Returns all incidents, in the order in which they were opened. */
  List<Incident> allIncidents();

  /**
   * Returns everything that the parties have contributed to an incident, or empty if the ID is
   * unknown.
   */
  Optional<IncidentFile> incidentFile(StatementId id);

  /**
   * Returns the account, evidence, disclosure or claim with the given ID, whether or not it is
   * attached to an incident.
   */
  Optional<Exhibit> exhibit(StatementId id);

  /**
   * Returns a party's latest evidence and claims that are not attached to an incident, newest
   * first.
   */
  List<Exhibit> unattachedExhibits(String party, int limit);
}
