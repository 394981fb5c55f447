package hotline.cli.backup;

import hotline.cli.check.PublicCopy;
import hotline.node.store.DamagedDatabaseException;
import hotline.node.store.DatabaseDamage;
import hotline.node.store.DiskReserve;
import hotline.node.store.LastBackup;
import hotline.node.store.NodeDatabase;
import hotline.node.store.StoredFiles;
import hotline.node.succession.CarryOverFolder;
import hotline.node.succession.LineSwitch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Backs up a data folder, even while its node is running. The record's checkpoint is copied first
 * and defines the point in time of the backup. A node writes everything that an entry needs before
 * it records the entry, so the files that are copied later are consistent with that checkpoint.
 *
 * <p>A damaged database does not prevent the backup of the keys and the record. A note takes its
 * place, under the name of a database that has been set aside. A node that is restored from such a
 * backup therefore reports the loss as the original node does.
 */
final class Backup {
  /**
   * Files and folders of which a stale copy would be harmful; see
   * docs/reference/data-folder.md#what-a-backup-contains.
   */
  private static final Set<String> NEVER_RESTORED_NAMES =
      Set.of("witness", "order", "outbox", "urgent", "sessions.json", CarryOverFolder.FOLDER_NAME);

  private static final Set<String> REGENERATED_FILE_NAMES =
      Set.of(
          "cache",
          "lock",
          "api.url",
          "room",
          "sqlite",
          "lost+found",
          DiskReserve.FILE_NAME,
          LastBackup.FILE_NAME);

  /** Matches hidden files, unfinished files and SQLite's auxiliary files. */
  private static final Pattern TEMPORARY_FILE_PATTERN =
      Pattern.compile("(.*/)?\\..*|[^/]*\\.(new|db-wal|db-shm|db-journal)(/.*)?|tls/.*\\.new");

  private static final DateTimeFormatter FILE_NAME_TIME_FORMAT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /**
   * The number of attempts at copying. An attempt can fail because the node removes a partial tile
   * during the copy.
   */
  private static final int COPY_ATTEMPTS_MAX = 3;

  /** The maximum folder depth, which stops the copy in a cycle of symbolic links. */
  private static final int FOLDER_DEPTH_MAX = 16;

  /**
   * Describes a backup file that has been written. It is also the JSON output of the command.
   *
   * @param recipients the fingerprints of the OpenPGP keys to which the file is encrypted
   * @param missing the damaged databases that the backup lacks; empty if it is complete
   */
  record BackupSummary(
      String file,
      String party,
      Instant time,
      long entries,
      long bytes,
      boolean hasRootKey,
      boolean encrypted,
      List<String> recipients,
      List<String> missing) {}

  private Backup() {}

  /** Returns whether backups exclude the file with the given path, relative to the data folder. */
  static boolean isExcluded(String name) {
    String top = name.split("/", 2)[0];
    // A node that displays a former line creates its own regenerated files there.
    String inner = name.replaceFirst("^" + LineSwitch.FORMER_LINES_FOLDER + "/[^/]+/", "");
    return NEVER_RESTORED_NAMES.contains(top)
        || REGENERATED_FILE_NAMES.contains(inner.split("/", 2)[0])
        || TEMPORARY_FILE_PATTERN.matcher(name).matches();
  }

  /** Returns whether a new backup omits a file. Older ones can contain damaged databases. */
  private static boolean isOmitted(Path name) {
    return isExcluded(name.toString()) || DatabaseDamage.isSetAsideFile(name.toString());
  }

  /**
   * Writes a backup to the {@link Destination} that {@code out} specifies.
   *
   * <p>An encrypted backup is assembled inside the data folder, so that no plaintext ever reaches
   * the destination.
   */
  static BackupSummary create(Path data, String out, @Nullable OpenPgpEncryption encryption)
      throws IOException {
    FolderContents contents = FolderContents.read(data);
    String party = contents.config().party();
    Instant time = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    String stamp = FILE_NAME_TIME_FORMAT.format(time);
    Destination target = Destination.of(out, data, party, encryption == null ? ".zip" : ".zip.gpg");
    Path parent = target.folder().toRealPath();
    WorkFolder.deleteAbandoned(data);
    if (encryption != null) {
      requireSpaceForTwoCopies(data);
    }
    try (WorkFolder destination = WorkFolder.createIn(parent);
        WorkFolder work = WorkFolder.createIn(encryption == null ? destination.path() : data)) {
      Path copy = work.path().resolve("copy");
      long entries = copyAndVerify(contents, copy);
      List<String> missing =
          DatabaseDamage.listIn(copy).stream().map(DatabaseDamage::database).toList();
      // A temporary file is readable only by its owner.
      Path draft = Files.createTempFile(work.path(), "backup", null);
      BackupFile.write(copy, draft);
      if (encryption != null) {
        Path archive = draft;
        draft = Files.createTempFile(destination.path(), "backup", null);
        encryption.encrypt(archive, party + "-" + stamp + ".zip", draft);
      }
      Path file = target.chooseFile(stamp, missing.isEmpty());
      Files.move(draft, file);
      WorkFolder.sync(parent);
      return new BackupSummary(
          file.toString(),
          party,
          time,
          entries,
          Files.size(file),
          StoredFiles.exists(copy.resolve("keys/root.key")),
          encryption != null,
          encryption == null ? List.of() : encryption.fingerprints(),
          missing);
    }
  }

  /** Ensures that the plaintext copy and its archive do not fill the disk of the running node. */
  private static void requireSpaceForTwoCopies(Path data) throws IOException {
    long neededBytes = 2 * sizeOf(data, Path.of("")) + DiskReserve.LOW_SPACE_THRESHOLD_BYTES;
    if (Files.getFileStore(data).getUsableSpace() < neededBytes) {
      throw new IOException(
          "An encrypted backup needs %d MiB of free space on the disk of %s. Free some space."
              .formatted(neededBytes >> 20, data));
    }
  }

  /** Returns the number of bytes that a backup copies from a file or folder in the data folder. */
  private static long sizeOf(Path data, Path name) throws IOException {
    Path path = data.resolve(name);
    if (isOmitted(name) || name.getNameCount() > FOLDER_DEPTH_MAX) {
      return 0;
    }
    try {
      if (!Files.isDirectory(path)) {
        return Files.size(path);
      }
      long bytes = 0;
      for (Path each : listSorted(path)) {
        bytes += sizeOf(data, data.relativize(each));
      }
      return bytes;
    } catch (NoSuchFileException _) {
      return 0;
    }
  }

  /** Copies the data folder, verifies the copied record and returns its number of entries. */
  private static long copyAndVerify(FolderContents contents, Path copy) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        copyDataFolder(contents.config().data(), copy);
        return contents.verifyRecord(copy);
      } catch (IOException e) {
        if (attempt == COPY_ATTEMPTS_MAX) {
          throw e;
        }
        WorkFolder.deleteRecursively(copy);
      }
    }
  }

  private static void copyDataFolder(Path data, Path target) throws IOException {
    Files.createDirectory(target);
    if (FolderContents.hasRecord(data)) {
      PublicCopy.copyPublicFiles(data, target);
    }
    for (Path each : listSorted(data)) {
      if (!each.endsWith("record") && !each.endsWith("outcomes")) {
        copy(data, data.relativize(each), target);
      }
    }
    for (DatabaseDamage each : DatabaseDamage.listIn(data)) {
      if (each.isSetAside() || !StoredFiles.exists(target.resolve(each.database()))) {
        noteMissing(target.resolve(each.database()));
      }
    }
  }

  private static void noteMissing(Path database) throws IOException {
    Files.writeString(
        database.resolveSibling(database.getFileName() + DatabaseDamage.SUFFIX),
        "This database was damaged, so the backup does not contain it.\n");
  }

  private static void copyDatabase(Path from, Path to) throws IOException {
    try {
      NodeDatabase.copy(from, to);
    } catch (DamagedDatabaseException _) {
      Files.deleteIfExists(to);
      noteMissing(to);
    }
  }

  private static void copy(Path data, Path name, Path copy) throws IOException {
    Path from = data.resolve(name);
    Path to = copy.resolve(name);
    if (isOmitted(name) || Files.exists(to)) {
      return;
    }
    if (name.getNameCount() > FOLDER_DEPTH_MAX) {
      throw new IOException(from + " is nested too deeply. Move it out of the data folder.");
    }
    try {
      if (Files.isDirectory(from)) {
        Files.createDirectory(to);
        for (Path each : listSorted(from)) {
          copy(data, data.relativize(each), copy);
        }
      } else if (name.getNameCount() == 1 && name.toString().endsWith(".db")) {
        copyDatabase(from, to);
      } else if (Files.isRegularFile(from)) {
        Files.copy(from, to);
      }
    } catch (NoSuchFileException _) {
      // The node removed the file after it was listed.
    }
  }

  static List<Path> listSorted(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    }
  }
}
