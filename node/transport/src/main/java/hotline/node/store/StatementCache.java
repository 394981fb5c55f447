package hotline.node.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Reuses the prepared statements of one connection, because SQLite takes longer to compile a simple
 * statement than to run it. This class is not thread-safe.
 */
final class StatementCache implements AutoCloseable {
  private static final int CACHED_STATEMENTS_MAX = 32;

  private final Connection connection;

  /**
   * The cached SQL statements that are not currently running, by their SQL text, least recently
   * used first.
   */
  private final SequencedMap<String, PreparedStatement> idleStatements = new LinkedHashMap<>();

  /** Executes a statement whose parameters are bound, and closes its result set. */
  interface StatementExecutor<T> {
    T run(PreparedStatement statement) throws SQLException;
  }

  StatementCache(Connection connection) {
    this.connection = connection;
  }

  /**
   * Runs an SQL statement with the given parameters, and caches it for reuse. A statement that
   * fails is not cached, because the driver may have finalised it. A statement without parameters
   * is cached only if it is a SELECT, because a PRAGMA can take effect when it is compiled.
   */
  <T> T run(String sql, @Nullable Object[] parameters, StatementExecutor<T> execution)
      throws SQLException {
    PreparedStatement cached = idleStatements.remove(sql);
    PreparedStatement statement = cached != null ? cached : connection.prepareStatement(sql);
    boolean retained = false;
    try {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      T result = execution.run(statement);
      statement.clearParameters();
      boolean isReusable = parameters.length > 0 || sql.startsWith("SELECT ");
      retained = isReusable && idleStatements.putIfAbsent(sql, statement) == null;
      if (idleStatements.size() > CACHED_STATEMENTS_MAX) {
        idleStatements.pollFirstEntry().getValue().close();
      }
      return result;
    } finally {
      if (!retained) {
        statement.close();
      }
    }
  }

  @Override
  public void close() throws SQLException {
    while (!idleStatements.isEmpty()) {
      idleStatements.pollFirstEntry().getValue().close();
    }
  }
}
