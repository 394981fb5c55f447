package hotline.testkit;

import java.nio.file.Files;
import java.nio.file.Path;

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

  /** Resolves a path that is relative to the project's root, such as {@code spec/vectors}. */
  public static Path resolve(String relative) {
    return path().resolve(relative);
  }
}
