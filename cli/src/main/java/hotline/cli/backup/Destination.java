package hotline.cli.backup;

import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a backup is written, as {@code --out} specifies it.
 *
 * @param stem the beginning of the name, if the name must be generated
 * @param extension the end of such a name
 * @param file the name that the user has chosen, or an empty string
 */
record Destination(Path folder, String stem, String extension, String file) {
  private static final Pattern EXTENSION_PATTERN = Pattern.compile("(.*?)((?:\\.zip)?(?:\\.gpg)?)");

  /**
   * Interprets {@code --out}, and creates its folder if it ends with a slash.
   *
   * <p>A name without an extension can also be meant as a folder that is missing. It has to become
   * a file, so later backups are written beside that file, or a schedule would fail ever after.
   *
   * @param extension the extension of a generated name
   */
  static Destination of(String out, Path data, String party, String extension) throws IOException {
    Path path = Path.of(out);
    requireOutside(data, path);
    if (out.endsWith("/") && !StoredFiles.exists(path)) {
      Files.createDirectories(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    if (Files.isDirectory(path)) {
      return new Destination(path, party, extension, "");
    }
    String name = String.valueOf(path.getFileName());
    Path folder = path.resolveSibling("");
    if (!StoredFiles.exists(path)) {
      Matcher parts = EXTENSION_PATTERN.matcher(name);
      return parts.matches() && !parts.group(2).isEmpty()
          ? new Destination(folder, parts.group(1), parts.group(2), name)
          : new Destination(folder, name, extension, name);
    }
    if (name.contains(".")) {
      throw new FileAlreadyExistsException(path.toString());
    }
    return new Destination(folder, name + "-" + party, extension, "");
  }

  private static void requireOutside(Path data, Path path) throws IOException {
    Path existing = path.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.resolveSibling("");
    }
    if (existing.toRealPath().startsWith(data.toRealPath())) {
      throw new IOException(
          path + " is inside the data folder. Choose another location with --out.");
    }
  }

  /** Returns the file to create. An incomplete backup never gets the name that was chosen. */
  Path chooseFile(String time, boolean isComplete) throws IOException {
    if (isComplete && !file.isEmpty()) {
      return folder.resolve(file);
    }
    String ending = (isComplete ? "" : "-incomplete") + extension;
    Path chosen = folder.resolve(stem + "-" + time + ending);
    for (int number = 2; StoredFiles.exists(chosen); number++) {
      chosen = folder.resolve(stem + "-" + time + "-" + number + ending);
    }
    return chosen;
  }
}
