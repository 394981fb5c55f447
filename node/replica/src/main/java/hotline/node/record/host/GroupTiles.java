package hotline.node.record.host;

import hotline.node.order.OrderedMachine.QueryChannel;
import hotline.record.tiles.TilePath;
import hotline.record.tiles.TileSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/*
 * A query is a path, such as record/tile/0/000. The reply is the byte 1 followed by the file, or
 * the byte 0 if there is no such file.
 */
/** Transfers the files of both logs between the machines of the host's group. */
final class GroupTiles {
  /** The name of the log of statements, as it appears in queries and folder names. */
  static final String RECORD_LOG_NAME = "record";

  /** The name of the log of outcomes, as it appears in queries and folder names. */
  static final String OUTCOMES_LOG_NAME = "outcomes";

  private static final int QUERY_BYTES_MAX = 256;
  private static final int FILE_BYTES_MAX = 32 << 20;
  private static final byte FILE_PRESENT_FLAG = 1;

  private GroupTiles() {}

  /** Decodes a query, and rejects one that is too long. */
  static String decodeQuery(byte[] query) throws IOException {
    if (query.length > QUERY_BYTES_MAX) {
      throw new IOException("the query is too long");
    }
    return new String(query, StandardCharsets.US_ASCII);
  }

  /**
   * Reads a tile of a log from the data folder. Returns empty if the path does not name a tile or
   * the file is missing.
   */
  static Optional<byte[]> readTile(Path dataFolder, String path) throws IOException {
    int slash = path.indexOf('/');
    String logName = slash < 0 ? "" : path.substring(0, slash);
    String file = path.substring(slash + 1);
    boolean known = logName.equals(RECORD_LOG_NAME) || logName.equals(OUTCOMES_LOG_NAME);
    return known && TilePath.parse(file).isPresent()
        ? TileSource.directory(dataFolder.resolve(logName)).read(file, FILE_BYTES_MAX)
        : Optional.empty();
  }

  /** Encodes the reply to a query. */
  static byte[] encodeReply(Optional<byte[]> file) {
    return file.map(bytes ->
            ByteBuffer.allocate(1 + bytes.length).put(FILE_PRESENT_FLAG).put(bytes).array())
        .orElse(new byte[1]);
  }

  /** Queries another machine, and returns the file if that machine has it. */
  static Optional<byte[]> fetchFile(QueryChannel otherMachine, String query) throws IOException {
    byte[] answer = otherMachine.sendQuery(query.getBytes(StandardCharsets.US_ASCII));
    return answer.length > 0 && answer[0] == FILE_PRESENT_FLAG
        ? Optional.of(Arrays.copyOfRange(answer, 1, answer.length))
        : Optional.empty();
  }

  /** Returns a source for another machine's copy of a log. The caller must verify what it reads. */
  static TileSource remoteTileSource(QueryChannel otherMachine, String logName) {
    return (path, _) -> fetchFile(otherMachine, logName + "/" + path);
  }
}
