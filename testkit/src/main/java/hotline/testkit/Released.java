package hotline.testkit;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The earlier releases of Hotline. Each comes with stored data that the current build must open,
 * and the latest also with its commands, API and classes. The resource {@code released/README.md}
 * of this package describes the files.
 */
public enum Released {
  V0_1_0("0.1.0", "2026-12-22T23:27:00Z"),
  V0_2_0("0.2.0", "2026-12-27T06:00:00Z"),
  V0_3_0("0.3.0", "2026-12-28T11:54:11Z"),
  V0_4_0("0.4.0", "2026-12-29T14:20:53Z"),
  V0_5_0("0.5.0", "2026-12-31T13:19:24Z"),
  V0_6_0("0.6.0", "2027-01-01T06:46:12Z"),
  V0_7_0("0.7.0", "2027-01-02T08:34:45Z"),
  V0_8_0("0.8.0", "2027-01-03T13:33:00Z"),
  V0_9_0("0.9.0", "2027-01-04T17:27:04Z"),
  V0_10_0("0.10.0", "2027-01-05T17:42:18Z"),
  V0_11_0("0.11.0", "2027-01-09T20:33:09Z");

  private static final String POSIX_ATTRIBUTE_VIEW = "posix";

  private final String version;
  private final Instant timeAtWhichStoredDataIsValid;

  Released(String version, String timeAtWhichStoredDataIsValid) {
    this.version = version;
    this.timeAtWhichStoredDataIsValid = Instant.parse(timeAtWhichStoredDataIsValid);
  }

  /** Returns the most recent release. */
  public static Released latest() {
    return values()[values().length - 1];
  }

  /**
   * Returns what has been removed on purpose from one interface since the latest release.
   *
   * @param kind {@code command}, {@code api} or {@code class}
   * @throws IOException if an entry of the list has another kind
   */
  public static List<String> intendedRemovals(String kind) throws IOException {
    List<String> entries = new ArrayList<>();
    for (String line : latest().readLines("removals.txt")) {
      if (!line.matches("|#.*|(command|api|class): .+")) {
        throw new IOException("invalid entry in removals.txt: " + line);
      }
      if (line.startsWith(kind + ": ")) {
        entries.add(line.substring(kind.length() + 2));
      }
    }
    return entries;
  }

  /**
   * Returns the time to which tests should set the clock when they use this release's data ({@code
   * folders.zip}). It is shortly after the data was created, so nothing in the data has expired.
   */
  public Instant timeAtWhichStoredDataIsValid() {
    return timeAtWhichStoredDataIsValid;
  }

  /** Unpacks one of this release's ZIP files into {@code folder}, with its file permissions. */
  public void unpackZip(String fileName, Path folder) throws IOException {
    Path zipFile = folder.resolve(fileName);
    try (InputStream in = openResource(fileName)) {
      Files.copy(in, zipFile);
    }
    boolean posix =
        folder.getFileSystem().supportedFileAttributeViews().contains(POSIX_ATTRIBUTE_VIEW);
    try (FileSystem zip =
            FileSystems.newFileSystem(zipFile, Map.of("enablePosixFileAttributes", posix));
        Stream<Path> zipEntries = Files.walk(zip.getPath("/"))) {
      for (Path each : zipEntries.skip(1).toList()) {
        Path target = folder.resolve(each.toString().substring(1));
        Files.copy(each, target);
        if (posix) {
          Files.setPosixFilePermissions(target, Files.getPosixFilePermissions(each));
        }
      }
    }
    Files.delete(zipFile);
  }

  /** Returns the text of one of this release's files. */
  public String readText(String fileName) throws IOException {
    try (InputStream in = openResource(fileName)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Returns the lines of one of this release's files. */
  public List<String> readLines(String fileName) throws IOException {
    return readText(fileName).lines().toList();
  }

  /** Returns the release's number, such as {@code 0.2.0}. */
  @Override
  public String toString() {
    return version;
  }

  private InputStream openResource(String fileName) throws IOException {
    String resource = "released/" + version + "/" + fileName;
    InputStream in = Released.class.getResourceAsStream(resource);
    if (in == null) {
      throw new FileNotFoundException(resource);
    }
    return in;
  }
}
