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

/** The right to use a data folder, held until closed; the system lets go of it when we die. */
public final class DataLock implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(DataLock.class);
  private static final Set<PosixFilePermission> OWNER_ALONE =
      PosixFilePermissions.fromString("rwx------");

  private final FileChannel channel;

  private DataLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Takes the folder, and closes it to the other accounts of the machine.
   *
   * @throws IOException if another node has it
   */
  public static DataLock take(Path folder) throws IOException {
    closeToOthers(folder);
    FileChannel channel =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = null;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException _) {
      // This process has it: the same answer as for another one.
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
   * The record and the outbox in it reveal the party's activity, and have no permissions of their
   * own.
   */
  private static void closeToOthers(Path folder) {
    try {
      if (!Files.getPosixFilePermissions(folder).equals(OWNER_ALONE)) {
        Files.setPosixFilePermissions(folder, OWNER_ALONE);
      }
    } catch (UnsupportedOperationException noPermissions) {
      LOG.debug("{} is on a disk without permissions", folder, noPermissions);
    } catch (IOException notOurs) {
      LOG.atWarn()
          .addArgument(folder)
          .addArgument(notOurs.getMessage())
          .log("Other accounts of this machine may read {}. Run chmod 700 on it as its owner: {}");
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
