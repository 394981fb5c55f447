package hotline.connectors.picture;

import hotline.api.view.LineMode;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Geometry;

/**
 * An object on an exported map: a flight, a conflict, a keep-out, a zone, or the marker that shows
 * the time of the export. Its texts may come from another party, so every writer must escape them.
 *
 * @param id an identifier that is the same in every export; it is also a valid XML name
 * @param name the label, which begins with {@code EXERCISE} or {@code TEST} unless the mode is live
 * @param geometry polygons or a point, as {@link Footprints} makes them; empty if the feature has
 *     no location
 * @param period when the feature applies, or null if it always does
 * @param properties additional attributes, in the order in which they are written
 */
public record MapFeature(
    String id,
    Kind kind,
    String name,
    LineMode mode,
    Geometry geometry,
    @Nullable Period period,
    Map<String, String> properties) {

  /** The type of object that a map feature shows, with its colour as 0xRRGGBB. */
  public enum Kind {
    OWN_FLIGHT("flight", 0x2f81f7),
    OTHER_FLIGHT("flight", 0xffb000),
    CONFLICT("conflict", 0xff2020),
    KEEP_OUT("keep-out", 0xff40c0),
    ZONE("zone", 0xa0a0a0),
    /** A point marker whose label shows the time at which the map was exported. */
    TIME("time", 0xffffff);

    private final String externalName;
    private final int rgb;

    Kind(String externalName, int rgb) {
      this.externalName = externalName;
      this.rgb = rgb;
    }

    public String externalName() {
      return externalName;
    }

    public int rgb() {
      return rgb;
    }
  }

  /** The period during which a map feature applies. */
  public record Period(Instant start, Instant end) {}
}
