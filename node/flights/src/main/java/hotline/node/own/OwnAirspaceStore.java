package hotline.node.own;

import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.BoundedMap;
import hotline.node.details.DeclaredVolumeStore;
import hotline.node.details.VolumeTable;
import hotline.node.store.NodeDatabase;
import hotline.text.BadInput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the airspace of each version of this party's flights, with the request that created it.
 *
 * <p>For a broad flight, {@code own_notice} and {@code own_volume} hold the blocks, and a request
 * that declares the blocks. That request also says that the flight is broad, so the flight stays so
 * even if its route is lost.
 *
 * <p>This class is not thread-safe. The lock of {@link PrivateStore} covers both the database
 * access and the cache, so that a read cannot put stale volumes over a newer write.
 */
final class OwnAirspaceStore {
  static final String CREATE_NOTICE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS own_notice (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " label TEXT, typed TEXT NOT NULL, PRIMARY KEY (entity, version)) STRICT";
  private static final String CREATE_ROUTE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS private_route (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " declared TEXT NOT NULL, typed TEXT NOT NULL, volumes INTEGER NOT NULL,"
          + " PRIMARY KEY (entity, version)) STRICT";
  private static final String CREATE_SHIFT_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS route_shift (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " shift_us INTEGER NOT NULL, PRIMARY KEY (entity, version)) STRICT";
  private static final String ROUTE_TABLE_NAME = "private_volume";
  static final List<String> ROUTE_SCHEMA_SQL =
      Stream.concat(
              Stream.of(
                  CREATE_ROUTE_TABLE_SQL, CREATE_SHIFT_TABLE_SQL, RouteRetention.CREATE_TABLE_SQL),
              VolumeTable.schemaSql(ROUTE_TABLE_NAME).stream())
          .toList();

  /**
   * A subquery that returns the original request of each version. The number of a refused version
   * is used again, and a recovery can take the two tables from different times. A stored route is
   * therefore used only if {@code own_notice} still holds the request for its blocks.
   */
  static final String REQUESTS_SQL =
      "(SELECT n.entity, n.version, coalesce(p.typed, n.typed) AS typed, p.volumes"
          + " FROM own_notice n LEFT JOIN private_route p"
          + " ON p.entity = n.entity AND p.version = n.version AND p.declared = n.typed)";

  private static final String OF_VERSION = " WHERE entity = ? AND version = ?";
  private static final int CACHED_NOTICES_MAX = 10_000;

  private final NodeDatabase database;
  private final SortieStore sorties;
  private final DeclaredVolumeStore declaredVolumes;
  private final VolumeTable routes;
  private final Map<NoticeRef, FlightAirspace> cache =
      BoundedMap.evictingLeastRecentlyUsed(CACHED_NOTICES_MAX);

  OwnAirspaceStore(NodeDatabase database, DeclaredVolumeStore declaredVolumes) {
    this.declaredVolumes = declaredVolumes;
    this.database = database;
    sorties = new SortieStore(database);
    routes = new VolumeTable(database, ROUTE_TABLE_NAME);
  }

  void save(NoticeRef notice, @Nullable String label, String request, FlightAirspace airspace)
      throws IOException {
    FlightAirspace planned = airspace.planned();
    byte[] entity = notice.entity().bytes();
    String declared = airspace.isBroad() ? withoutRoute(request, airspace) : request;
    List<ExactVolume> route = planned.privateRoute().map(FlownRoute::volumes).orElse(List.of());
    declaredVolumes.save(
        notice,
        airspace.declared(),
        () -> {
          int _ =
              database.executeUpdate(
                  "INSERT OR REPLACE INTO own_notice VALUES (?, ?, ?, ?)",
                  entity,
                  notice.version(),
                  label,
                  declared);

          int _ =
              database.executeUpdate(
                  "DELETE FROM private_route" + OF_VERSION, entity, notice.version());
          writeLocalShift(notice, airspace.localShiftUs());
          sorties.save(notice, planned.flown().sortie());
          routes.replace(notice, route);
          if (airspace.isBroad()) {
            int _ =
                database.executeUpdate(
                    "INSERT INTO private_route VALUES (?, ?, ?, ?, ?)",
                    entity,
                    notice.version(),
                    declared,
                    request,
                    route.size());
          }
        });
    cache.put(notice, airspace);
  }

  /**
   * Returns a request with the blocks in place of the route. The request for a move contains no
   * volumes, and is only marked as broad.
   */
  private static String withoutRoute(String request, FlightAirspace airspace) {
    JsonMapper json = JsonMapper.shared();
    var members = (ObjectNode) json.readTree(request);
    members.put("broad", true);
    if (members.has("volumes")) {
      members.remove("privateVolumes");
      members.putNull("route");
      members.set(
          "volumes", json.valueToTree(VolumeRequests.toRequestVolumes(airspace.declared())));
    }
    return json.writeValueAsString(members);
  }

  /** Returns the airspace of a version, given its verified declared volumes. */
  FlightAirspace find(NoticeRef notice, List<ExactVolume> declared) throws IOException {
    FlightAirspace airspace = cache.get(notice);
    if (airspace == null) {
      // A release up to 0.7.0 may have replaced the blocks with exact volumes.
      airspace =
          wasLastDeclaredBroadly(notice) && GridBlocks.areBlocks(declared)
              ? FlightAirspace.ofBlocks(declared, readRoute(notice, declared))
              : FlightAirspace.exact(declared);
      airspace = sorties.find(notice).flatMap(airspace::withLegs).orElse(airspace);
      if (airspace.isBroad()) {
        airspace = airspace.shiftedLocally(localShiftUs(notice));
      }
      cache.put(notice, airspace);
    }
    return airspace;
  }

  private long localShiftUs(NoticeRef notice) throws IOException {
    return database
        .readFirst(
            "SELECT shift_us FROM route_shift" + OF_VERSION,
            row -> row.getLong(1),
            notice.entity().bytes(),
            notice.version())
        .orElse(0L);
  }

  void setLocalShift(NoticeRef notice, long shiftUs) throws IOException {
    writeLocalShift(notice, shiftUs);
    cache.remove(notice);
  }

  private void writeLocalShift(NoticeRef notice, long shiftUs) throws IOException {
    byte[] entity = notice.entity().bytes();
    int _ =
        shiftUs == 0
            ? database.executeUpdate(
                "DELETE FROM route_shift" + OF_VERSION, entity, notice.version())
            : database.executeUpdate(
                "INSERT OR REPLACE INTO route_shift VALUES (?, ?, ?)",
                entity,
                notice.version(),
                shiftUs);
  }

  /**
   * Returns whether the latest request that made a choice was broad. The requests of older releases
   * make none. A stored route also counts, so that a damaged request cannot make a flight exact.
   */
  private boolean wasLastDeclaredBroadly(NoticeRef notice) throws IOException {
    return database
        .readFirst(
            "SELECT version, instr(typed, '\"broad\":true') > 0 AS broad FROM own_notice"
                + " WHERE entity = ?1 AND version <= ?2 AND instr(typed, '\"broad\":') > 0"
                + " UNION ALL SELECT version, 1 FROM private_route"
                + " WHERE entity = ?1 AND version <= ?2 ORDER BY version DESC, broad DESC LIMIT 1",
            row -> row.getBoolean(2),
            notice.entity().bytes(),
            notice.version())
        .orElse(false);
  }

  /**
   * Returns the whole route, or nothing, because a part of it or a damaged one would hide dangers.
   * A route that release 0.8.0 stored has no checksum, and can only be compared with its blocks.
   */
  private List<ExactVolume> readRoute(NoticeRef notice, List<ExactVolume> blocks)
      throws IOException {
    int volumeCount =
        database
            .readFirst(
                "SELECT coalesce(volumes, 0) FROM " + REQUESTS_SQL + OF_VERSION,
                row -> row.getInt(1),
                notice.entity().bytes(),
                notice.version())
            .orElse(0);
    if (volumeCount == 0) {
      return List.of();
    }
    VolumeTable.Stored route = routes.read(notice);
    boolean isSound =
        switch (route.integrity()) {
          case INTACT -> true;
          case UNCHECKED ->
              route.byItem().size() == volumeCount && contain(blocks, route.volumes());
          case DAMAGED -> false;
        };
    if (!isSound) {
      return List.of();
    }
    routes.adopt(notice, route);
    return route.volumes();
  }

  private static boolean contain(List<ExactVolume> blocks, List<ExactVolume> route) {
    try {
      return FlightAirspace.broad(blocks, route).isBroad();
    } catch (BadInput _) {
      return false;
    }
  }

  /** Deletes every copy of the routes of some flights, and keeps their blocks. */
  void deleteRoutes(Set<EntityId> flights) throws IOException {
    // An adopted checksum must not be written after its route has gone.
    routes.writeAdoptedChecksums();
    List<String> tables =
        Arrays.stream(FlightData.values())
            .filter(each -> each.lifetime() instanceof FlightData.Lifetime.AsRoute)
            .flatMap(FlightData::tables)
            .toList();
    database.inTransaction(() -> {
      for (EntityId flight : flights) {
        for (String table : tables) {
          int _ =
              database.executeUpdate(
                  "DELETE FROM " + table + " WHERE entity = ?", (Object) flight.bytes());
        }
      }
    });
    cache.keySet().removeIf(notice -> flights.contains(notice.entity()));
  }

  void writeAdoptedChecksums() throws IOException {
    routes.writeAdoptedChecksums();
  }
}
