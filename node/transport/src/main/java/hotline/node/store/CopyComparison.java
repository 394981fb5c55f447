package hotline.node.store;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the faults that SQLite's own checks cannot find, because the database is valid but is not
 * the one that the node has written. It may be an older file, or have lost rows or tables, or a
 * wrong bit may have changed a definition.
 *
 * <p>Each method returns false if it cannot read what it compares. A damaged copy proves nothing,
 * and SQLite reports a damaged database itself.
 */
final class CopyComparison {
  private static final Pattern NAME_PATTERN = Pattern.compile("IF NOT EXISTS (\\w+)");

  private final Path copy;
  private final Map<String, List<String>> permanentKeys;

  /**
   * Creates a comparison with a {@link RecoveryCopy}, which need not exist.
   *
   * @param permanentKeys the key columns of each copied table from which no key is ever removed
   */
  CopyComparison(Path copy, Map<String, List<String>> permanentKeys) {
    this.copy = copy;
    this.permanentKeys = permanentKeys;
  }

  /**
   * Returns the number of copies that had been written when a database or a copy was last saved.
   */
  static int generationOf(Connection connection) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("PRAGMA main.user_version")) {
      return row.next() ? row.getInt(1) : 0;
    }
  }

  /** Returns the generation of the copy, or 0 if it cannot be read. */
  int copyGeneration() {
    try (Connection stored = RecoveryCopy.openReadOnly(copy)) {
      return generationOf(stored);
    } catch (SQLException _) {
      return 0;
    }
  }

  /** Returns whether the copy was written from a later state of the database. */
  boolean isOlder(Connection database) {
    try {
      return copyGeneration() > generationOf(database);
    } catch (SQLException _) {
      return false;
    }
  }

  /** Returns whether the copy has a permanent key that the database lacks in an intact table. */
  boolean lacksRows(Connection database, Set<String> damagedTables) {
    return permanentKeys.entrySet().stream()
        .filter(each -> !damagedTables.contains(each.getKey()))
        .anyMatch(each -> lacksRows(database, each.getKey(), each.getValue()));
  }

  private boolean lacksRows(Connection database, String table, List<String> key) {
    String columns = String.join(",", key);
    String marks = String.join(",", Collections.nCopies(key.size(), "?"));
    try (Connection stored = RecoveryCopy.openReadOnly(copy);
        Statement query = stored.createStatement();
        ResultSet row = query.executeQuery("SELECT DISTINCT " + columns + " FROM " + table);
        PreparedStatement lookup =
            database.prepareStatement(
                "SELECT 1 FROM %s WHERE (%s) = (%s)".formatted(table, columns, marks))) {
      while (row.next()) {
        for (int i = 1; i <= key.size(); i++) {
          lookup.setObject(i, row.getObject(i));
        }
        try (ResultSet found = lookup.executeQuery()) {
          if (!found.next()) {
            return true;
          }
        }
      }
      return false;
    } catch (SQLException _) {
      return false;
    }
  }

  /**
   * Returns whether a definition differs from that of the schema, or a table that existed when the
   * copy was written is gone without having been retired.
   */
  boolean hasWrongDefinitions(Connection database, List<String> schema, List<String> retired) {
    Map<String, String> actual;
    try {
      actual = definitionsIn(database, "sqlite_schema");
    } catch (SQLException _) {
      return false;
    }
    Set<String> earlierTables = tablesWhenCopied();
    for (String statement : Stream.concat(schema.stream(), retired.stream()).toList()) {
      Matcher name = NAME_PATTERN.matcher(statement);
      if (name.find()) {
        String stored = actual.get(name.group(1));
        // SQLite stores a definition as it was written, apart from this clause.
        if (stored == null
            ? earlierTables.contains(name.group(1)) && !retired.contains(statement)
            : !stored.equals(statement.replace("IF NOT EXISTS ", ""))) {
          return true;
        }
      }
    }
    return false;
  }

  private Set<String> tablesWhenCopied() {
    try (Connection stored = RecoveryCopy.openReadOnly(copy)) {
      return definitionsIn(stored, "root_page").keySet();
    } catch (SQLException _) {
      return Set.of();
    }
  }

  private static Map<String, String> definitionsIn(Connection connection, String table)
      throws SQLException {
    Map<String, String> definitions = new HashMap<>();
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("SELECT name, sql FROM " + table)) {
      while (row.next()) {
        definitions.put(row.getString(1), row.getString(2));
      }
    }
    return definitions;
  }
}
