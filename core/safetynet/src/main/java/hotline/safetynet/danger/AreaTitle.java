package hotline.safetynet.danger;

import hotline.line.base.EntityId;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * What names protected airspace, even after its flight or keep-out has ended.
 *
 * @param entity the ID of the flight, or of the keep-out's message
 * @param category the category of the flight; null for a keep-out
 * @param label the private label of the flight, if it is this party's
 * @param firstVolume the position of the area's first volume in the flight, counting from 1; 0 if
 *     the area covers the whole flight
 * @param line the title of the agreed line that the flight must not cross; null for airspace
 * @param forStrangers whether other aircraft are checked against this party's keep-out
 */
public record AreaTitle(
    String entity,
    String party,
    @Nullable String category,
    @Nullable String label,
    int firstVolume,
    @Nullable String line,
    boolean forStrangers) {
  public static AreaTitle ofKeepOut(String id, String party, boolean forStrangers) {
    return new AreaTitle(id, party, null, null, 0, null, forStrangers);
  }

  public AreaTitle forLine(String title) {
    return new AreaTitle(entity, party, category, label, 0, title, false);
  }

  /** Returns the flight of an area that is not a keep-out. */
  public EntityId flight() {
    return new EntityId(HexFormat.of().parseHex(entity));
  }
}
