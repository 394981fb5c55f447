package hotline.node.setup;

import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates a party's data folder for a new line. The root key, settings and accounts are carried
 * over. All other keys are regenerated, because whoever stole one probably has them all.
 *
 * <p>A new line is needed because a log key cannot be changed within a line. Supporting such a
 * change would take all of the following steps, since the first step alone would stop a line
 * permanently:
 *
 * <ol>
 *   <li>Each party seals the log: it signs the largest checkpoint that it has cosigned, and cosigns
 *       nothing more, even after a restart.
 *   <li>Once as many parties have sealed the log as are needed to confirm an entry, the log ends at
 *       the largest sealed size.
 *   <li>Terms with the new keys, the next epoch and a hash of these seals begin a new log with its
 *       own origin.
 *   <li>Each proof names its epoch.
 * </ol>
 */
public final class NextLineFolder {
  private static final String KEYS_FOLDER_NAME = "keys";
  private static final String ROOT_KEY_FILE_NAME = "root.key";
  private static final List<String> COPIED_FILE_NAMES =
      List.of(NodeConfigFile.FILE_NAME, "officers");

  private NextLineFolder() {}

  /**
   * Creates the new folder, which must not exist, and leaves the old one unchanged. The root key is
   * copied if it is in the old folder. Otherwise the new folder gets only the public key.
   */
  public static void create(Path oldFolder, Path newFolder, SecureRandom random)
      throws IOException {
    if (Files.exists(newFolder)) {
      throw new IOException(newFolder + " already exists. Choose another folder.");
    }
    if (new LineFolder(oldFolder).readGenesis().isEmpty()) {
      throw new IOException(oldFolder + " has no line yet. Found or join a line in that folder.");
    }
    PartyKeys keys = PartyKeys.openOrGenerate(oldFolder.resolve(KEYS_FOLDER_NAME), random);
    Files.createDirectories(newFolder);
    for (String name : COPIED_FILE_NAMES) {
      copyRecursively(oldFolder.resolve(name), newFolder.resolve(name));
    }
    PartyKeys _ =
        PartyKeys.regenerateNonRootKeys(
            newFolder.resolve(KEYS_FOLDER_NAME), keys.root().publicKey(), random);
    copyRecursively(
        oldFolder.resolve(KEYS_FOLDER_NAME).resolve(ROOT_KEY_FILE_NAME),
        newFolder.resolve(KEYS_FOLDER_NAME).resolve(ROOT_KEY_FILE_NAME));
  }

  private static void copyRecursively(Path from, Path to) throws IOException {
    if (!Files.exists(from)) {
      return;
    }
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path _ =
            Files.copy(
                file,
                to.resolve(from.relativize(file).toString()),
                StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
