package hotline.node.store;

import hotline.api.alarm.WarningKind;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The damage of one database. It is recorded in the names of files, so that the node, a backup and
 * {@code hotline check} all know what any of them has found, even after a restart.
 *
 * <ul>
 *   <li>The empty file {@code .NAME.db.damaged} marks a damaged database that is still in place.
 *   <li>{@code NAME.db.damaged} is a database that has been set aside. Later ones get a number. The
 *       node never overwrites or deletes such a file, because its rows may be recoverable. If the
 *       database was missing, the file is only a note.
 * </ul>
 *
 * @param database the name of the database's file, such as {@code tracks.db}
 * @param isSetAside whether the node continues without the damaged file
 */
public record DatabaseDamage(String database, boolean isSetAside) {
  /** What the name of a database gets when it is set aside. */
  public static final String SUFFIX = ".damaged";

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseDamage.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final int SET_ASIDE_MAX = 100;

  private static final Pattern SET_ASIDE_PATTERN =
      Pattern.compile("([^./][^/]*\\.db)\\.damaged(?:-\\d+)?(-wal|-shm)?");

  private static final Pattern COPY_PATTERN =
      Pattern.compile("\\.(.+\\.db)" + Pattern.quote(RecoveryCopy.SUFFIX));

  /** Returns the known damage in a data folder, sorted by the name of the database. */
  public static List<DatabaseDamage> listIn(Path data) throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      return files.sorted().flatMap(each -> shownBy(each).stream()).distinct().toList();
    }
  }

  private static Optional<DatabaseDamage> shownBy(Path file) {
    String name = String.valueOf(file.getFileName());
    Matcher aside = SET_ASIDE_PATTERN.matcher(name);
    if (aside.matches() && aside.group(2) == null) {
      return Optional.of(new DatabaseDamage(aside.group(1), true));
    }
    Matcher copy = COPY_PATTERN.matcher(name);
    if (copy.matches() && RecoveryCopy.isMissing(file.resolveSibling(copy.group(1)))) {
      return Optional.of(new DatabaseDamage(copy.group(1), false));
    }
    return name.endsWith(".db") && isMarked(file)
        ? Optional.of(new DatabaseDamage(name, false))
        : Optional.empty();
  }

  /** Returns whether a file belongs to a database that has been set aside. */
  public static boolean isSetAsideFile(String name) {
    return SET_ASIDE_PATTERN.matcher(name).matches();
  }

  /** Starts a loop that shows a warning for as long as a data folder has any damage. */
  public static Loop watch(Path data, Warnings warnings, Threads threads) {
    Loop loop =
        threads.newLoop(
            "databases",
            () -> {
              try {
                List<Sentence> all = listIn(data).stream().map(DatabaseDamage::describe).toList();
                warnings.set(
                    WarningKind.DATABASE_DAMAGED,
                    !all.isEmpty(),
                    Sentence.join(" ", all).followedBy(Sentence.of("database.advice")));
              } catch (IOException e) {
                // No warning is needed here, because the node's writes report a failing disk.
                LOG.atDebug().setCause(e).log("cannot list the data folder");
              }
              return POLL_INTERVAL;
            });
    loop.start();
    return loop;
  }

  /** Returns what has happened to the database, and which data that concerns. */
  public Sentence describe() {
    if (isSetAside && database.equals("private.db")) {
      return Sentence.of("database.recovered", database);
    }
    return (isSetAside
            ? Sentence.of("database.set-aside", database)
            : Sentence.of("database.damaged", database))
        .followedBy(describeContents());
  }

  /** Returns which data the database holds. */
  public Sentence describeContents() {
    return switch (database) {
      case "alerts.db" -> Sentence.of("database.alerts");
      case "messages.db" -> Sentence.of("database.messages");
      case "positions.db" -> Sentence.of("database.positions");
      case "private.db" -> Sentence.of("database.private");
      case "proximity.db" -> Sentence.of("database.proximity");
      case "tracks.db" -> Sentence.of("database.tracks");
      default -> Sentence.EMPTY;
    };
  }

  private static Path markerOf(Path database) {
    return database.resolveSibling("." + database.getFileName() + SUFFIX);
  }

  /** Returns whether a database that is still in place has been found damaged. */
  public static boolean isMarked(Path database) {
    return Files.exists(markerOf(database));
  }

  /** Marks a database as damaged. A failure is only logged, so that it does not hide the damage. */
  static void mark(Path database) {
    try {
      if (!isMarked(database)) {
        Path marker = Files.createFile(markerOf(database));
        if (Files.exists(database)) {
          Files.setOwner(marker, Files.getOwner(database));
        }
      }
    } catch (IOException e) {
      LOG.atWarn().log("{} cannot be marked as damaged: {}", database, e.getMessage());
    }
  }

  static void unmark(Path database) throws IOException {
    Files.deleteIfExists(markerOf(database));
  }

  /** Renames a closed database, together with its write-ahead log. */
  static void setAside(Path database) throws IOException {
    for (int number = 1; number <= SET_ASIDE_MAX; number++) {
      String name = database.getFileName() + SUFFIX + (number == 1 ? "" : "-" + number);
      if (!StoredFiles.exists(database.resolveSibling(name))
          && !StoredFiles.exists(database.resolveSibling(name + "-wal"))) {
        Files.deleteIfExists(database.resolveSibling(database.getFileName() + "-shm"));
        if (RecoveryCopy.isMissing(database)) {
          Files.writeString(database.resolveSibling(name), "This database was missing.\n");
        }
        for (String suffix : List.of("-wal", "")) {
          Path part = database.resolveSibling(database.getFileName() + suffix);
          if (StoredFiles.exists(part)) {
            Files.move(part, database.resolveSibling(name + suffix));
          }
        }
        unmark(database);
        LOG.error("{} was damaged; it is now {}, and a new one is used", database, name);
        return;
      }
    }
    throw new DamagedDatabaseException(database, null);
  }
}
