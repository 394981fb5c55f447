package hotline.simulator.disk;

import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * A file or folder on a simulated disk. It has two states: the current state that programs see, and
 * the durable state that would remain after a power cut.
 */
abstract sealed class Inode {
  private Set<PosixFilePermission> permissions;

  private Inode(String permissions) {
    this.permissions = PosixFilePermissions.fromString(permissions);
  }

  Set<PosixFilePermission> permissions() {
    return permissions;
  }

  void setPermissions(Set<PosixFilePermission> newPermissions) {
    permissions = Set.copyOf(newPermissions);
  }

  /** A directory, which maps names to files and folders. */
  static final class Folder extends Inode {
    final TreeMap<String, Inode> entries = new TreeMap<>();
    final TreeMap<String, Inode> durableEntries = new TreeMap<>();

    Folder() {
      super("rwxr-xr-x");
    }
  }

  /**
   * A regular file on a simulated disk, with its current content and the content that would survive
   * a power cut.
   */
  static final class RegularFile extends Inode {
    private byte[] bytes = {};
    private int size;

    /** The file's content as of the last sync, which survives a power cut. */
    private byte[] durableBytes = {};

    private final List<Change> unsyncedChanges = new ArrayList<>();

    RegularFile() {
      super("rw-r--r--");
    }

    /**
     * An unsynced change to a file. It writes the bytes at the offset or, if there are no bytes,
     * truncates the file at the offset.
     */
    @SuppressWarnings("ArrayRecordComponent") // The record is never compared.
    private record Change(int offset, byte[] bytes) {
      byte[] applyTo(byte[] content) {
        byte[] after =
            Arrays.copyOf(
                content,
                bytes.length == 0 ? offset : Math.max(content.length, offset + bytes.length));
        System.arraycopy(bytes, 0, after, offset, bytes.length);
        return after;
      }
    }

    int size() {
      return size;
    }

    byte[] read(int offset, int length) {
      return offset >= size
          ? new byte[0]
          : Arrays.copyOfRange(bytes, offset, Math.min(size, offset + length));
    }

    void write(int offset, byte[] data) {
      if (data.length == 0) {
        return;
      }
      int end = offset + data.length;
      if (end > bytes.length) {
        bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
      }
      System.arraycopy(data, 0, bytes, offset, data.length);
      size = Math.max(size, end);
      unsyncedChanges.add(new Change(offset, data.clone()));
    }

    void truncate(int length) {
      if (length < size) {
        Arrays.fill(bytes, length, size, (byte) 0);
        size = length;
        unsyncedChanges.add(new Change(length, new byte[0]));
      }
    }

    void sync() {
      durableBytes = Arrays.copyOf(bytes, size);
      unsyncedChanges.clear();
    }

    /**
     * Simulates an interrupted sync. At random, each unsynced change becomes durable fully, partly
     * or not at all. Programs still see all the changes.
     */
    void syncPartially(DiskRandom random, DiskListener listener) {
      for (Change each : unsyncedChanges) {
        switch (random.nextInt(3)) {
          case 0 -> listener.onFault(DiskListener.FaultKind.DROPPED);
          case 1 -> durableBytes = each.applyTo(durableBytes);
          default -> {
            if (each.bytes().length > 0) {
              int writtenByteCount = 1 + random.nextInt(each.bytes().length);
              durableBytes =
                  new Change(each.offset(), Arrays.copyOf(each.bytes(), writtenByteCount))
                      .applyTo(durableBytes);
              listener.onFault(DiskListener.FaultKind.TORN);
            }
          }
        }
      }
      unsyncedChanges.clear();
    }

    /** Resets the file's content to the data that has reached the disk, as a power cut does. */
    void restoreDurableState() {
      bytes = durableBytes.clone();
      size = durableBytes.length;
    }
  }
}
