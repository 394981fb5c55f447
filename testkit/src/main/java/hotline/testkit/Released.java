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
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The earlier releases of Hotline. Each comes with stored data files, API definitions and commands,
 * which compatibility tests run against the current build. The resource {@code released/README.md}
 * of this package describes the files.
 */
public enum Released {
  V0_1_0("0.1.0", "021419b8839a3855420bb621a437e14eaa6ee4c9", "2026-12-22T23:27:00Z"),
  V0_2_0("0.2.0", "ffa36f6c32d7e6f97291e741da1a873c44c92979", "2026-12-27T06:00:00Z"),
  V0_3_0("0.3.0", "4c27c3b64a79815a12219eff4bd6ed14e626df51", "2026-12-28T11:54:11Z"),
  V0_4_0("0.4.0", "0594963e0acc94cd3e646a9843fd36dbd1468671", "2026-12-29T14:20:53Z"),
  V0_5_0("0.5.0", "9f963480cd1e65064e318bfcd3d390d33987407c", "2026-12-31T13:19:24Z"),
  V0_6_0("0.6.0", "91cb9d477471ab6fa0b19ec8f2c334205e5c3bb9", "2027-01-01T06:46:12Z"),
  V0_7_0("0.7.0", "7b64ee55cccd50120f2a1121622c3e7d83f87160", "2027-01-02T08:34:45Z"),
  V0_8_0("0.8.0", "167c2f02c2ee218b03f9737fd04e7c448c5447fd", "2027-01-03T13:33:00Z"),
  V0_9_0("0.9.0", "2bf5eec21a19fbf339df522ebbc9253a6bb8a724", "2027-01-04T17:27:04Z");

  private static final String POSIX_ATTRIBUTE_VIEW = "posix";

  private final String version;
  private final String commit;
  private final Instant timeAtWhichStoredDataIsValid;

  Released(String version, String commit, String timeAtWhichStoredDataIsValid) {
    this.version = version;
    this.commit = commit;
    this.timeAtWhichStoredDataIsValid = Instant.parse(timeAtWhichStoredDataIsValid);
  }

  /** Returns the most recent release. */
  public static Released latest() {
    return values()[values().length - 1];
  }

  /** Returns the Git commit from which this release was built. */
  public String commit() {
    return commit;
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
