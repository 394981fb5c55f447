package hotline.node.account;

import hotline.node.keys.SecretFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Serialises changes to the accounts and tokens, between threads and between processes. */
final class AccountFolderLock {
  private AccountFolderLock() {}

  /** An operation that modifies files in the accounts folder. */
  interface Change {
    void apply() throws IOException;
  }

  /**
   * Applies a change while holding the folder's lock, and creates the folder if necessary. This
   * method is synchronised because a process cannot acquire the same file lock twice.
   */
  static synchronized void runLocked(Path folder, Change change) throws IOException {
    if (!Files.exists(folder)) {
      SecretFiles.createEmptyFolder(folder);
    }
    try (FileChannel channel =
            FileChannel.open(
                folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = channel.lock()) {
      change.apply();
    }
  }
}
