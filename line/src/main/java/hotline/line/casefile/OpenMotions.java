package hotline.line.casefile;

import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/** Read-only view of the motions and tasks of incidents and cases. */
public interface OpenMotions {
  /** One fact, finding, proposal or minutes. */
  Optional<Motion> motion(StatementId id);

  /** The motions of a file, in the order of the record. */
  List<Motion> motionsOf(StatementId file);

  /** Something that is due. */
  Optional<DueAction> due(StatementId id);

  /** The tasks of a file, in the order of the record. */
  List<DueAction> duesOf(StatementId file);

  /** The type of a file; empty if the id is unknown. */
  Optional<FileStore.Sort> sort(StatementId file);

  /** The parties that have closed a file. */
  Closings closings(StatementId file);

  /** The memory of a party's texts; new texts are refused from {@link TextBudget#BYTES_MAX} on. */
  long bytesUsed(String party);
}
