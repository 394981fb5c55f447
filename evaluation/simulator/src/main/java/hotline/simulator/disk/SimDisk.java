package hotline.simulator.disk;

import hotline.simulator.disk.Inode.Folder;
import hotline.simulator.disk.Inode.RegularFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The simulated disk of one machine. After {@link #recoverFromPowerCut}, it holds all synced data
 * and a random subset of the rest: individual writes, parts of writes, and individual changes to
 * directories.
 *
 * <p>Existing in-memory file systems cannot be used, because they do not distinguish synced from
 * unsynced data.
 *
 * <p>This class is not thread-safe.
 */
public final class SimDisk {
  private final String machineName;
  private final DiskRandom random;
  private final DiskListener listener;
  private final Folder root = new Folder();
  private SimFileSystem fileSystem = new SimFileSystem(this);

  /** The directory changes that have not been synced, oldest first. */
  private final List<DirectoryChange> unsyncedDirectoryChanges = new ArrayList<>();

  private boolean full;
  private boolean failing;
  private int operationsUntilPowerCut = -1;

  /**
   * The creation, deletion or move of a directory entry. A move has both a source and a target
   * folder.
   */
  private record DirectoryChange(
      Optional<Folder> sourceFolder,
      String sourceName,
      Optional<Folder> targetFolder,
      String targetName,
      Inode node) {
    boolean affectsFolder(Folder folder) {
      return sourceFolder.filter(each -> each == folder).isPresent()
          || targetFolder.filter(each -> each == folder).isPresent();
    }

    boolean removesEntryCreatedBy(DirectoryChange earlier) {
      return sourceFolder.isPresent()
          && sourceFolder.equals(earlier.targetFolder)
          && sourceName.equals(earlier.targetName)
          && node == earlier.node;
    }

    void makeDurable() {
      sourceFolder.ifPresent(folder -> folder.durableEntries.remove(sourceName, node));
      targetFolder.ifPresent(folder -> folder.durableEntries.put(targetName, node));
    }
  }

  /**
   * Creates an empty disk.
   *
   * @param random decides which unsynced changes survive
   * @param listener is notified of each fault
   */
  public SimDisk(String machineName, DiskRandom random, DiskListener listener) {
    this.machineName = machineName;
    this.random = random;
    this.listener = listener;
  }

  /** Returns the disk as a file system, which is usable until the next power cut. */
  public FileSystem fileSystem() {
    return fileSystem;
  }

  String machineName() {
    return machineName;
  }

  /** Sets whether the disk is full. */
  public void setFull(boolean value) {
    full = value;
  }

  /**
   * Sets whether the simulated disk is failing. While it is, each sync fails with a probability of
   * two in three.
   */
  public void setFailing(boolean value) {
    failing = value;
  }

  /** Returns whether the disk is neither full nor failing. */
  public boolean isHealthy() {
    return !full && !failing;
  }

  /**
   * Schedules a power cut after the given number of further disk operations, such as writes,
   * renames and syncs. A negative number cancels it.
   */
  public void schedulePowerCutAfter(int operationCount) {
    operationsUntilPowerCut = operationCount;
  }

  /**
   * Returns whether the power is off, so that {@link #recoverFromPowerCut} must be called before
   * further use.
   */
  public boolean isPoweredOff() {
    return fileSystem.isPoweredOff();
  }

  /** Syncs all files and folders, so that the disk's whole content survives a power cut. */
  public void syncAll() {
    unsyncedDirectoryChanges.forEach(DirectoryChange::makeDurable);
    unsyncedDirectoryChanges.clear();
    syncAll(root);
  }

  private void syncAll(Inode node) {
    switch (node) {
      case RegularFile file -> file.sync();
      case Folder folder -> folder.entries.values().forEach(this::syncAll);
    }
  }

  /** Turns the power off. Every further access fails, and unsynced changes may be lost. */
  public void powerOff() {
    fileSystem.powerOff();
  }

  /** Completes a power cut: decides which unsynced changes survive, and restores the power. */
  public void recoverFromPowerCut() {
    fileSystem.powerOff();
    unsyncedDirectoryChanges.forEach(change -> {
      if (random.nextInt(2) == 0) {
        change.makeDurable();
      } else {
        listener.onFault(DiskListener.FaultKind.DROPPED);
      }
    });
    unsyncedDirectoryChanges.clear();
    restoreDurableState(root, new IdentityHashMap<>());
    operationsUntilPowerCut = -1;
    fileSystem = new SimFileSystem(this);
  }

  private void restoreDurableState(Inode node, Map<Inode, Boolean> visitedInodes) {
    if (visitedInodes.put(node, true) != null) {
      return;
    }
    switch (node) {
      case RegularFile file -> {
        file.syncPartially(random, listener);
        file.restoreDurableState();
      }
      case Folder folder -> {
        folder.entries.clear();
        folder.entries.putAll(folder.durableEntries);
        folder.entries.values().forEach(each -> restoreDurableState(each, visitedInodes));
      }
    }
  }

  /**
   * Counts one disk operation, and throws {@link PowerCut} if a power cut was scheduled for this
   * operation.
   */
  private void countOperationOrCutPower() {
    if (operationsUntilPowerCut == 0) {
      fileSystem.powerOff();
      throw new PowerCut(machineName);
    }
    operationsUntilPowerCut = Math.max(-1, operationsUntilPowerCut - 1);
  }

  private void requireFreeSpace(SimPath path) throws IOException {
    if (full) {
      listener.onFault(DiskListener.FaultKind.NO_ROOM);
      throw new FileSystemException(path.toString(), null, "No space left on device");
    }
  }

  Optional<Inode> findInode(SimPath path) {
    Inode current = root;
    for (String name : path.names()) {
      if (!(current instanceof Folder folder) || !folder.entries.containsKey(name)) {
        return Optional.empty();
      }
      current = folder.entries.get(name);
    }
    return Optional.of(current);
  }

  Inode requireInode(SimPath path) throws IOException {
    return findInode(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
  }

  Folder requireFolder(SimPath path) throws IOException {
    if (requireInode(path) instanceof Folder folder) {
      return folder;
    }
    throw new NotDirectoryException(path.toString());
  }

  private Folder parentFolder(SimPath path) throws IOException {
    SimPath parent = (SimPath) path.getParent();
    return parent == null ? root : requireFolder(parent);
  }

  private static String fileName(SimPath path) {
    return path.names().getLast();
  }

  <N extends Inode> N addDirectoryEntry(SimPath path, N node) throws IOException {
    Folder folder = parentFolder(path);
    if (folder.entries.containsKey(fileName(path))) {
      throw new FileAlreadyExistsException(path.toString());
    }
    countOperationOrCutPower();
    requireFreeSpace(path);
    folder.entries.put(fileName(path), node);
    unsyncedDirectoryChanges.add(
        new DirectoryChange(Optional.empty(), "", Optional.of(folder), fileName(path), node));
    return node;
  }

  void delete(SimPath path) throws IOException {
    Inode node = requireInode(path);
    if (node instanceof Folder folder && !folder.entries.isEmpty()) {
      throw new DirectoryNotEmptyException(path.toString());
    }
    countOperationOrCutPower();
    Folder folder = parentFolder(path);
    folder.entries.remove(fileName(path));
    unsyncedDirectoryChanges.add(
        new DirectoryChange(Optional.of(folder), fileName(path), Optional.empty(), "", node));
  }

  void move(SimPath from, SimPath to) throws IOException {
    Inode node = requireInode(from);
    countOperationOrCutPower();
    Folder sourceFolder = parentFolder(from);
    Folder targetFolder = parentFolder(to);
    sourceFolder.entries.remove(fileName(from));
    targetFolder.entries.put(fileName(to), node);
    unsyncedDirectoryChanges.add(
        new DirectoryChange(
            Optional.of(sourceFolder),
            fileName(from),
            Optional.of(targetFolder),
            fileName(to),
            node));
  }

  void write(SimPath path, RegularFile file, int offset, byte[] bytes) throws IOException {
    countOperationOrCutPower();
    if (full && offset + bytes.length > file.size()) {
      // The disk is full. As on a real file system, part of the data is written before the write
      // fails.
      file.write(offset, Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)));
      requireFreeSpace(path);
    }
    file.write(offset, bytes);
  }

  void truncate(RegularFile file, int length) {
    countOperationOrCutPower();
    file.truncate(length);
  }

  void sync(SimPath path, Inode node) throws IOException {
    countOperationOrCutPower();
    listener.onSyncStart();
    if (failing && random.nextInt(3) != 0) {
      listener.onFault(DiskListener.FaultKind.FORCE_FAILED);
      if (node instanceof RegularFile file) {
        file.syncPartially(random, listener);
      }
      throw new IOException(path + ": Input/output error");
    }
    switch (node) {
      case RegularFile file -> file.sync();
      case Folder folder -> {
        List<DirectoryChange> syncedChanges =
            unsyncedDirectoryChanges.stream().filter(each -> each.affectsFolder(folder)).toList();
        syncedChanges.forEach(DirectoryChange::makeDurable);
        // Once the removal of a directory entry is durable, its earlier creation must not be
        // replayed after a power cut.
        unsyncedDirectoryChanges.removeIf(each ->
            each.affectsFolder(folder)
                || syncedChanges.stream().anyMatch(later -> later.removesEntryCreatedBy(each)));
      }
    }
  }
}
