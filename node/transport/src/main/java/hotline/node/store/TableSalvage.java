package hotline.node.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;

/**
 * Copies the readable rows of one table from a database that may be damaged to an intact one. This
 * class is not thread-safe.
 */
final class TableSalvage {
  /** The number of row IDs that are tried singly in a damaged range, before the steps double. */
  private static final int SINGLE_STEPS_MAX = 4_096;

  private static final int DOUBLINGS_MAX = 40;

  /** What happens to a row whose key the target already has. */
  enum OnConflict {
    IGNORE,
    REPLACE
  }

  private final Connection source;
  private final Connection target;
  private final String table;
  private final OnConflict onConflict;
  private long lastRowId;

  TableSalvage(Connection source, Connection target, String table, OnConflict onConflict) {
    this.onConflict = onConflict;
    this.source = source;
    this.target = target;
    this.table = table;
  }

  /**
   * Copies the rows, and returns whether the table was intact.
   *
   * @throws SQLException only if the target cannot be written
   */
  boolean run() throws SQLException {
    if (columnCount(source) != columnCount(target)) {
      return false;
    }
    if (!canSelect("rowid")) {
      return copyRows("SELECT 0, * FROM " + table) && passesCheck();
    }
    boolean isIntact = true;
    for (int failures = 0; failures < SINGLE_STEPS_MAX + DOUBLINGS_MAX; ) {
      long afterRowId = lastRowId;
      if (copyRows(
          "SELECT rowid, * FROM %s NOT INDEXED WHERE rowid > %s ORDER BY rowid"
              .formatted(table, isIntact ? Long.MIN_VALUE : afterRowId))) {
        return isIntact && passesCheck();
      }
      isIntact = false;
      failures = lastRowId > afterRowId ? 0 : failures + 1;
      lastRowId += 1L << Math.max(0, failures - SINGLE_STEPS_MAX);
    }
    return false;
  }

  /** Returns the number of the table's columns, or 0 if it cannot be read. */
  private int columnCount(Connection database) {
    try (PreparedStatement query = database.prepareStatement("SELECT * FROM " + table)) {
      return query.getMetaData().getColumnCount();
    } catch (SQLException _) {
      return 0;
    }
  }

  private boolean canSelect(String column) {
    try (PreparedStatement _ = source.prepareStatement("SELECT " + column + " FROM " + table)) {
      return true;
    } catch (SQLException _) {
      return false;
    }
  }

  /** Returns whether the table's pages are consistent. Some damage hides rows without an error. */
  private boolean passesCheck() {
    try (Statement check = source.createStatement();
        ResultSet result = check.executeQuery("PRAGMA quick_check(" + table + ")")) {
      return result.next() && "ok".equals(result.getString(1));
    } catch (SQLException _) {
      return false;
    }
  }

  /**
   * Copies the rows of a query whose first column is the row ID. Returns false if reading fails.
   */
  private boolean copyRows(String query) throws SQLException {
    try (Statement select = source.createStatement();
        ResultSet row = select.executeQuery(query)) {
      int columnCount = row.getMetaData().getColumnCount() - 1;
      while (row.next()) {
        @Nullable Object[] values = new Object[columnCount];
        for (int i = 0; i < columnCount; i++) {
          values[i] = row.getObject(i + 2);
        }
        insert(values);
        lastRowId = Math.max(lastRowId, row.getLong(1));
      }
      return true;
    } catch (WriteFailure failure) {
      throw failure;
    } catch (SQLException _) {
      return false;
    }
  }

  /** Inserts a row, unless its values are so garbled that the table's types refuse them. */
  private void insert(@Nullable Object[] values) throws WriteFailure {
    String marks = String.join(",", Collections.nCopies(values.length, "?"));
    try (PreparedStatement insert =
        target.prepareStatement(
            "INSERT OR %s INTO %s VALUES (%s)".formatted(onConflict, table, marks))) {
      for (int i = 0; i < values.length; i++) {
        insert.setObject(i + 1, values[i]);
      }
      int _ = insert.executeUpdate();
    } catch (SQLException failure) {
      if (failure.getErrorCode() != SQLiteErrorCode.SQLITE_CONSTRAINT.code
          && failure.getErrorCode() != SQLiteErrorCode.SQLITE_MISMATCH.code) {
        throw new WriteFailure(failure);
      }
    }
  }

  /** A failure of the target, which must not be taken for damage of the source. */
  private static final class WriteFailure extends SQLException {
    private static final long serialVersionUID = 1;

    WriteFailure(SQLException cause) {
      super(cause.getMessage(), cause);
    }
  }
}
