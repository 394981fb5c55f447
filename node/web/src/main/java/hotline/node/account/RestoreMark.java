package hotline.node.account;

import hotline.node.store.FileCache;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Marks a data folder that was restored from a backup. Its accounts, named tokens and map layers
 * may have been revoked since that backup was made, so they give access only to the urgent messages
 * until an administrator confirms them.
 *
 * <p>This class is thread-safe.
 */
public final class RestoreMark {
  private final Path folder;
  private final Path file;
  private final FileCache<Boolean> cache;

  /**
   * Whether the mark has been found to be absent. The disk is not read again after that, because a
   * folder cannot be restored while its node is running.
   */
  private volatile boolean isKnownAbsent;

  private RestoreMark(Path folder) {
    this.folder = folder;
    Path path = folder.resolve("unconfirmed");
    this.file = path;
    this.cache = new FileCache<>(path, () -> StoredFiles.exists(path));
  }

  public static RestoreMark of(Accounts accounts) {
    return new RestoreMark(accounts.folder());
  }

  /** Returns whether the confirmation is outstanding, which is assumed if the disk fails. */
  public boolean isPresent() {
    try {
      if (!isKnownAbsent && !cache.get()) {
        isKnownAbsent = true;
      }
      return !isKnownAbsent;
    } catch (IOException _) {
      return true;
    }
  }

  /** Creates the mark in a folder that is being restored. The caller makes it durable. */
  public void create() throws IOException {
    AccountFolderLock.runLocked(folder, () -> Files.write(file, new byte[0]));
  }

  /** Confirms the accounts, tokens and layers, and returns false if they needed no confirmation. */
  public boolean remove() throws IOException {
    return Files.deleteIfExists(file);
  }
}
