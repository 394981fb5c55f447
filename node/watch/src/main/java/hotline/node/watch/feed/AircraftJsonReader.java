package hotline.node.watch.feed;

import hotline.traffic.readsb.AircraftJson;
import hotline.traffic.track.Tracks;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Decodes successive downloads of a receiver's {@code aircraft.json} file, and ignores stale ones.
 * A web server continues to serve the last file of a receiver that has failed, so a file may be
 * old. However, a working receiver may have a wrong clock. A file is therefore used if its
 * timestamp is close to this node's time, or has changed since the previous download.
 *
 * <p>This class is not thread-safe.
 */
final class AircraftJsonReader {
  private byte[] previousFileBytes = {};
  private OptionalLong previousFileTimestampUs = OptionalLong.empty();

  /**
   * The time at which the newest usable version of the file was first downloaded, in microseconds.
   * The ages that the file gives for its aircraft are measured back from this time.
   */
  private long fileFirstReceivedUs;

  void decodeFile(byte[] fileBytes, FeedQueue queue) {
    long nowUs = queue.nowUs();
    OptionalLong written = AircraftJson.writtenUs(fileBytes);
    boolean isFirstTimestamp = written.isPresent() && previousFileTimestampUs.isEmpty();
    boolean changed =
        written.isPresent()
            ? !written.equals(previousFileTimestampUs)
            : !Arrays.equals(previousFileBytes, fileBytes);
    if (isFirstTimestamp && Math.abs(nowUs - written.getAsLong()) > Tracks.HELD_US) {
      fileFirstReceivedUs = 0;
    } else if (changed) {
      fileFirstReceivedUs = nowUs;
    }
    previousFileBytes = fileBytes;
    previousFileTimestampUs = written;
    AircraftJson decoded = AircraftJson.decode(fileBytes, fileFirstReceivedUs, queue::noteDropped);
    queue.countRejected(decoded.rejects());
    if (nowUs - fileFirstReceivedUs <= Tracks.HELD_US) {
      long fileAgeUs = fileFirstReceivedUs - written.orElse(fileFirstReceivedUs);
      decoded
          .reports()
          .forEach(each -> queue.addWithTrustedTime(FeedQueue.withPossibleDelay(each, fileAgeUs)));
    } else {
      queue.countRejected(
          AircraftJson.Reject.STALE, isFirstTimestamp ? 1 : Math.max(1, decoded.reports().size()));
    }
  }
}
