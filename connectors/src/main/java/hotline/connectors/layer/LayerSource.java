package hotline.connectors.layer;

import java.util.Optional;

/** What a web server needs in order to serve the map layers. Implementations are thread-safe. */
public interface LayerSource {
  /** The first segment of the path of every layer. */
  String PATH_SEGMENT = "layers";

  /** A source without layers. */
  LayerSource NONE = (_, _, _) -> Optional.empty();

  /** One file of a layer. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record LayerFile(String mediaType, byte[] bytes) {}

  /**
   * Returns a file of a layer, or empty if the secret or the file name is unknown.
   *
   * @param origin the scheme, host and port at which the reader reaches the node
   * @throws hotline.api.RecordUnavailableException if the node's record is closed
   * @throws hotline.api.RefusedException if too many maps are reading at once
   */
  Optional<LayerFile> read(String secret, String fileName, String origin);
}
