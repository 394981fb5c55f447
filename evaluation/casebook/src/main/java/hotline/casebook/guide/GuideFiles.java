package hotline.casebook.guide;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Reads the static files of the guide page from the class path. */
final class GuideFiles {
  static final String SCRIPT_MEDIA_TYPE = "text/javascript; charset=utf-8";

  private GuideFiles() {}

  /** Returns a resource, whose name is relative to this package unless it begins with a slash. */
  static byte[] read(String name) {
    try (InputStream in =
        Objects.requireNonNull(GuideFiles.class.getResourceAsStream(name), name)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
