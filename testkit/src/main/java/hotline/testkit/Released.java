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
 * The data, API and commands of release 0.1.0, against which later builds are tested: the files
 * beside {@code released/README.md} of this package.
 */
public final class Released {
  /** Just after both nodes stopped for the last time: nothing has expired then. */
  public static final Instant TIME = Instant.parse("2026-12-22T23:27:00Z");

  private static final String POSIX = "posix";

  private Released() {}

  /** Unpacks the parties' data folders and their other files into {@code folder}. */
  public static void unpack(Path folder) throws IOException {
    Path packed = folder.resolve("folders.zip");
    try (InputStream in = open("folders.zip")) {
      Files.copy(in, packed);
    }
    boolean posix = folder.getFileSystem().supportedFileAttributeViews().contains(POSIX);
    try (FileSystem zip =
            FileSystems.newFileSystem(packed, Map.of("enablePosixFileAttributes", posix));
        Stream<Path> all = Files.walk(zip.getPath("/"))) {
      for (Path each : all.skip(1).toList()) {
        Path to = folder.resolve(each.toString().substring(1));
        Files.copy(each, to);
        if (posix) {
          Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(each));
        }
      }
    }
    Files.delete(packed);
  }

  /** The text of one of these files. */
  public static String text(String name) throws IOException {
    try (InputStream in = open(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** The lines of one of these files. */
  public static List<String> lines(String name) throws IOException {
    return text(name).lines().toList();
  }

  private static InputStream open(String name) throws IOException {
    InputStream in = Released.class.getResourceAsStream("released/" + name);
    if (in == null) {
      throw new FileNotFoundException(name);
    }
    return in;
  }
}
