package hotline.node.bundle;

import hotline.api.view.Content;
import hotline.line.evidence.bundle.BundleFiles;
import hotline.line.evidence.bundle.BundlePart;
import java.io.ByteArrayInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Reads and writes a bundle as a canonical ZIP archive, with sorted names, fixed timestamps, and no
 * compression or comments. Any other archive is rejected, which rules out ambiguity, ZIP bombs and
 * hidden bytes.
 */
public final class Archive {
  /** The maximum size of an archive, including a header for each file. */
  public static final long ARCHIVE_BYTES_MAX =
      BundleFiles.TOTAL_BYTES_MAX + BundleFiles.FILES_MAX * 256L;

  /**
   * The fixed timestamp of every ZIP entry. The earliest time that ZIP allows is two seconds before
   * this one. It is avoided because the JDK then adds an extra timestamp that depends on the local
   * time zone, which would make archives differ between machines.
   */
  private static final LocalDateTime ZIP_ENTRY_TIMESTAMP = LocalDateTime.of(1980, 1, 1, 0, 0, 2);

  /** The size of a file's local header and its directory entry. Each is followed by its name. */
  private static final int HEADER_BYTES_PER_FILE = 30 + 46;

  private static final int END_RECORD_BYTES = 22;

  private Archive() {}

  /** Thrown when the input is not a valid bundle archive. */
  public static final class InvalidBundleException extends IOException {
    private static final long serialVersionUID = 1;

    InvalidBundleException(String message) {
      super(message);
    }
  }

  /** Returns the canonical archive of files that are in memory. */
  public static byte[] pack(SortedMap<String, byte[]> contentByFileName) {
    return of(toParts(contentByFileName), 0).toByteArray();
  }

  /**
   * Returns the canonical archive of the given files, which are read when it is written.
   *
   * @param heapBytes the memory that the files occupy until then
   */
  static Content of(SortedMap<String, BundlePart> parts, long heapBytes) {
    long length = END_RECORD_BYTES;
    for (Map.Entry<String, BundlePart> each : parts.entrySet()) {
      int nameBytes = each.getKey().getBytes(StandardCharsets.UTF_8).length;
      length += HEADER_BYTES_PER_FILE + 2L * nameBytes + each.getValue().length();
    }
    return Content.of(length, heapBytes, out -> write(parts, out));
  }

  private static SortedMap<String, BundlePart> toParts(SortedMap<String, byte[]> files) {
    SortedMap<String, BundlePart> parts = new TreeMap<>();
    files.forEach((name, bytes) -> parts.put(name, BundlePart.of(bytes)));
    return parts;
  }

  /** Writes an archive. It fails if a file no longer has its measured length and checksum. */
  private static void write(SortedMap<String, BundlePart> parts, OutputStream out)
      throws IOException {
    ZipOutputStream zip = new ZipOutputStream(new UnclosedStream(out));
    for (Map.Entry<String, BundlePart> each : parts.entrySet()) {
      ZipEntry entry = new ZipEntry(each.getKey());
      entry.setMethod(ZipEntry.STORED);
      entry.setSize(each.getValue().length());
      entry.setCrc(each.getValue().crc32());
      entry.setTimeLocal(ZIP_ENTRY_TIMESTAMP);
      zip.putNextEntry(entry);
      PartStreams.copy(each.getValue(), zip);
    }
    zip.close();
  }

  /** Passes bytes on to a stream that must stay open. */
  private static final class UnclosedStream extends FilterOutputStream {
    private UnclosedStream(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() {}
  }

  /** Compares an archive with the canonical one of its files, without holding a second copy. */
  private static boolean isCanonical(byte[] archive, SortedMap<String, byte[]> files) {
    try {
      MessageDigest canonical = MessageDigest.getInstance("SHA-256");
      write(toParts(files), new DigestOutputStream(OutputStream.nullOutputStream(), canonical));
      return Arrays.equals(
          canonical.digest(), MessageDigest.getInstance("SHA-256").digest(archive));
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new IllegalStateException("cannot hash an archive in memory", e);
    }
  }

  /**
   * Extracts the files of an archive, by name.
   *
   * @throws InvalidBundleException describing the first fault found
   */
  public static SortedMap<String, byte[]> unpack(byte[] archive) throws InvalidBundleException {
    if (archive.length > ARCHIVE_BYTES_MAX) {
      throw new InvalidBundleException("a bundle has at most " + ARCHIVE_BYTES_MAX + " bytes");
    }
    SortedMap<String, byte[]> contentByFileName = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        extractEntry(zip, entry, archive.length, contentByFileName);
      }
    } catch (InvalidBundleException e) {
      throw e;
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidBundleException("the archive is damaged: " + e.getMessage());
    }
    if (contentByFileName.isEmpty()) {
      throw new InvalidBundleException("the file is not a ZIP archive, or the archive is empty");
    }
    if (!isCanonical(archive, contentByFileName)) {
      throw new InvalidBundleException(
          "the archive is not in the canonical form of a bundle: it has extra data before, between"
              + " or after its files");
    }
    return contentByFileName;
  }

  private static void extractEntry(
      ZipInputStream zip,
      ZipEntry entry,
      int archiveSizeBytes,
      SortedMap<String, byte[]> contentByFileName)
      throws IOException {
    String name = entry.getName();
    if (!BundleFiles.isAllowedFileName(name)) {
      throw new InvalidBundleException("invalid file name in the bundle: " + quoteForDisplay(name));
    }
    if (entry.getMethod() != ZipEntry.STORED) {
      throw new InvalidBundleException(name + " is compressed, which a bundle does not allow");
    }
    if (entry.getSize() < 0
        || entry.getSize() > BundleFiles.FILE_BYTES_MAX
        || entry.getSize() > archiveSizeBytes) {
      throw new InvalidBundleException(name + " declares an invalid size");
    }
    if (contentByFileName.size() == BundleFiles.FILES_MAX) {
      throw new InvalidBundleException("a bundle has at most " + BundleFiles.FILES_MAX + " files");
    }
    byte[] bytes = readEntry(zip, name, (int) entry.getSize() + 1);
    if (bytes.length != entry.getSize()) {
      throw new InvalidBundleException(name + " is truncated");
    }
    if (contentByFileName.put(name, bytes) != null) {
      throw new InvalidBundleException(name + " appears twice in the archive");
    }
  }

  /**
   * Reads up to {@code maxBytes} bytes of the current entry. The stream verifies the checksum when
   * it reaches the entry's end.
   */
  private static byte[] readEntry(ZipInputStream zip, String name, int maxBytes)
      throws InvalidBundleException {
    try {
      return zip.readNBytes(maxBytes);
    } catch (IOException e) {
      throw new InvalidBundleException(
          name + " was changed or damaged: its checksum does not match");
    }
  }

  /** Returns an untrusted name shortened, sanitised and quoted for display. */
  private static String quoteForDisplay(String name) {
    StringBuilder sanitised = new StringBuilder();
    name.codePoints()
        .limit(80)
        .map(c -> c >= ' ' && c < 0x7f ? c : '?')
        .forEach(sanitised::appendCodePoint);
    return "“" + sanitised + "”";
  }
}
