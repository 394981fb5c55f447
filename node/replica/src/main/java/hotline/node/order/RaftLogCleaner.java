package hotline.node.order;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;

/**
 * Cleans up a Raft log whose last entry is older than the latest snapshot. A machine that has
 * caught up by fetching the leader's record files has such a log until Ratis adopts the snapshot.
 * If the process stops before then, Ratis 3.3.0 drops the closed log segments but continues at the
 * end of the open one, which leaves the log inconsistent.
 */
final class RaftLogCleaner {
  private RaftLogCleaner() {}

  /**
   * Deletes the Raft log's open segment file if all of its entries are older than the snapshot.
   * Must be called before the log is opened.
   */
  static void dropSegmentBelowSnapshot(
      RaftStorage storage, long snapshotIndex, RaftProperties properties) throws IOException {
    List<LogSegmentPath> segments = LogSegmentPath.getLogSegmentPaths(storage);
    if (segments.isEmpty() || !isSegmentInProgress(segments.getLast())) {
      return;
    }
    LogSegmentPath open = segments.getLast();
    AtomicLong last = new AtomicLong(snapshotIndex);
    int _ =
        LogSegment.readSegmentFile(
            open.getPath().toFile(),
            open.getStartEnd(),
            RaftServerConfigKeys.Log.Appender.bufferByteLimit(properties),
            CorruptionPolicy.WARN_AND_RETURN,
            null,
            entry -> last.set(entry.getIndex()));
    if (last.get() < snapshotIndex) {
      Files.delete(open.getPath());
      DirectorySyncer.syncDirectory(open.getPath().resolveSibling(""));
    }
  }

  private static boolean isSegmentInProgress(LogSegmentPath segment) {
    return segment.getPath().getFileName().toString().startsWith("log_inprogress_");
  }
}
