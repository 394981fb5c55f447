package hotline.node.store;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when synced data in one of the node's files is corrupt. The message explains how to
 * recover.
 */
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1;

  DamagedFileException(Path file, long byteOffset) {
    super(
        file
            + " is damaged at byte "
            + byteOffset
            + ": the disk lost data that had been synced. Keep the file for investigation, check"
            + " the disk, restore the file from a backup or move it away, and start the node"
            + " again.");
  }
}
