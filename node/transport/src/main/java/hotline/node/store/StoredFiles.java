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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Utilities for checking and replacing files, and for describing file errors to users. */
public final class StoredFiles {
  /** The name of the file in the data folder that holds the node's settings. */
  public static final String SETTINGS_FILE_NAME = "hotline.toml";

  private StoredFiles() {}

  /**
   * Returns whether a file or folder exists.
   *
   * @throws IOException if that cannot be determined, for example without permission. {@link
   *     Files#exists} returns false in that case, which would make an unreadable file look missing.
   */
  public static boolean exists(Path path) throws IOException {
    try {
      var _ = Files.readAttributes(path, BasicFileAttributes.class);
      return true;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /**
   * Returns a message that describes a file error and its remedy. The exception's own message is
   * often only the file name.
   */
  public static String describeFileError(IOException failure) {
    if (!(failure instanceof FileSystemException fileError)) {
      return String.valueOf(failure.getMessage());
    }
    String user = System.getProperty("user.name");
    return switch (fileError) {
      case AccessDeniedException _ ->
          fileError.getFile()
              + " may not be read or written by "
              + user
              + ". Run this as its owner, or give "
              + user
              + " access to it.";
      case NoSuchFileException _ -> "There is no " + fileError.getFile() + ".";
      case FileAlreadyExistsException _ -> fileError.getFile() + " already exists.";
      default -> ioErrorMessage(fileError.getFile(), fileError.getReason());
    };
  }

  /**
   * Describes an error in an operation on {@code file}, naming the file even if the exception does
   * not.
   */
  public static String describeFileError(Path file, IOException failure) {
    return failure instanceof FileSystemException
        ? describeFileError(failure)
        : ioErrorMessage(file.toString(), failure.getMessage());
  }

  private static String ioErrorMessage(String file, @Nullable String reason) {
    return file + " cannot be read or written: " + reason + ".";
  }

  /** Replaces a file atomically and durably. */
  public static void replace(Path folder, String name, byte[] bytes) throws IOException {
    AtomicFiles files = new AtomicFiles(FileDisk.create(folder));
    files.clean();
    files.replace(name, bytes);
  }

  /**
   * Returns a value that differs whenever the file has been created, changed, replaced or deleted.
   * It consists of the file's modification time, size and identity.
   */
  static Object readChangeStamp(Path file) throws IOException {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return List.of(
          attributes.lastModifiedTime(), attributes.size(), String.valueOf(attributes.fileKey()));
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }
}
