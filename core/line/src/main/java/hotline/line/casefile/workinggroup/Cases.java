package hotline.line.casefile.workinggroup;

import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/**
 * Read-only view of the working group's cases. Returned values are copies, which do not change when
 * further entries are applied.
 */
public interface Cases {
  /** Returns all cases, in the order in which they were opened. */
  List<Case> allCases();

  /** Returns the agenda, motions and tasks of a case, or empty if the ID is unknown. */
  Optional<CaseFile> caseFile(StatementId id);

  /**
   * Returns the messages that were referred to the working group without naming a case, in record
   * order.
   */
  List<HandOff> unassignedHandOffs();

  /** Returns every party's referrals of the given message to the working group. */
  List<HandOff> handOffsOf(StatementId message);
}
