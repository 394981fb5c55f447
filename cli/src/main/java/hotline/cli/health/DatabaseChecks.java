package hotline.cli.health;

import hotline.node.store.DamagedDatabaseException;
import hotline.node.store.DatabaseDamage;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the databases of a data folder. A running node learns of any damage that is found. */
final class DatabaseChecks {
  /** Beside a running node, a larger file is left to the backup, which reads all of it. */
  private static final long BYTES_WHILE_RUNNING_MAX = 1L << 30;

  private static final String MANUAL = "docs/operations/backup.md#a-damaged-database";

  private DatabaseChecks() {}

  static List<HealthFinding> run(Path data, boolean isRunning) throws IOException {
    Set<DatabaseDamage> damages = new LinkedHashSet<>();
    List<String> unread = new ArrayList<>();
    for (Path file : listDatabases(data)) {
      String name = String.valueOf(file.getFileName());
      try {
        if (isRunning && Files.size(file) > BYTES_WHILE_RUNNING_MAX) {
          unread.add(name);
        } else {
          NodeDatabase.check(file);
        }
      } catch (DamagedDatabaseException _) {
        damages.add(new DatabaseDamage(name, false));
      } catch (NoSuchFileException _) {
        // The node has just set the file aside.
      }
    }
    damages.addAll(DatabaseDamage.listIn(data));
    if (damages.isEmpty()) {
      String exceptions = unread.isEmpty() ? "" : " Too large to read now: " + unread + ".";
      return List.of(HealthFinding.passed("databases", "No damage was found." + exceptions));
    }
    return damages.stream().map(DatabaseChecks::findingFor).toList();
  }

  private static List<Path> listDatabases(Path data) throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      return files
          .filter(each -> each.toString().endsWith(".db") && Files.isRegularFile(each))
          .sorted()
          .toList();
    }
  }

  private static HealthFinding findingFor(DatabaseDamage damage) {
    String advice =
        damage.isSetAside()
            ? "Check the disk, and move %s%s* out of the data folder: %s."
                .formatted(damage.database(), DatabaseDamage.SUFFIX, MANUAL)
            : "Check the disk, and see " + MANUAL + ".";
    return HealthFinding.warn("databases", damage.describe().toString(), advice);
  }
}
