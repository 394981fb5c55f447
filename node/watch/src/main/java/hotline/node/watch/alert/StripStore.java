package hotline.node.watch.alert;

import hotline.node.store.NodeDatabase;
import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.StripBoard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the strips and the log of releases. One thread writes, and any thread may read the log.
 */
final class StripStore {
  static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE IF NOT EXISTS strip (number INTEGER PRIMARY KEY, json TEXT) STRICT",
          "CREATE TABLE IF NOT EXISTS strip_board (id INTEGER PRIMARY KEY, last_number INTEGER,"
              + " spent_numbers TEXT) STRICT",
          "CREATE TABLE IF NOT EXISTS strip_release (id INTEGER PRIMARY KEY, at_us INTEGER,"
              + " json TEXT) STRICT");

  /** How often a strip is stored whose aircraft has only moved. */
  private static final long POSITION_INTERVAL_US = 10_000_000;

  private static final int RELEASES_MAX = 100_000;
  static final int RELEASES_LISTED_MAX = 200;

  private final NodeDatabase database;
  private Map<Long, Strip> saved = Map.of();
  private List<?> savedBoard = List.of(0L, Set.of());

  /** Uses a database that has the {@link #SCHEMA}, and that the caller closes. */
  StripStore(NodeDatabase database) {
    this.database = database;
  }

  void restore(StripBoard board, long nowUs) throws IOException {
    List<Strip> strips =
        database.read(
            "SELECT json FROM strip",
            row -> JsonMapper.shared().readValue(row.getString(1), Strip.class));
    saved = strips.stream().collect(Collectors.toMap(Strip::number, each -> each));
    // No track number contains a space.
    database
        .readFirst(
            "SELECT last_number, spent_numbers FROM strip_board",
            row ->
                new StripBoard.Stored(
                    strips, row.getLong(1), Set.of(row.getString(2).split(" ", -1))))
        .ifPresent(each -> board.restore(each, nowUs));
  }

  /** Stores what has changed in one transaction, so that no release is stored without its entry. */
  void save(StripBoard board) throws IOException {
    StripBoard.Stored stored = board.stored();
    List<StripBoard.Release> releases = board.unsavedReleases();
    Map<Long, Strip> next = new HashMap<>();
    List<Strip> changed = new ArrayList<>();
    for (Strip each : stored.strips()) {
      Strip before = saved.get(each.number());
      if (before == null || isWorthStoring(each, before)) {
        changed.add(each);
        before = each;
      }
      next.put(each.number(), before);
    }
    List<Long> closed = saved.keySet().stream().filter(each -> !next.containsKey(each)).toList();
    List<?> ofBoard = List.of(stored.lastNumber(), stored.spentNumbers());
    if (changed.isEmpty() && closed.isEmpty() && releases.isEmpty() && ofBoard.equals(savedBoard)) {
      return;
    }
    database.inTransaction(() -> {
      for (Strip each : changed) {
        database.executeUpdate(
            "REPLACE INTO strip VALUES (?, ?)",
            each.number(),
            JsonMapper.shared().writeValueAsString(each));
      }
      for (long each : closed) {
        database.executeUpdate("DELETE FROM strip WHERE number = ?", each);
      }
      for (StripBoard.Release each : releases) {
        database.executeUpdate(
            "INSERT INTO strip_release (at_us, json) VALUES (?, ?)",
            each.atUs(),
            JsonMapper.shared().writeValueAsString(each));
      }
      database.executeUpdate(
          "REPLACE INTO strip_board VALUES (1, ?, ?)",
          stored.lastNumber(),
          String.join(" ", stored.spentNumbers()));
    });
    saved = next;
    savedBoard = ofBoard;
    board.onSaved(releases);
  }

  /** Makes the next {@link #save} store everything, because the database has been replaced. */
  void forgetSaved() {
    saved = Map.of();
    savedBoard = List.of();
  }

  private static boolean isWorthStoring(Strip strip, Strip before) {
    LastSeen seen = strip.seen();
    LastSeen earlier = before.seen();
    return (seen == null || earlier == null)
        ? !strip.equals(before)
        : Math.abs(seen.heardUs() - earlier.heardUs()) >= POSITION_INTERVAL_US
            || !summaryOf(strip, seen).equals(summaryOf(before, earlier));
  }

  private static List<?> summaryOf(Strip strip, LastSeen seen) {
    return Arrays.asList(
        strip.state(),
        strip.roles(),
        strip.flown(),
        strip.flight(),
        strip.isReleased(),
        strip.isUnconfirmed(),
        seen.track(),
        seen.squawk(),
        seen.isTrusted());
  }

  /** Returns the latest releases, the newest first. */
  List<StripBoard.Release> releases() throws IOException {
    return database.read(
        "SELECT json FROM strip_release ORDER BY id DESC LIMIT " + RELEASES_LISTED_MAX,
        row -> JsonMapper.shared().readValue(row.getString(1), StripBoard.Release.class));
  }

  /** Deletes the strips of landed aircraft. Any other strip remains until it is released. */
  void deleteLanded() throws IOException {
    database.executeUpdate(
        "DELETE FROM strip WHERE json ->> 'state' = ?", Strip.State.LANDED.name());
  }

  void deleteBefore(long expiryUs) throws IOException {
    database.executeUpdate(
        "DELETE FROM strip_release WHERE at_us < ? OR id <= (SELECT MAX(id) FROM strip_release) - ?",
        expiryUs,
        RELEASES_MAX);
  }
}
