package hotline.node.own;

import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.BoundedMap;
import hotline.node.details.DeclaredVolumeStore;
import hotline.node.details.VolumeTable;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the airspace of each version of this party's flights, with the request that created it.
 *
 * <p>Releases up to 0.7.0 know only {@code own_notice} and {@code own_volume}, and would declare
 * whatever they find there. For a broad flight, those tables therefore hold the blocks, and a
 * request that declares the blocks. That request also says that the flight is broad, so the flight
 * stays so even if its route is lost.
 *
 * <p>This class is not thread-safe. The lock of {@link PrivateStore} covers both the database
 * access and the cache, so that a read cannot put stale volumes over a newer write.
 */
final class OwnAirspaceStore {
  static final String CREATE_NOTICE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS own_notice (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " label TEXT, typed TEXT NOT NULL, PRIMARY KEY (entity, version)) STRICT";
  static final String CREATE_ROUTE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS private_route (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " declared TEXT NOT NULL, typed TEXT NOT NULL, volumes INTEGER NOT NULL,"
          + " PRIMARY KEY (entity, version)) STRICT";
  private static final VolumeTable ROUTES = new VolumeTable("private_volume");
  static final String CREATE_PRIVATE_VOLUME_TABLE_SQL = ROUTES.createSql();

  /**
   * A subquery that returns the original request of each version. The number of a refused version
   * is used again, perhaps by an older release. A stored route is therefore used only if {@code
   * own_notice} still holds the request for its blocks.
   */
  static final String REQUESTS_SQL =
      "(SELECT n.entity, n.version, coalesce(s.typed, p.typed, n.typed) AS typed, p.volumes"
          + " FROM own_notice n LEFT JOIN private_route p"
          + " ON p.entity = n.entity AND p.version = n.version AND p.declared = n.typed"
          + " LEFT JOIN sortie s ON s.entity = n.entity AND s.version = n.version"
          + " AND instr(coalesce(p.typed, n.typed), s.digest) > 0)";

  private static final String OF_VERSION = " WHERE entity = ? AND version = ?";
  private static final int CACHED_NOTICES_MAX = 10_000;

  private final NodeDatabase database;
  private final SortieStore sorties;
  private final DeclaredVolumeStore declaredVolumes;
  private final Map<NoticeRef, FlightAirspace> cache =
      BoundedMap.evictingLeastRecentlyUsed(CACHED_NOTICES_MAX);

  OwnAirspaceStore(NodeDatabase database, DeclaredVolumeStore declaredVolumes) {
    this.declaredVolumes = declaredVolumes;
    this.database = database;
    sorties = new SortieStore(database);
  }

  void save(NoticeRef notice, @Nullable String label, String entered, FlightAirspace airspace)
      throws IOException {
    SortieStore.Prepared legs = SortieStore.prepare(entered, airspace.flown());
    String request = legs.request();
    byte[] entity = notice.entity().bytes();
    String declared = airspace.isBroad() ? withoutRoute(request, airspace) : request;
    List<ExactVolume> route = airspace.privateRoute().map(FlownRoute::volumes).orElse(List.of());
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
          ROUTES.replace(database, notice, route);
          sorties.save(notice, legs);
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
    members.remove("legs");
    if (members.has("volumes")) {
      members.remove("privateVolumes");
      members.putNull("route");
      members.set(
          "volumes", json.valueToTree(VolumeRequests.toRequestVolumes(airspace.declared())));
    }
    return json.writeValueAsString(members);
  }

  Optional<FlightAirspace> find(NoticeRef notice) throws IOException {
    FlightAirspace airspace = cache.get(notice);
    if (airspace == null) {
      List<ExactVolume> declared = declaredVolumes.find(notice).orElse(List.of());
      if (declared.isEmpty()) {
        return Optional.empty();
      }
      // An older release may have replaced the blocks with exact volumes.
      airspace =
          wasLastDeclaredBroadly(notice) && GridBlocks.areBlocks(declared)
              ? FlightAirspace.ofBlocks(declared, readRoute(notice))
              : FlightAirspace.exact(declared);
      airspace = sorties.withLegs(notice, airspace);
      cache.put(notice, airspace);
    }
    return Optional.of(airspace);
  }

  /**
   * Returns whether the latest request that made a choice was broad. The requests of older releases
   * make none.
   */
  private boolean wasLastDeclaredBroadly(NoticeRef notice) throws IOException {
    return database
        .readFirst(
            "SELECT instr(typed, '\"broad\":true') > 0 FROM own_notice WHERE entity = ?"
                + " AND version <= ? AND instr(typed, '\"broad\":') > 0"
                + " ORDER BY version DESC LIMIT 1",
            row -> row.getBoolean(1),
            notice.entity().bytes(),
            notice.version())
        .orElse(false);
  }

  /** Returns the whole route, or nothing, because a part of it would hide dangers. */
  private List<ExactVolume> readRoute(NoticeRef notice) throws IOException {
    List<ExactVolume> route = ROUTES.read(database, notice);
    return database
        .readFirst(
            "SELECT volumes FROM " + REQUESTS_SQL + OF_VERSION,
            row -> row.getInt(1),
            notice.entity().bytes(),
            notice.version())
        .filter(count -> count == route.size())
        .map(_ -> route)
        .orElse(List.of());
  }
}
