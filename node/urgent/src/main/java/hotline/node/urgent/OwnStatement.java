package hotline.node.urgent;

import hotline.record.statement.Statement;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * An urgent statement of this node and the parties to which it need not be sent again. Guarded by
 * the {@link UrgentStore} that holds it.
 */
final class OwnStatement {
  final Statement statement;
  final Set<String> sentToParties = new LinkedHashSet<>();

  /**
   * Whether the statement no longer needs to be submitted to the host, because it is in the record
   * or can never be accepted.
   */
  boolean recordedOrAbandoned;

  OwnStatement(Statement statement) {
    this.statement = statement;
  }
}
