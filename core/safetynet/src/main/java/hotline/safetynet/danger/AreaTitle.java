package hotline.safetynet.danger;

import hotline.line.base.EntityId;
import java.util.HexFormat;
import java.util.Objects;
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
 * @param replaces the ID of the previous version of a keep-out, if it has one
 */
public record AreaTitle(
    String entity,
    String party,
    @Nullable String category,
    @Nullable String label,
    int firstVolume,
    @Nullable String line,
    boolean forStrangers,
    @Nullable String replaces) {
  /** Creates the title of a flight's area. */
  public AreaTitle(
      String entity,
      String party,
      @Nullable String category,
      @Nullable String label,
      int firstVolume,
      @Nullable String line,
      boolean forStrangers) {
    this(entity, party, category, label, firstVolume, line, forStrangers, null);
  }

  public static AreaTitle ofKeepOut(
      String id, @Nullable String replaces, String party, boolean forStrangers) {
    return new AreaTitle(id, party, null, null, 0, null, forStrangers, replaces);
  }

  /**
   * Names an aircraft that has no live flight. The category is empty, and the ID is that of its
   * last flight, or else is made from the number of its strip.
   */
  public static AreaTitle ofAircraft(
      @Nullable String lastFlight, long strip, String party, @Nullable String name) {
    return new AreaTitle(
        lastFlight == null ? "%032x".formatted(strip) : lastFlight,
        party,
        "",
        name,
        0,
        null,
        false);
  }

  public AreaTitle forLine(String title) {
    return new AreaTitle(entity, party, category, label, 0, title, false);
  }

  /** Returns whether this area continues another, in the same or the next version of its plan. */
  public boolean continues(AreaTitle other) {
    return (entity.equals(other.entity) || other.entity.equals(replaces))
        && party.equals(other.party)
        && Objects.equals(line, other.line)
        && forStrangers == other.forStrangers;
  }

  public boolean isKeepOut() {
    return category == null;
  }

  /** Returns the flight of an area that is not a keep-out. */
  public EntityId flight() {
    return new EntityId(HexFormat.of().parseHex(entity));
  }
}
