package hotline.node.order;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Maintains backup copies of the two Ratis metadata files, which hold its term and vote and the
 * group's members. On a full disk, Ratis 3.3.0 replaces such a file with an empty one and then
 * fails to start.
 */
final class RatisMetadataBackup {
  private static final List<String> METADATA_FILES = List.of("raft-meta", "raft-meta.conf");

  private RatisMetadataBackup() {}

  /** Copies each metadata file in {@code folder} that is not empty and differs from its backup. */
  static void backUp(Path folder) throws IOException {
    for (String name : METADATA_FILES) {
      byte[] content = readOrEmpty(folder.resolve(name));
      Path copy = backupPath(folder, name);
      if (content.length > 0 && !Arrays.equals(content, readOrEmpty(copy))) {
        RatisStateMachine.writeDurably(copy, content);
      }
    }
  }

  /** Restores empty metadata files from their backups. Must be called before Ratis reads them. */
  static void restore(Path folder) throws IOException {
    for (String name : METADATA_FILES) {
      Path file = folder.resolve(name);
      byte[] copy = readOrEmpty(backupPath(folder, name));
      if (Files.exists(file) && Files.size(file) == 0 && copy.length > 0) {
        RatisStateMachine.writeDurably(file, copy);
      }
    }
  }

  private static Path backupPath(Path folder, String name) {
    return folder.resolve(name + ".copy");
  }

  private static byte[] readOrEmpty(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
  }
}
