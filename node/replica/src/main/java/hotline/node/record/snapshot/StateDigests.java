package hotline.node.record.snapshot;

import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerHandlers;
import hotline.node.record.LocalRecord;
import hotline.record.merkle.Hash;
import hotline.record.tiles.TileSource;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Matcher;

/**
 * Serves the digests of a follower's snapshots, with which a restarted host confirms its own state.
 * A host serves no digests, so that another node cannot confirm the host's state merely by
 * repeating the host's digest.
 */
public final class StateDigests {
  private StateDigests() {}

  /** Returns sources for the published files of both logs and for {@code outcomes/state/SIZE}. */
  public static Map<PeerEndpoints.Log, TileSource> logSourcesWithDigests(
      Path dataFolder, LocalRecord record) {
    Map<PeerEndpoints.Log, TileSource> files =
        new EnumMap<>(PeerHandlers.publishedLogSources(dataFolder));
    files.computeIfPresent(
        PeerEndpoints.Log.OUTCOMES,
        (_, tiles) ->
            (path, bytesMax) -> {
              Matcher state = PeerEndpoints.STATE_DIGEST_PATH_PATTERN.matcher(path);
              return state.matches()
                  ? record
                      .replayer()
                      .snapshots
                      .digest(Long.parseLong(state.group(1)))
                      .map(Hash::bytes)
                  : tiles.read(path, bytesMax);
            });
    return files;
  }
}
