package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Stores the pairs of this party's flights that are meant to meet, such as a tanker and its
 * receiver. A pair holds for all versions of its flights. This class is thread-safe, and its
 * readers never wait for the disk.
 */
public final class IntendedMeetingStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS intended_meeting (entity BLOB NOT NULL, other BLOB NOT NULL,"
          + " PRIMARY KEY (entity, other)) STRICT, WITHOUT ROWID";

  /** The number of flights that one flight can be meant to meet. */
  public static final int PARTNERS_MAX = 50;

  private final NodeDatabase database;
  private volatile Map<EntityId, Set<EntityId>> partnersByFlight;

  IntendedMeetingStore(NodeDatabase database) throws IOException {
    this.database = database;
    partnersByFlight = read(database);
  }

  private static Map<EntityId, Set<EntityId>> read(NodeDatabase database) throws IOException {
    return database
        .read(
            "SELECT entity, other FROM intended_meeting"
                + " UNION SELECT other, entity FROM intended_meeting",
            row -> Map.entry(new EntityId(row.getBytes(1)), new EntityId(row.getBytes(2))))
        .stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey,
                Collectors.mapping(Map.Entry::getValue, Collectors.toUnmodifiableSet())));
  }

  /** Returns the flights that a flight is meant to meet. */
  public Set<EntityId> partnersOf(EntityId flight) {
    return partnersByFlight.getOrDefault(flight, Set.of());
  }

  /** Returns whether a flight can be meant to meet some others, without exceeding any limit. */
  public boolean canAdd(EntityId flight, Set<EntityId> partners) {
    List<EntityId> added =
        partners.stream().filter(it -> !partnersOf(flight).contains(it)).toList();
    return !added.contains(flight)
        && partnersOf(flight).size() + added.size() <= PARTNERS_MAX
        && added.stream().allMatch(each -> partnersOf(each).size() < PARTNERS_MAX);
  }

  /** Returns a value that changes whenever the pairs do. */
  public Object version() {
    return partnersByFlight;
  }

  /** Marks a meeting as intended, or removes the mark. The change is durable on return. */
  public synchronized void set(EntityId one, EntityId other, boolean isIntended)
      throws IOException {
    int _ =
        database.executeUpdate(
            isIntended
                ? "INSERT OR IGNORE INTO intended_meeting VALUES (?1, ?2)"
                : "DELETE FROM intended_meeting WHERE entity IN (?1, ?2) AND other IN (?1, ?2)",
            one.bytes(),
            other.bytes());
    partnersByFlight = read(database);
  }

  /** Deletes the pairs in which a flight can no longer be flown. */
  void deleteUnless(Predicate<EntityId> isInUse) throws IOException {
    List<EntityId> ended = partnersByFlight.keySet().stream().filter(isInUse.negate()).toList();
    if (!ended.isEmpty()) {
      delete(ended);
    }
  }

  private synchronized void delete(List<EntityId> flights) throws IOException {
    database.inTransaction(() -> {
      for (EntityId each : flights) {
        int _ =
            database.executeUpdate(
                "DELETE FROM intended_meeting WHERE ? IN (entity, other)", (Object) each.bytes());
      }
    });
    partnersByFlight = read(database);
  }

  /** Exports the ids of a flight's partners, separated by spaces. */
  Optional<String> export(EntityId flight) {
    return partnersOf(flight).stream().map(EntityId::hex).sorted().reduce((a, b) -> a + " " + b);
  }

  /**
   * Restores the meetings with those partners that are on this line already. Each of the others
   * restores the meeting when it arrives, because it has exported the same pair.
   */
  void restore(EntityId copy, String value, CopiedFlightStore copies) throws IOException {
    for (String former : value.split(" ", PARTNERS_MAX)) {
      EntityId partner =
          copies.findSuccessor(new EntityId(HexFormat.of().parseHex(former))).orElse(copy);
      if (!partner.equals(copy)) {
        set(copy, partner, true);
      }
    }
  }
}
