package hotline.node.scenario.recovery;

import hotline.node.store.DatabaseDamage;
import hotline.node.store.DiskFullException;
import hotline.node.store.NodeDatabase;
import hotline.node.store.RecoveryCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A child process whose disk fills up at various points of a {@link RecoveryCopy}. */
public final class FullDiskCopier {
  private static final int PAGE_BYTES = 4_096;

  private FullDiskCopier() {}

  /**
   * Prints the result of each attempt. The first argument is the database, and the second is the
   * file that states how much may still be written.
   */
  public static void main(String[] arguments) throws IOException {
    Path file = Path.of(arguments[0]);
    Path marker = Path.of(arguments[1]);
    List<String> schema = List.of("CREATE TABLE flight (route BLOB)");
    try (var database = NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, schema)) {
      for (int pages = 0; pages < 6; pages++) {
        int _ = database.executeUpdate("INSERT INTO flight VALUES (zeroblob(40000))");
        // The simulated disk reads the marker as soon as it exists, and would take an empty one for
        // zero bytes. The marker is therefore written under another name first.
        Path draft = marker.resolveSibling("draft");
        Files.move(Files.writeString(draft, String.valueOf(pages * PAGE_BYTES)), marker);
        try {
          long _ =
              new RecoveryCopy(file, Map.of())
                  .write(database, Map.of("flight", "SELECT * FROM main.flight"), "");
        } catch (DiskFullException _) {
          System.out.println(DatabaseDamage.isMarked(file) ? "DAMAGED" : "FULL");
        }
        Files.delete(marker);
      }
    }
  }
}
