package hotline.node.scenario;

import hotline.testkit.Chance;
import hotline.testkit.PreloadLibrary;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Simulates, for a child process, a disk that loses all unsynced data in a power cut. {@code
 * powercut.c} explains the mechanism.
 */
public final class PowerCut {
  /** The unit that a disk writes atomically, in bytes. */
  private static final int SECTOR_BYTES = 512;

  private final PreloadLibrary preloadLibrary;
  private final Path diskImage;

  /** Builds the preload library in {@code folder}, which also holds the disk image. */
  public PowerCut(Path folder) throws IOException, InterruptedException {
    preloadLibrary = new PreloadLibrary("powercut", folder);
    diskImage = folder.resolve("image");
  }

  /**
   * Configures a child process, before it is started, to use the simulated disk for the folder
   * {@code dataFolder}.
   *
   * @param unsyncedPath if present, fsync has no effect on paths that contain this text
   */
  public ProcessBuilder installIn(
      ProcessBuilder process, Path dataFolder, Optional<String> unsyncedPath) throws IOException {
    deleteRecursively(diskImage);
    preloadLibrary.addToPreloadListOf(process);
    Map<String, String> environment = process.environment();
    environment.put("POWERCUT_FOLDER", dataFolder.toRealPath().toString());
    environment.put("POWERCUT_IMAGE", diskImage.toString());
    unsyncedPath.ifPresent(path -> environment.put("POWERCUT_LIE", path));
    return process;
  }

  /** Configures a process to use a disk that is full while the given marker file exists. */
  public ProcessBuilder installFullDiskIn(
      ProcessBuilder process, Path dataFolder, Path diskFullMarker) throws IOException {
    preloadLibrary.addToPreloadListOf(process);
    Map<String, String> environment = process.environment();
    environment.put("POWERCUT_FOLDER", dataFolder.toRealPath().toString());
    environment.put("POWERCUT_FULL", diskFullMarker.toString());
    return process;
  }

  /**
   * Returns the number of files that were synced. Zero means that the process did not use the
   * simulated disk.
   */
  public long syncedFileCount() throws IOException {
    try (Stream<Path> dataFolder = Files.list(diskImage.resolve("data"))) {
      return dataFolder.count();
    }
  }

  /**
   * Replaces the folder {@code dataFolder} with the files that would have survived a power cut. The
   * child process must have exited.
   *
   * @param sectorRandomness the source of randomness that chooses which unsynced sectors survive;
   *     if empty, none survive
   */
  public void restoreSurvivingFiles(Path dataFolder, Optional<Chance> sectorRandomness)
      throws IOException {
    Map<Long, Path> liveFilesByInode = new HashMap<>();
    try (Stream<Path> all = Files.walk(dataFolder)) {
      for (Path each : all.filter(Files::isRegularFile).toList()) {
        liveFilesByInode.put(inode(each), each);
      }
    }
    Path restored = dataFolder.resolveSibling("restored");
    restoreFolder(inode(dataFolder), restored, liveFilesByInode, sectorRandomness);
    deleteRecursively(dataFolder);
    Files.move(restored, dataFolder);
  }

  private static long inode(Path path) throws IOException {
    return ((Number) Files.getAttribute(path, "unix:ino")).longValue();
  }

  private void restoreFolder(
      long inode,
      Path targetFolder,
      Map<Long, Path> liveFilesByInode,
      Optional<Chance> sectorRandomness)
      throws IOException {
    Files.createDirectory(targetFolder);
    Path listingFile = diskImage.resolve("names").resolve(String.valueOf(inode));
    // A folder has no stored listing if its entry in the parent folder was synced, but the folder
    // itself never was.
    for (String line :
        Files.exists(listingFile) ? Files.readAllLines(listingFile) : List.<String>of()) {
      String[] fields = line.split(" ", 4);
      long childInode = Long.parseLong(fields[1]);
      Path path = targetFolder.resolve(fields[3]);
      if (fields[0].equals("D")) {
        restoreFolder(childInode, path, liveFilesByInode, sectorRandomness);
      } else {
        Files.write(path, survivingBytes(childInode, liveFilesByInode, sectorRandomness));
      }
      Files.setPosixFilePermissions(path, toPosixPermissions(Integer.parseInt(fields[2], 8)));
    }
  }

  private byte[] survivingBytes(
      long inode, Map<Long, Path> liveFilesByInode, Optional<Chance> sectorRandomness)
      throws IOException {
    Path syncedFile = diskImage.resolve("data").resolve(String.valueOf(inode));
    byte[] syncedBytes = Files.exists(syncedFile) ? Files.readAllBytes(syncedFile) : new byte[0];
    Path liveFile = liveFilesByInode.get(inode);
    return liveFile == null || sectorRandomness.isEmpty()
        ? syncedBytes
        : mixSectors(syncedBytes, Files.readAllBytes(liveFile), sectorRandomness.get());
  }

  /**
   * Returns file contents in which each sector is taken at random from {@code syncedBytes} or from
   * {@code writtenBytes}. The length of the result is a random value between the lengths of the two
   * arrays.
   */
  private static byte[] mixSectors(byte[] syncedBytes, byte[] writtenBytes, Chance chance) {
    int minLength = Math.min(syncedBytes.length, writtenBytes.length);
    int maxLength = Math.max(syncedBytes.length, writtenBytes.length);
    byte[] mixed = new byte[(int) chance.between(minLength, maxLength)];
    for (int offset = 0; offset < mixed.length; offset += SECTOR_BYTES) {
      byte[] from = chance.oneIn(2) ? syncedBytes : writtenBytes;
      int length = Math.min(SECTOR_BYTES, Math.min(mixed.length, from.length) - offset);
      if (length > 0) {
        System.arraycopy(from, offset, mixed, offset, length);
      }
    }
    return mixed;
  }

  private static Set<PosixFilePermission> toPosixPermissions(int mode) {
    PosixFilePermission[] all = PosixFilePermission.values();
    Set<PosixFilePermission> set = EnumSet.noneOf(PosixFilePermission.class);
    for (int i = 0; i < all.length; i++) {
      if ((mode & (1 << (all.length - 1 - i))) != 0) {
        set.add(all[i]);
      }
    }
    return set;
  }

  private static void deleteRecursively(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, IOException e)
              throws IOException {
            Files.delete(directory);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
