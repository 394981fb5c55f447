package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.node.store.NodeDatabase;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.flight.MemberNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores the identifiers of this party's aircraft in the private database. This class is
 * thread-safe.
 */
public final class AircraftIdentifierStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS flown_by (entity BLOB NOT NULL PRIMARY KEY, callsign TEXT,"
          + " address TEXT, squawk TEXT, track TEXT) STRICT";

  /** The names of a flight's members are separated by commas, which no name contains. */
  static final String CREATE_MEMBERS_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS flight_members (entity BLOB NOT NULL PRIMARY KEY,"
          + " names TEXT NOT NULL) STRICT";

  private final NodeDatabase database;

  /**
   * The aircraft identifiers of each notice. The fields from here on are guarded by this object's
   * lock.
   */
  private final FlightRowCache<AircraftIdentifiers> identifiersByNotice;

  private final FlightRowCache<List<String>> membersByNotice;
  private long identifierUpdateCount;

  AircraftIdentifierStore(NodeDatabase database) throws IOException {
    this.database = database;
    identifiersByNotice =
        new FlightRowCache<>(
            database,
            "SELECT entity, callsign, address, squawk, track FROM flown_by WHERE TRUE",
            row ->
                new AircraftIdentifiers(
                    row.getString(2), row.getString(3), row.getString(4), row.getString(5)));
    membersByNotice =
        new FlightRowCache<>(
            database,
            "SELECT entity, names FROM flight_members WHERE names != ''",
            row -> List.of(row.getString(2).split(",", -1)));
  }

  /** Replaces the members of a flight with names that {@link MemberNames#parse} has returned. */
  public synchronized void putMembers(EntityId noticeId, List<String> names) throws IOException {
    if (!names.equals(membersOf(noticeId))) {
      int _ =
          database.executeUpdate(
              "INSERT OR REPLACE INTO flight_members VALUES (?, ?)",
              noticeId.bytes(),
              String.join(",", names));
      membersByNotice.put(noticeId, List.copyOf(names));
      identifierUpdateCount++;
    }
  }

  /** Adds a member to a flight, unless it has that member already. */
  public synchronized void addMember(EntityId noticeId, String name) throws IOException {
    List<String> names = new ArrayList<>(membersOf(noticeId));
    names.add(name);
    putMembers(noticeId, MemberNames.parse(names));
  }

  /** Returns the names of a flight's aircraft besides its leader. */
  public synchronized List<String> membersOf(EntityId noticeId) {
    return membersByNotice.find(noticeId).orElse(List.of());
  }

  /** Replaces the aircraft identifiers of one of this party's notices. */
  public synchronized void put(EntityId noticeId, AircraftIdentifiers identifiers)
      throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO flown_by VALUES (?, ?, ?, ?, ?)",
            noticeId.bytes(),
            identifiers.callsign(),
            identifiers.address(),
            identifiers.squawk(),
            identifiers.track());
    identifiersByNotice.put(noticeId, identifiers);
    identifierUpdateCount++;
  }

  /** Returns the aircraft identifiers that an officer entered for a notice, if any. */
  public synchronized Optional<AircraftIdentifiers> findIdentifiers(EntityId noticeId) {
    return identifiersByNotice.find(noticeId);
  }

  /** Returns how many times aircraft identifiers have been stored since the node started. */
  public synchronized long updateCount() {
    return identifierUpdateCount;
  }

  /** The exported form. It omits the numbers of tracks, which are valid only until a restart. */
  private record Exported(
      @Nullable String callsign,
      @Nullable String address,
      @Nullable String squawk,
      List<String> members) {
    Exported {
      members = List.copyOf(members);
    }
  }

  synchronized Optional<String> export(EntityId flight) {
    AircraftIdentifiers leader = findIdentifiers(flight).orElse(AircraftIdentifiers.UNKNOWN);
    List<String> members =
        membersOf(flight).stream().filter(name -> !MemberNames.isTrackNumber(name)).toList();
    return Optional.of(new Exported(leader.callsign(), leader.address(), leader.squawk(), members))
        .filter(each -> !each.equals(new Exported(null, null, null, List.of())))
        .map(ExportedValues::write);
  }

  synchronized void restore(EntityId copy, String value) throws IOException {
    Exported saved = ExportedValues.read(value, Exported.class);
    List<String> members = MemberNames.parse(saved.members());
    put(copy, AircraftIdentifiers.parse(saved.callsign(), saved.address(), saved.squawk(), null));
    putMembers(copy, members);
  }
}
