package hotline.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Locates the project's source tree, for tests that read files outside their own module. */
public final class ProjectRoot {
  private static final String ROOT_MARKER_FILE = "ARCHITECTURE.md";

  private ProjectRoot() {}

  /** Returns the absolute path of the project's root, searching up from the working directory. */
  public static Path path() {
    Path start = Path.of("").toAbsolutePath();
    for (Path folder = start; folder != null; folder = folder.getParent()) {
      if (Files.exists(folder.resolve(ROOT_MARKER_FILE))) {
        return folder;
      }
    }
    throw new IllegalStateException(
        "neither "
            + start
            + " nor a parent contains "
            + ROOT_MARKER_FILE
            + "; run tests inside the project");
  }

  /** Returns the folders of the modules that a root's {@code pom.xml} lists, in that order. */
  public static List<Path> modulesOf(Path root) throws IOException {
    return Pattern.compile("<module>(.*?)</module>")
        .matcher(Files.readString(root.resolve("pom.xml")))
        .results()
        .map(module -> root.resolve(module.group(1)))
        .toList();
  }

  /** Resolves a path that is relative to the project's root, such as {@code spec/vectors}. */
  public static Path resolve(String relative) {
    return path().resolve(relative);
  }
}
