package hotline.testkit;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the folder of a running node. Such a node renames and deletes files at any moment, which
 * makes {@link Files#walk} fail, so these methods omit a file that has disappeared.
 */
public final class LiveFolder {
  private LiveFolder() {}

  /** Returns the regular files below a folder. */
  public static List<Path> files(Path folder) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile()) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (file.equals(folder) || !(e instanceof NoSuchFileException)) {
              throw e;
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return files;
  }

  /** Returns the content of each regular file below a folder. */
  public static Map<Path, byte[]> contents(Path folder) throws IOException {
    Map<Path, byte[]> contents = new TreeMap<>();
    for (Path file : files(folder)) {
      try {
        contents.put(file, Files.readAllBytes(file));
      } catch (NoSuchFileException _) {
        // The node has removed the file since it was listed.
      }
    }
    return contents;
  }
}
