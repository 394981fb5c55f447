package hotline.cli.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A temporary folder that only its owner can access. Closing it deletes the folder and its
 * contents.
 */
public record WorkFolder(Path path) implements Closeable {
  static final String FOLDER_NAME_PREFIX = ".unfinished-";

  /** Matches the name of a work folder, and captures the id of the process that uses it. */
  private static final Pattern FOLDER_NAME_PATTERN =
      Pattern.compile(Pattern.quote(FOLDER_NAME_PREFIX) + "(\\d{1,10})-\\d+");

  static WorkFolder createIn(Path parent) throws IOException {
    String prefix = FOLDER_NAME_PREFIX + ProcessHandle.current().pid() + "-";
    return new WorkFolder(Files.createTempDirectory(parent, prefix));
  }

  /** Deletes the work folders in {@code parent} whose processes were killed. */
  static void deleteAbandoned(Path parent) throws IOException {
    for (Path each : Backup.listSorted(parent)) {
      Matcher name = FOLDER_NAME_PATTERN.matcher(String.valueOf(each.getFileName()));
      if (name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
        deleteRecursively(each);
      }
    }
  }

  /** Returns a folder and everything below it, parents first. Symbolic links are not followed. */
  static List<Path> listRecursively(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.sorted().toList();
    }
  }

  public static void deleteRecursively(Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      for (Path each : listRecursively(folder).reversed()) {
        Files.delete(each);
      }
    }
  }

  /** Forces the contents of a file, or the entries of a folder, to disk. */
  static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public void close() throws IOException {
    deleteRecursively(path);
  }
}
