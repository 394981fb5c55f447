package hotline.atlas;

/** The content of one map tile. */
@SuppressWarnings("ArrayRecordComponent") // Tiles are never compared or hashed.
public record Tile(String mediaType, byte[] bytes) {}
