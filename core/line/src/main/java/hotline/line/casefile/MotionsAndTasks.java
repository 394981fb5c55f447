package hotline.line.casefile;

import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/** Read-only view of the motions and tasks of incidents and cases. */
public interface MotionsAndTasks {
  /** Returns the motion with the given ID, or empty if it is unknown. */
  Optional<Motion> motion(StatementId id);

  /** Returns the motions of an incident or a case, in record order. */
  List<Motion> motionsOf(StatementId file);

  /** Returns the task with the given ID, or empty if it is unknown. */
  Optional<DueAction> task(StatementId id);

  /** Returns the tasks of an incident or a case, in record order. */
  List<DueAction> tasksOf(StatementId file);

  /**
   * Returns the type (incident or case) of the item with the given ID, or empty if the ID is
   * unknown.
   */
  Optional<CaseFileRegistry.FileType> fileType(StatementId file);

  /** Returns which parties have closed an incident or a case, and whether all have done so. */
  ClosingStatus closingStatus(StatementId file);

  /**
   * Returns the estimated memory, in bytes, that a party's statements in incidents and cases
   * occupy. New statements are refused if they would exceed {@link TextBudget#BYTES_PER_PARTY_MAX}.
   */
  long textBudgetBytesUsed(String party);
}
