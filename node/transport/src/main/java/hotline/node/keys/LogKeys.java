package hotline.node.keys;

import hotline.record.signature.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The keys with which the host signs the checkpoints of the record and of the outcome log. An
 * additional machine of the host needs only these keys, because it signs no statements. They are
 * stored in {@code DATA/keys}, in the same format as {@link PartyKeys}.
 */
public record LogKeys(SigningKey log, SigningKey outcome) {
  private static final List<String> KEY_FILE_NAMES = List.of("log.key", "outcome.key");

  /** Reads the keys in {@code folder}. */
  public static LogKeys open(Path folder) throws IOException {
    return new LogKeys(
        PartyKeys.readSigningKey(folder, "log"), PartyKeys.readSigningKey(folder, "outcome"));
  }

  /**
   * Copies the two checkpoint signing keys, and no other keys, from a party's key folder to a new
   * folder.
   */
  public static void copyKeyFiles(Path sourceFolder, Path targetFolder) throws IOException {
    LogKeys _ = open(sourceFolder);
    Path draft = targetFolder.resolveSibling(targetFolder.getFileName() + ".new");
    SecretFiles.createEmptyFolder(draft);
    for (String file : KEY_FILE_NAMES) {
      SecretFiles.write(draft.resolve(file), Files.readString(sourceFolder.resolve(file)));
    }
    SecretFiles.renameFolderAtomically(draft, targetFolder);
  }
}
