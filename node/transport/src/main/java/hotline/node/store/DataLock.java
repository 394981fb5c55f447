package hotline.node.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An exclusive lock on a data folder. It is held until it is closed or the process exits. */
public final class DataLock implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(DataLock.class);
  private static final Set<PosixFilePermission> OWNER_ONLY_PERMISSIONS =
      PosixFilePermissions.fromString("rwx------");

  private final FileChannel channel;

  private DataLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Locks the folder and makes it inaccessible to other user accounts.
   *
   * @throws IOException if another node holds the lock, or the folder has a newer format
   */
  public static DataLock acquire(Path folder) throws IOException {
    DataFormat.requireSupported(folder);
    restrictToOwner(folder);
    FileChannel channel =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = null;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException _) {
      // This process already holds the lock, which is treated like another process holding it.
    }
    if (lock == null) {
      channel.close();
      throw new IOException(
          "Another node is running on "
              + folder
              + ". Stop it first; two nodes on one data folder would contradict each other.");
    }
    return new DataLock(channel);
  }

  /**
   * Locks the folder of a node that is starting, and {@linkplain DataFormat#upgrade upgrades} it.
   */
  public static DataLock acquireAndUpgrade(Path folder) throws IOException {
    DataLock lock = acquire(folder);
    try {
      DataFormat.upgrade(folder);
      return lock;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Returns whether a node holds the lock of a folder. A node must not call this method on its own
   * folder, because closing any channel of a file releases all of the process's locks on it.
   */
  public static boolean isHeld(Path folder) {
    try (FileChannel channel = FileChannel.open(folder.resolve("lock"), StandardOpenOption.READ);
        FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return lock == null;
    } catch (OverlappingFileLockException e) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Makes the folder accessible only to its owner. The files of the record and the outbox reveal
   * the party's activity, and rely on the folder's permissions for protection.
   */
  private static void restrictToOwner(Path folder) {
    try {
      if (!Files.getPosixFilePermissions(folder).equals(OWNER_ONLY_PERMISSIONS)) {
        Files.setPosixFilePermissions(folder, OWNER_ONLY_PERMISSIONS);
      }
    } catch (UnsupportedOperationException e) {
      LOG.debug("{} is on a file system without POSIX permissions", folder, e);
    } catch (IOException e) {
      LOG.atWarn()
          .addArgument(folder)
          .addArgument(e.getMessage())
          .log("Other accounts of this machine may read {}. Run chmod 700 on it as its owner: {}");
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
