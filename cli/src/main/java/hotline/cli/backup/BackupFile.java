package hotline.cli.backup;

import hotline.node.store.DiskReserve;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Reads and writes backup files. A backup is a ZIP archive whose comment contains the SHA-256 hash
 * of all file names, sizes and contents. The hash detects damage, but does not authenticate the
 * file.
 */
final class BackupFile {
  private static final String ZIP_COMMENT_PREFIX = "hotline-backup 1 sha256 ";

  /** The maximum number of files in a backup. A record has about two files per 256 entries. */
  private static final int FILE_COUNT_MAX = 4_000_000;

  /** The maximum disk space that a file occupies beyond its contents: one block. */
  private static final int DISK_BLOCK_BYTES = 4_096;

  private static final int PATH_LENGTH_MAX = 1_024;
  private static final Pattern PATH_SEGMENT_PATTERN =
      Pattern.compile("(?!\\.\\.?$)[^\\p{Cntrl}\\\\]+");

  private BackupFile() {}

  /** The destination of the files that are extracted from an archive. */
  private interface ExtractionTarget {
    OutputStream open(String name) throws IOException;
  }

  /** Writes the files of a folder to an archive, and reads the archive back to verify it. */
  static void write(Path folder, Path file) throws IOException {
    MessageDigest digest = newSha256Digest();
    try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      zip.setLevel(Deflater.BEST_SPEED);
      for (Path each : WorkFolder.listRecursively(folder)) {
        if (Files.isRegularFile(each)) {
          String name = folder.relativize(each).toString();
          zip.putNextEntry(new ZipEntry(name));
          try (InputStream in = Files.newInputStream(each)) {
            copyAndHash(name, Files.size(each), in, zip, digest);
          }
        }
      }
      zip.setComment(formatZipComment(digest));
    }
    WorkFolder.sync(file);
    extractAndVerify(file, file, Long.MAX_VALUE, _ -> OutputStream.nullOutputStream());
  }

  /**
   * Unpacks an untrusted archive into an empty folder. Fails if the contents would fill the disk.
   *
   * @param file the file that errors name, which may be the encrypted form of the archive
   */
  static void unpack(Path archive, Path file, Path folder) throws IOException {
    extractAndVerify(
        archive,
        file,
        Files.getFileStore(folder).getUsableSpace() - DiskReserve.LOW_SPACE_THRESHOLD_BYTES,
        name -> {
          Path to = folder.resolve(name);
          Files.createDirectories(to.resolveSibling(""));
          return Files.newOutputStream(to, StandardOpenOption.CREATE_NEW);
        });
  }

  private static void extractAndVerify(
      Path archive, Path file, long availableBytes, ExtractionTarget target) throws IOException {
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      String zipComment = zip.getComment();
      if (zipComment == null
          || !zipComment.startsWith(ZIP_COMMENT_PREFIX)
          || zip.size() > FILE_COUNT_MAX) {
        throw new ZipException("it was not written by hotline backup");
      }
      List<? extends ZipEntry> entries = zip.stream().toList();
      checkEntries(file, entries, availableBytes);
      MessageDigest digest = newSha256Digest();
      for (ZipEntry entry : entries) {
        try (InputStream in = zip.getInputStream(entry);
            OutputStream out = target.open(entry.getName())) {
          copyAndHash(entry.getName(), entry.getSize(), in, out, digest);
        }
      }
      if (!zipComment.equals(formatZipComment(digest))) {
        throw new ZipException("its hash does not match its contents");
      }
    } catch (ZipException | EOFException | IllegalArgumentException e) {
      throw new IOException(
          file + " is damaged or is not a backup: " + e.getMessage() + ". Use another backup.", e);
    }
  }

  private static void checkEntries(Path file, List<? extends ZipEntry> entries, long availableBytes)
      throws IOException {
    long remainingBytes = availableBytes;
    for (ZipEntry entry : entries) {
      if (!isAllowedPath(entry.getName()) || entry.getSize() < 0) {
        throw new ZipException("it contains a file that does not belong in a backup");
      }
      if (entry.getSize() > remainingBytes - DISK_BLOCK_BYTES) {
        throw new IOException(
            file + " needs more space than this disk has. Free some space and try again.");
      }
      remainingBytes -= entry.getSize() + DISK_BLOCK_BYTES;
    }
  }

  /** Returns whether a path stays inside the folder and is not one that backups exclude. */
  private static boolean isAllowedPath(String name) {
    return name.length() <= PATH_LENGTH_MAX
        && List.of(name.split("/", -1)).stream().allMatch(PATH_SEGMENT_PATTERN.asMatchPredicate())
        && !Backup.isExcluded(name);
  }

  /** Copies and hashes exactly {@code size} bytes, even if the stream contains more. */
  private static void copyAndHash(
      String name, long size, InputStream in, OutputStream out, MessageDigest digest)
      throws IOException {
    digest.update((size + " " + name + "\n").getBytes(StandardCharsets.UTF_8));
    byte[] buffer = new byte[1 << 16];
    for (long left = size; left > 0; ) {
      int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
      if (count < 0) {
        throw new EOFException("a file is truncated");
      }
      digest.update(buffer, 0, count);
      out.write(buffer, 0, count);
      left -= count;
    }
  }

  private static String formatZipComment(MessageDigest digest) {
    return ZIP_COMMENT_PREFIX + HexFormat.of().formatHex(digest.digest());
  }

  static MessageDigest newSha256Digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime must support SHA-256", e);
    }
  }
}
