package hotline.node.keys;

import hotline.node.base.TextFiles;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads and writes files that only their owner can access. A key file has one line: a word for its
 * kind, a space, and 32 secret bytes as 64 hexadecimal digits.
 */
public final class SecretFiles {
  static final int SECRET_BYTES = 32;

  private static final Set<PosixFilePermission> OWNER_ONLY_PERMISSIONS =
      EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
  private static final Set<PosixFilePermission> NON_OWNER_PERMISSIONS =
      EnumSet.complementOf(
          EnumSet.of(
              PosixFilePermission.OWNER_READ,
              PosixFilePermission.OWNER_WRITE,
              PosixFilePermission.OWNER_EXECUTE));

  private SecretFiles() {}

  /**
   * Creates an empty folder that only its owner can access. If the folder already exists, for
   * example after a crash, it is deleted with its files first.
   */
  public static void createEmptyFolder(Path folder) throws IOException {
    requirePosixPermissions(folder);
    if (Files.exists(folder)) {
      try (Stream<Path> leftovers = Files.list(folder)) {
        for (Path file : leftovers.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(folder);
    }
    Files.createDirectory(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /**
   * Generates a secret in a new file. The content is synced, but the directory entry is durable
   * only after {@link #renameFolderAtomically}.
   */
  static void generateSecret(Path file, String typePrefix, SecureRandom random) throws IOException {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    write(file, typePrefix + " " + HexFormat.of().formatHex(secret) + "\n");
  }

  /**
   * Writes a new UTF-8 file. The content is synced, but the directory entry is durable only after
   * {@link #renameFolderAtomically}.
   */
  public static void write(Path file, String text) throws IOException {
    requirePosixPermissions(file);
    Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY_PERMISSIONS));
    Files.writeString(file, text, StandardOpenOption.WRITE);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /**
   * Writes a new file on any kind of storage, including removable media. Only the owner can access
   * the file if the file system supports permissions.
   */
  static void writeToAnyMedium(Path file, byte[] bytes) throws IOException {
    boolean supportsPermissions =
        Files.getFileStore(parentDirectory(file)).supportsFileAttributeView("posix");
    if (supportsPermissions) {
      Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY_PERMISSIONS));
    } else {
      Files.createFile(file);
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes);
      while (buffer.hasRemaining()) {
        int _ = channel.write(buffer);
      }
      channel.force(true);
    }
    syncDirectory(parentDirectory(file));
  }

  /**
   * Checks that access to a path can be restricted to its owner, which native Windows cannot do.
   */
  public static void requirePosixPermissions(Path path) throws IOException {
    if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      throw new IOException(
          "Hotline protects keys with POSIX file permissions, which this system lacks, so run it"
              + " on Linux, on macOS or in WSL 2.");
    }
  }

  private static Path parentDirectory(Path file) {
    return file.toAbsolutePath().resolveSibling("");
  }

  /** Replaces a file atomically, so that a crash leaves either the old content or the new. */
  public static void replace(Path file, String text) throws IOException {
    Path temporaryPath = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(temporaryPath);
    write(temporaryPath, text);
    Files.move(temporaryPath, file, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(file.toAbsolutePath().resolveSibling(""));
  }

  /** Atomically renames a temporary folder of secrets to its final name, and syncs it. */
  public static void renameFolderAtomically(Path temporaryPath, Path folder) throws IOException {
    syncDirectory(temporaryPath);
    Files.move(temporaryPath, folder, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(folder.toAbsolutePath().resolveSibling(""));
  }

  static void syncDirectory(Path folder) throws IOException {
    try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  /**
   * Checks that only the owner has access to a file.
   *
   * @throws IOException if other users have any permission on it
   */
  public static void requireOwnerOnly(Path file) throws IOException {
    requirePosixPermissions(file);
    var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    Set<PosixFilePermission> othersPermissions =
        EnumSet.copyOf(view.readAttributes().permissions());
    othersPermissions.retainAll(NON_OWNER_PERMISSIONS);
    if (!othersPermissions.isEmpty()) {
      throw new IOException(
          file
              + " can be read or changed by others. Run: chmod 600 "
              + file
              + ", and consider who may have read it.");
    }
  }

  /** Reads the secret in a file, which must be accessible only to its owner. */
  static byte[] readSecret(Path file, String typePrefix) throws IOException {
    if (!StoredFiles.exists(file)) {
      throw new IOException(
          file
              + " is missing. Restore it from a backup, because the other parties know only that"
              + " key.");
    }
    requireOwnerOnly(file);
    return readSecretWithoutPermissionCheck(file, typePrefix);
  }

  /**
   * Reads the secret in a file without checking permissions, which many removable media do not
   * support.
   */
  static byte[] readSecretWithoutPermissionCheck(Path file, String typePrefix) throws IOException {
    String line = TextFiles.readIgnoringEncodingErrors(file);
    String prefix = typePrefix + " ";
    if (line.length() != prefix.length() + 2 * SECRET_BYTES + 1
        || !line.startsWith(prefix)
        || !line.endsWith("\n")) {
      throw new IOException(file + " is not a " + typePrefix + ". Restore it from a backup.");
    }
    try {
      return HexFormat.of().parseHex(line.substring(prefix.length(), line.length() - 1));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " is not a " + typePrefix + ". Restore it from a backup.", e);
    }
  }
}
