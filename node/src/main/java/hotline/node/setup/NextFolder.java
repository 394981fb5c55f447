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
 * Makes a party's data folder for a new line. Root key, settings and accounts stay. All other keys
 * are new, because a thief of one probably has all.
 *
 * <p>A log key cannot be changed within a line. That would need all of this; seals alone would stop
 * a line for good:
 *
 * <ol>
 *   <li>Each party seals the log: it signs the largest checkpoint that it has cosigned, and cosigns
 *       nothing more, also after a restart.
 *   <li>As many seals as a receipt needs end the log at the largest size among them.
 *   <li>Terms with the new keys, the next epoch and a hash of these seals begin a new log with its
 *       own origin.
 *   <li>Each proof names its epoch.
 * </ol>
 */
public final class NextFolder {
  private static final String KEYS = "keys";
  private static final String ROOT = "root.key";
  private static final List<String> TAKEN_ALONG = List.of(NodeConfigFile.NAME, "officers");

  private NextFolder() {}

  /**
   * Makes the folder, which must not be there; the old one stays as it is. The root key goes along
   * if it lies in the old folder; if it is kept elsewhere, the new one knows its public half.
   */
  public static void make(Path old, Path next, SecureRandom random) throws IOException {
    if (Files.exists(next)) {
      throw new IOException(next + " is there already; give another.");
    }
    if (new LineFolder(old).genesis().isEmpty()) {
      throw new IOException(old + " has no line yet: found or join one there.");
    }
    PartyKeys keys = PartyKeys.open(old.resolve(KEYS), random);
    Files.createDirectories(next);
    for (String name : TAKEN_ALONG) {
      copy(old.resolve(name), next.resolve(name));
    }
    PartyKeys _ = PartyKeys.renew(next.resolve(KEYS), keys.root().publicKey(), random);
    copy(old.resolve(KEYS).resolve(ROOT), next.resolve(KEYS).resolve(ROOT));
  }

  private static void copy(Path from, Path to) throws IOException {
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
