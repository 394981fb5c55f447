package hotline.line.casefile.breach;

import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/** Read-only view of the recorded breach claims. */
public interface Breaches {
  /** Returns the breach claim with the given ID, or empty if it is unknown. */
  Optional<Breach> breach(StatementId id);

  /** Returns all breach claims that are still held in memory, in record order. */
  List<Breach> allClaims();

  /** Returns up to {@code limit} breach claims, newest first. */
  List<Breach> latestClaims(int limit);
}
