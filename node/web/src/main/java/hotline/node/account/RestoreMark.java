package hotline.node.account;

import hotline.node.store.FileCache;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Marks a data folder that was restored from a backup. Its accounts, named tokens and map layers
 * may have been revoked since that backup was made, so they give access only to the urgent messages
 * until an administrator confirms them. The mark lists the accounts that were confirmed during the
 * restore, one on each line.
 *
 * <p>This class is thread-safe.
 */
public final class RestoreMark {
  private final Path folder;
  private final Path file;
  private final FileCache<Optional<List<String>>> cache;

  /**
   * Whether the mark has been found to be absent. The disk is not read again after that, because a
   * folder cannot be restored while its node is running.
   */
  private volatile boolean isKnownAbsent;

  private RestoreMark(Path folder) {
    this.folder = folder;
    Path path = folder.resolve("unconfirmed");
    this.file = path;
    this.cache = new FileCache<>(path, () -> read(path));
  }

  private static Optional<List<String>> read(Path file) throws IOException {
    return StoredFiles.exists(file) ? Optional.of(Files.readAllLines(file)) : Optional.empty();
  }

  public static RestoreMark of(Accounts accounts) {
    return new RestoreMark(accounts.folder());
  }

  /** Returns whether the confirmation is outstanding, which is assumed if the disk fails. */
  public boolean isPresent() {
    return confirmedAccounts().isPresent();
  }

  /** Returns whether an account awaits confirmation, which is assumed if the disk fails. */
  public boolean restricts(Account account) {
    return confirmedAccounts().filter(names -> !names.contains(account.name())).isPresent();
  }

  private Optional<List<String>> confirmedAccounts() {
    if (isKnownAbsent) {
      return Optional.empty();
    }
    try {
      Optional<List<String>> names = cache.get();
      isKnownAbsent = names.isEmpty();
      return names;
    } catch (IOException _) {
      return Optional.of(List.of());
    }
  }

  /** Creates the mark in a folder that is being restored. The caller makes it durable. */
  public void create(List<String> confirmedAccounts) throws IOException {
    AccountFolderLock.runLocked(folder, () -> Files.write(file, confirmedAccounts));
  }

  /** Confirms the accounts, tokens and layers, and returns false if they needed no confirmation. */
  public boolean remove() throws IOException {
    return Files.deleteIfExists(file);
  }
}
