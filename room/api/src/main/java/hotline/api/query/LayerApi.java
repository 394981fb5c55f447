package hotline.api.query;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries for the map layers, through which other maps read the flights, conflicts and zones. */
public interface LayerApi {
  /**
   * The file name, relative to a layer's URL, of the KML network link that makes a map viewer poll
   * the layer.
   */
  String LINK_FILE = "link.kml";

  /** The file name, relative to a layer's URL, of the layer's contents in KML. */
  String KML_FILE = "notices.kml";

  /** The file name, relative to a layer's URL, of the layer's contents in GeoJSON. */
  String GEOJSON_FILE = "notices.geojson";

  /** Returns the layers in the order of their creation. Their secrets cannot be retrieved. */
  @Query(value = "/layers", summary = "The map layers, without their secrets")
  List<Layer> mapLayers();

  /**
   * A map layer.
   *
   * @param exact whether the layer reveals exact volumes
   * @param createdBy the user who created it; empty if nobody was signed in
   * @param lastRead when a map last read it; null if none has since the node started
   */
  record Layer(
      String name, boolean exact, Instant created, String createdBy, @Nullable Instant lastRead) {}
}
