package hotline.atlas;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the data files that are shipped in this package. */
final class AtlasFiles {
  private AtlasFiles() {}

  static byte[] read(String name) {
    try (InputStream in = AtlasFiles.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new FileNotFoundException(name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The file " + name + " is missing from the program, or damaged. Install Hotline again.",
          e);
    }
  }
}
