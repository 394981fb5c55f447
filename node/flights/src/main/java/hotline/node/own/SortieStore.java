package hotline.node.own;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.VolumeCodec;
import hotline.node.store.NodeDatabase;
import hotline.record.merkle.Merkle;
import hotline.text.json.JsonMappers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the legs of each version of a sortie, with the request in which they were entered.
 *
 * <p>Releases up to 0.8.0 ignore this table, and would read a route without its stays. The request
 * that they find therefore has volumes and no route. It also carries the digest of the legs, which
 * ties them to that request, because an older release may use the number of a version again.
 */
final class SortieStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS sortie (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " digest TEXT NOT NULL, typed TEXT NOT NULL, legs TEXT NOT NULL,"
          + " PRIMARY KEY (entity, version)) STRICT";

  private static final JsonMapper JSON =
      JsonMappers.builder()
          .changeDefaultVisibility(
              each -> each.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
          .addModule(
              new SimpleModule()
                  .addSerializer(ExactVolume.class, new VolumeWriter())
                  .addDeserializer(ExactVolume.class, new VolumeReader()))
          .build();

  private static final Pattern NEWER_ITEM = Pattern.compile("(?:\\[|, )(?:descent |fixed[,\\]])");

  private final NodeDatabase database;

  SortieStore(NodeDatabase database) {
    this.database = database;
  }

  /** A route that is ready to be stored, with the request that older releases may read. */
  record Prepared(String original, String request, @Nullable String legs) {}

  static Prepared prepare(String request, FlownRoute route) {
    if (route.sortie() == null) {
      return new Prepared(request, request, null);
    }
    String legs = JSON.writeValueAsString(route.sortie());
    var members = (ObjectNode) JSON.readTree(request);
    members.put("legs", digestOf(legs));
    if (members.has("volumes")) {
      members.putNull("route");
      members.remove("privateVolumes");
      members.set(
          "volumes",
          JsonMappers.shared().valueToTree(VolumeRequests.toRequestVolumes(route.volumes())));
    }
    return new Prepared(request, JSON.writeValueAsString(members), legs);
  }

  /** Replaces the legs of a version, in the caller's transaction. */
  void save(NoticeRef notice, Prepared route) throws IOException {
    byte[] entity = notice.entity().bytes();
    int _ =
        database.executeUpdate(
            "DELETE FROM sortie WHERE entity = ? AND version = ?", entity, notice.version());
    if (route.legs() != null) {
      int _ =
          database.executeUpdate(
              "INSERT INTO sortie VALUES (?, ?, ?, ?, ?)",
              entity,
              notice.version(),
              digestOf(route.legs()),
              route.original(),
              route.legs());
    } else if (find(notice).isPresent() && JSON.readTree(route.request()).has("volumes")) {
      // An empty row says that the officer has replaced the legs, which are therefore not lost.
      int _ =
          database.executeUpdate(
              "INSERT INTO sortie VALUES (?, ?, ?, '', '')",
              entity,
              notice.version(),
              digestOf(""));
    }
  }

  /** The legs of a version as JSON, with the digest that they had when they were stored. */
  record Stored(String digest, String legs) {
    /** Returns the legs, or empty if they are damaged. */
    Optional<Sortie> decode() {
      return digest.equals(digestOf(legs)) ? Optional.of(read(legs)) : Optional.empty();
    }
  }

  /**
   * Returns the latest legs up to a version, unless an officer has since entered the flight without
   * any. They do not fit its volumes if an older release has changed the flight.
   */
  Optional<Stored> find(NoticeRef notice) throws IOException {
    return database
        .readFirst(
            "SELECT digest, legs FROM sortie WHERE entity = ? AND version <= ? ORDER BY version"
                + " DESC LIMIT 1",
            row -> new Stored(row.getString(1), row.getString(2)),
            notice.entity().bytes(),
            notice.version())
        .filter(stored -> !stored.legs().isEmpty());
  }

  private static Sortie read(String legs) {
    var members = (ObjectNode) JSON.readTree(legs);
    // Release 0.9.0 wrote no such member.
    members.putIfAbsent("movedStays", members.arrayNode());
    return JSON.treeToValue(members, Sortie.class);
  }

  /**
   * Returns the digest of some legs. Release 0.9.0 would fail on a text with an item that it does
   * not know, so such legs get another digest, and it takes them as lost.
   */
  private static String digestOf(String legs) {
    boolean isNewer = NEWER_ITEM.matcher(legs).find() && legs.contains("\"rates\":");
    return Merkle.leaf(((isNewer ? "2" : "") + legs).getBytes(StandardCharsets.UTF_8)).hex();
  }

  private static final class VolumeWriter extends ValueSerializer<ExactVolume> {
    @Override
    public void serialize(ExactVolume volume, JsonGenerator out, SerializationContext context) {
      out.writeBinary(VolumeCodec.encode(volume));
    }
  }

  private static final class VolumeReader extends ValueDeserializer<ExactVolume> {
    @Override
    public ExactVolume deserialize(JsonParser in, DeserializationContext context) {
      return VolumeCodec.decode(in.getBinaryValue()).toOptional().orElseThrow();
    }
  }
}
