package hotline.node.watch.proximity;

import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.store.NodeDatabase;
import hotline.safetynet.danger.AreaTitle;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores the categories and flights for which the area proximity warning is switched off. A change
 * is durable when its method returns. This class is thread-safe, and reading never waits for the
 * disk.
 */
public final class ProximityExclusionStore implements Closeable {
  private static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS exclusion (scope TEXT NOT NULL, name TEXT NOT NULL,"
          + " at_us INTEGER NOT NULL, officer TEXT NOT NULL, title TEXT NOT NULL,"
          + " PRIMARY KEY (scope, name)) STRICT";

  /**
   * What an exclusion applies to. The constants' names are stored in the database, so they must not
   * change.
   */
  public enum Scope {
    CATEGORY,
    NOTICE,
    /** The warning before a flight crosses an agreed line. */
    LINE_WARNING,
    /** The item about other aircraft in this party's keep-out. */
    KEEP_OUT_WATCH,
    /** The sound for crossings of a line. Unlike the others, such an entry switches it on. */
    CROSSING_SOUND;

    public boolean isForAirspace() {
      return this == CATEGORY || this == NOTICE;
    }
  }

  /**
   * The category or notice for which the area proximity warning is switched off. A category is
   * identified by its name, and a notice by its ID in hexadecimal.
   */
  public record Subject(Scope scope, String name) {}

  /**
   * A record that an officer has switched off the area proximity warning for a category or a
   * notice.
   *
   * @param title the name of the category or notice as shown on screen. It is stored here so that
   *     the list of alarms need not wait for the private database
   */
  public record Exclusion(Subject subject, Instant since, String officer, String title) {}

  private final NodeDatabase database;
  private volatile Map<Subject, Exclusion> exclusionsBySubject = Map.of();

  private ProximityExclusionStore(NodeDatabase database) {
    this.database = database;
  }

  static ProximityExclusionStore open(Path file, NodeDatabase.Opener opener) throws IOException {
    NodeDatabase database = NodeDatabase.openOrSetAside(file, opener, List.of(CREATE_TABLE_SQL));
    database.mergeRetiredTables(Map.of("boundary_switch", "exclusion"));
    ProximityExclusionStore store = new ProximityExclusionStore(database);
    try {
      Map<Subject, Exclusion> loaded = new HashMap<>();
      database
          .read(
              "SELECT * FROM exclusion",
              row ->
                  new Exclusion(
                      new Subject(Scope.valueOf(row.getString(1)), row.getString(2)),
                      Micros.toInstant(row.getLong(3)),
                      row.getString(4),
                      row.getString(5)))
          .forEach(each -> loaded.put(each.subject(), each));
      store.exclusionsBySubject = Map.copyOf(loaded);
      return store;
    } catch (IOException e) {
      store.close();
      throw e;
    }
  }

  /**
   * Returns whether the area proximity warning is switched off for a notice. The exclusion of a
   * category applies only to this party's notices, because another party could otherwise suppress
   * warnings by its choice of category.
   */
  public boolean isExcluded(Notice notice, boolean isOwnNotice) {
    return isExcluded(notice.entity().hex(), notice.category(), isOwnNotice);
  }

  /** Returns whether the warning for an area of any kind is switched off. */
  public boolean isExcluded(AreaTitle area, boolean isOwn) {
    if (area.line() != null || area.forStrangers()) {
      return contains(
          new Subject(
              area.forStrangers() ? Scope.KEEP_OUT_WATCH : Scope.LINE_WARNING, area.entity()));
    }
    return area.category() != null && isExcluded(area.entity(), area.category(), isOwn);
  }

  private boolean isExcluded(String entity, String category, boolean isOwnNotice) {
    Map<Subject, Exclusion> allExclusions = exclusionsBySubject;
    return allExclusions.containsKey(new Subject(Scope.NOTICE, entity))
        || (isOwnNotice && allExclusions.containsKey(new Subject(Scope.CATEGORY, category)));
  }

  public boolean contains(Subject subject) {
    return exclusionsBySubject.containsKey(subject);
  }

  public Collection<Exclusion> allExclusions() {
    return exclusionsBySubject.values();
  }

  /** Adds an exclusion; an existing one for the same subject is left as it is. */
  public synchronized void add(Exclusion exclusion) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR IGNORE INTO exclusion VALUES (?, ?, ?, ?, ?)",
            exclusion.subject().scope().name(),
            exclusion.subject().name(),
            Micros.fromInstant(exclusion.since()),
            exclusion.officer(),
            exclusion.title());
    Map<Subject, Exclusion> next = new HashMap<>(exclusionsBySubject);
    next.putIfAbsent(exclusion.subject(), exclusion);
    exclusionsBySubject = Map.copyOf(next);
  }

  public synchronized void remove(Collection<Subject> subjects) throws IOException {
    database.inTransaction(() -> {
      for (Subject each : subjects) {
        int _ =
            database.executeUpdate(
                "DELETE FROM exclusion WHERE scope = ? AND name = ?",
                each.scope().name(),
                each.name());
      }
    });
    Map<Subject, Exclusion> next = new HashMap<>(exclusionsBySubject);
    subjects.forEach(next::remove);
    exclusionsBySubject = Map.copyOf(next);
  }

  @Override
  public void close() throws IOException {
    database.close();
  }
}
