package hotline.node.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The format number of a data folder, which keeps a release from running on data that a later
 * release has migrated. A release that changes what is stored, in a way that the previous release
 * would misread or leave stale, increases {@link #CURRENT}. Each store migrates its own data when
 * it is opened, so only a process that has called {@link #upgrade} may open one.
 *
 * <p>The number rises only when a node opens the folder. Commands such as {@code backup} and {@code
 * restore} copy it unchanged, so the previous release can restore any backup that was made before
 * the new node first started.
 */
public final class DataFormat {
  /** The file in the data folder that holds the number. */
  public static final String FILE_NAME = "format";

  /** The format that this release writes. */
  public static final int CURRENT = 3;

  /**
   * The empty file that stops the releases that do not read the number. Before they open any stored
   * data, they parse every {@code .party} file in this folder, and refuse to start if one is
   * invalid. Their error quotes this name, which therefore has to explain the refusal.
   */
  public static final String GUARD_FILE =
      "parties/do-not-delete.this-folder-needs-hotline-0.11.0-or-later.party";

  /** The format of a folder without a number, as releases up to 0.10.0 wrote it. */
  private static final int UNNUMBERED = 1;

  private static final int FILE_BYTES_MAX = 16;

  private DataFormat() {}

  /**
   * Checks that this release can use a folder, which need not exist. Writes nothing.
   *
   * @throws IOException if the folder has a newer format, or its number is damaged
   */
  public static void requireSupported(Path folder) throws IOException {
    requireSupported(folder, folder);
  }

  /** Works like {@link #requireSupported(Path)} for a folder that was unpacked from a file. */
  public static void requireSupported(Path folder, Path source) throws IOException {
    int format = read(folder);
    if (format > CURRENT) {
      throw new IOException(
          ("%s has data format %d, and this release of Hotline reads formats up to %d. Install the"
                  + " newer release again, or restore a backup that was made before the upgrade.")
              .formatted(source, format, CURRENT));
    }
  }

  /**
   * Gives a folder the current format, after which earlier releases refuse it. No other process may
   * be using the folder.
   */
  public static void upgrade(Path folder) throws IOException {
    requireSupported(folder);
    if (!StoredFiles.exists(folder.resolve(GUARD_FILE))) {
      StoredFiles.replace(folder, GUARD_FILE, new byte[0]);
    }
    if (read(folder) < CURRENT) {
      StoredFiles.replace(folder, FILE_NAME, (CURRENT + "\n").getBytes(StandardCharsets.US_ASCII));
    }
  }

  private static int read(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return UNNUMBERED;
    }
    Path file = folder.resolve(FILE_NAME);
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      text = new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.US_ASCII).strip();
    } catch (NoSuchFileException _) {
      return UNNUMBERED;
    }
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw new IOException(
          file + " is damaged. If no newer release of Hotline has run on this folder, delete it.");
    }
    return Integer.parseInt(text);
  }
}
