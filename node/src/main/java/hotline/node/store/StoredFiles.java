package hotline.node.store;

import hotline.record.disk.AtomicFiles;
import hotline.record.disk.FileDisk;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/** Whether a file is there, and why it cannot be used. */
public final class StoredFiles {
  private StoredFiles() {}

  /**
   * Whether there is such a file or folder.
   *
   * @throws IOException if this user may not know; {@link Files#exists} says no then, and an
   *     unreadable file would be made anew or asked back from a backup
   */
  public static boolean exists(Path path) throws IOException {
    try {
      var _ = Files.readAttributes(path, BasicFileAttributes.class);
      return true;
    } catch (NoSuchFileException missing) {
      return false;
    }
  }

  /** The cause and the remedy; Java's own message is often only the file name. */
  public static String sentence(IOException failed) {
    if (!(failed instanceof FileSystemException on)) {
      return String.valueOf(failed.getMessage());
    }
    String user = System.getProperty("user.name");
    return switch (on) {
      case AccessDeniedException _ ->
          on.getFile()
              + " may not be read or written by "
              + user
              + ". Run this as its owner, or give "
              + user
              + " the right to it.";
      case NoSuchFileException _ -> "There is no " + on.getFile() + ".";
      case FileAlreadyExistsException _ -> on.getFile() + " is there already.";
      default -> unusable(on.getFile(), on.getReason());
    };
  }

  /** The same for an operation on {@code file}, which not every failure names. */
  public static String sentence(Path file, IOException failed) {
    return failed instanceof FileSystemException
        ? sentence(failed)
        : unusable(file.toString(), failed.getMessage());
  }

  private static String unusable(String file, @Nullable String reason) {
    return file + " cannot be read or written: " + reason + ".";
  }

  /** Writes a file whole or not at all; on disk when this returns. */
  public static void replace(Path folder, String name, byte[] bytes) throws IOException {
    AtomicFiles files = new AtomicFiles(FileDisk.create(folder));
    files.clean();
    files.replace(name, bytes);
  }
}
