package hotline.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Identifies the running program. The build writes both values into the resource {@code build.txt}.
 * They are {@code unknown} if the classes were compiled without Maven.
 *
 * @param version the version of the project, such as {@code 0.3.0}
 * @param commit the full hash of the Git commit, followed by {@code -dirty} if the sources had
 *     uncommitted changes
 */
public record BuildInfo(String version, String commit) {
  /** The version and commit of the running program. */
  public static final BuildInfo CURRENT = readFromResource();

  /** Returns whether a text from another program can be displayed as the name of a release. */
  public static boolean isVersion(String text) {
    return text.matches("[0-9A-Za-z.+-]{1,40}");
  }

  private static BuildInfo readFromResource() {
    try (InputStream resource = BuildInfo.class.getResourceAsStream("build.txt")) {
      if (resource == null) {
        return new BuildInfo("unknown", "unknown");
      }
      String[] fields =
          new String(resource.readAllBytes(), StandardCharsets.UTF_8).split("\\s", -1);
      return new BuildInfo(fields[0], fields.length > 1 ? fields[1] : "unknown");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the program's version", e);
    }
  }

  /** Returns the commit with its hash abbreviated to twelve digits, for display. */
  public String shortCommit() {
    return commit.replaceFirst("^([0-9a-f]{12})[0-9a-f]+", "$1");
  }
}
