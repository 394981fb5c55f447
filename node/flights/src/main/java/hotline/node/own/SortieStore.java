package hotline.node.own;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.VolumeCodec;
import hotline.node.store.NodeDatabase;
import hotline.record.merkle.Merkle;
import hotline.text.json.JsonMappers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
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
 * Stores the legs of each version of a sortie, as JSON. SQLite does not notice a wrong bit in a
 * value, so each row has the digest of its legs.
 */
final class SortieStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS sortie_legs (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " digest TEXT NOT NULL, legs TEXT NOT NULL, PRIMARY KEY (entity, version)) STRICT";

  private static final JsonMapper JSON =
      JsonMappers.builder()
          .changeDefaultVisibility(
              each -> each.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
          .addModule(
              new SimpleModule()
                  .addSerializer(ExactVolume.class, new VolumeWriter())
                  .addDeserializer(ExactVolume.class, new VolumeReader()))
          .build();

  private final NodeDatabase database;

  SortieStore(NodeDatabase database) {
    this.database = database;
  }

  /** Replaces or deletes the legs of a version, in the caller's transaction. */
  void save(NoticeRef notice, @Nullable Sortie sortie) throws IOException {
    byte[] entity = notice.entity().bytes();
    int _ =
        database.executeUpdate(
            "DELETE FROM sortie_legs WHERE entity = ? AND version = ?", entity, notice.version());
    if (sortie != null) {
      String legs = JSON.writeValueAsString(sortie);
      int _ =
          database.executeUpdate(
              "INSERT INTO sortie_legs VALUES (?, ?, ?, ?)",
              entity,
              notice.version(),
              digestOf(legs),
              legs);
    }
  }

  /** Returns the legs of a version, or empty if it has none or they are damaged. */
  Optional<Sortie> find(NoticeRef notice) throws IOException {
    return database
        .readFirst(
            "SELECT digest, legs FROM sortie_legs WHERE entity = ? AND version = ?",
            row -> Map.entry(row.getString(1), row.getString(2)),
            notice.entity().bytes(),
            notice.version())
        .filter(stored -> stored.getKey().equals(digestOf(stored.getValue())))
        .map(stored -> read(stored.getValue()));
  }

  private static Sortie read(String legs) {
    var members = (ObjectNode) JSON.readTree(legs);
    // Release 0.9.0 wrote no such member.
    members.putIfAbsent("movedStays", members.arrayNode());
    return JSON.treeToValue(members, Sortie.class);
  }

  static String digestOf(String legs) {
    return Merkle.leaf(legs.getBytes(StandardCharsets.UTF_8)).hex();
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
