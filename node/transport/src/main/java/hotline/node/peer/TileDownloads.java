package hotline.node.peer;

import hotline.node.peer.PeerEndpoints.PeerReply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Downloads the tiles (the files of a log) from one party, in byte ranges that fit the link's
 * {@link BulkWindow}.
 *
 * <p>The bytes received are retained, so a download resumes after a failure. A partial tile is a
 * prefix of every later version of the same tile, so a follower also fetches only the new entries.
 * An assembled file is checked against the party's {@code ETag}, and is fetched again from its
 * start if it does not match. A node may ignore the range and send the whole file.
 *
 * <p>This class is thread-safe.
 */
final class TileDownloads {
  private static final int STATUS_OK = 200;
  private static final int STATUS_PARTIAL_CONTENT = 206;
  private static final int CACHED_TILES_MAX = 16;
  private static final long CACHED_BYTES_MAX = 8 << 20;
  private static final byte[] EMPTY_PREFIX = {};

  /** Sends one request to the party. */
  interface RequestSender {
    TimedReply send(PeerRequest request) throws IOException;
  }

  private final LinkMeter linkMeter;

  /**
   * The bytes downloaded so far of each tile, least recently used first. Guarded by this object's
   * lock.
   */
  private final SequencedMap<String, byte[]> prefixesByTile = new LinkedHashMap<>();

  TileDownloads(LinkMeter linkMeter) {
    this.linkMeter = linkMeter;
  }

  /** Retains the first bytes of a tile, unless more of it has been downloaded already. */
  void offerPrefix(String path, byte[] prefix) {
    cacheTilePrefix(tileOf(path), prefix);
  }

  private static String tileOf(String path) {
    return path.replaceFirst("\\.p/[0-9]+$", "");
  }

  /** Reads a tile as {@link PeerTransport#readFile} does. */
  PeerReply read(String path, int bytesMax, RequestSender sender) throws IOException {
    String tile = tileOf(path);
    byte[] known = cachedTilePrefix(tile);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    // The last byte is requested again, so that the range is not empty if the tile has not grown.
    file.write(known, 0, known.length > bytesMax ? 0 : Math.max(0, known.length - 1));
    boolean resumed = file.size() > 0;
    try {
      while (true) {
        int requestedBytes =
            Math.min(linkMeter.downloadWindow().windowBytes(), bytesMax + 1 - file.size());
        HttpReply reply = fetchRange(path, file.size(), requestedBytes, bytesMax, sender);
        if (reply.status() != STATUS_PARTIAL_CONTENT) {
          return reply.toPeerReply();
        }
        boolean complete = appendRange(file, reply, requestedBytes);
        if (!complete && file.size() <= bytesMax) {
          continue;
        }
        byte[] bytes = file.toByteArray();
        if (!complete || FileRange.entityTag(bytes).equals(reply.header("ETag").orElse(""))) {
          return new PeerReply(STATUS_OK, reply.toPeerReply().mediaType(), bytes);
        }
        discardTilePrefix(tile);
        file.reset();
        if (!resumed) {
          throw new ProtocolException(path + " changed while it was read");
        }
        resumed = false;
      }
    } finally {
      cacheTilePrefix(tile, file.toByteArray());
    }
  }

  private HttpReply fetchRange(
      String path, int from, int length, int bytesMax, RequestSender sender) throws IOException {
    BulkWindow window = linkMeter.downloadWindow();
    BulkWindow.Transfer transfer = window.awaitRoomForTransfer(length);
    try {
      TimedReply timed =
          sender.send(
              PeerRequest.get(
                  path, Map.of("Range", FileRange.rangeHeaderValue(from, length)), bytesMax));
      linkMeter.onBulkTransfer(window, transfer, timed.reply().body().length, timed.elapsed());
      return timed.reply();
    } finally {
      window.release(transfer);
    }
  }

  /**
   * Appends the byte range in the reply to the file, and returns whether the file is now complete.
   *
   * @throws ProtocolException if the reply does not contain exactly the requested range
   */
  private static boolean appendRange(
      ByteArrayOutputStream file, HttpReply reply, int requestedBytes) throws ProtocolException {
    FileRange range =
        reply
            .header("Content-Range")
            .flatMap(FileRange::parseContentRangeHeader)
            .filter(each -> each.from() == file.size())
            .filter(each -> each.to() == Math.min(each.from() + requestedBytes, each.fileLength()))
            .filter(each -> each.to() - each.from() == reply.body().length)
            .orElseThrow(() -> new ProtocolException("the answer is not the requested range"));
    file.writeBytes(reply.body());
    return range.to() == range.fileLength();
  }

  private synchronized byte[] cachedTilePrefix(String tile) {
    return prefixesByTile.getOrDefault(tile, EMPTY_PREFIX);
  }

  private synchronized void discardTilePrefix(String tile) {
    prefixesByTile.remove(tile);
  }

  private synchronized void cacheTilePrefix(String tile, byte[] bytes) {
    if (bytes.length == 0 || bytes.length < cachedTilePrefix(tile).length) {
      return;
    }
    prefixesByTile.putLast(tile, bytes);
    while (prefixesByTile.size() > CACHED_TILES_MAX
        || prefixesByTile.values().stream().mapToLong(each -> each.length).sum()
            > CACHED_BYTES_MAX) {
      prefixesByTile.pollFirstEntry();
    }
  }
}
