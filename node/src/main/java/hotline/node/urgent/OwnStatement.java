package hotline.node.urgent;

import hotline.record.statement.Statement;
import java.util.LinkedHashSet;
import java.util.Set;

/** One statement of this node, and who has it. Guarded by the {@link UrgentStore} that it is in. */
final class OwnStatement {
  final Statement statement;
  final Set<String> reached = new LinkedHashSet<>();

  /** Whether the record has the statement, or can never accept it. */
  boolean settled;

  OwnStatement(Statement statement) {
    this.statement = statement;
  }
}
