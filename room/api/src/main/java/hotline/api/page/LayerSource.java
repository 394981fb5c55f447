package hotline.api.page;

import java.util.Optional;

/** Provides the files of the map layers to the web server. Implementations are thread-safe. */
public interface LayerSource {
  /** The first segment of the URL path of every map layer. */
  String PATH_SEGMENT = "layers";

  /** A source that has no map layers. */
  LayerSource NONE = (_, _, _) -> Optional.empty();

  /** A KML or GeoJSON file of a map layer, ready to be served. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record LayerFile(String mediaType, byte[] bytes) {}

  /**
   * Returns a file of a map layer, or empty if the secret token or the file name in the requested
   * URL is unknown.
   *
   * @param origin the scheme, host and port at which the client reaches the node
   * @throws hotline.api.RecordUnavailableException if the node's record (its signed log) is
   *     unavailable
   * @throws hotline.api.RefusedException if too many clients are reading layers at once
   */
  Optional<LayerFile> read(String secret, String fileName, String origin);
}
