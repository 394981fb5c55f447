package hotline.node.feed;

import hotline.traffic.readsb.AircraftJson;
import hotline.traffic.track.Tracks;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The versions of one {@code aircraft.json}. A web server goes on serving the last file of a dead
 * receiver, and a living receiver may have a wrong clock. So a file counts if its own time is about
 * ours, or has moved on since the file before. Not thread-safe.
 */
final class JsonReader {
  private byte[] body = {};
  private OptionalLong writtenUs = OptionalLong.empty();

  /** When the newest file that counts came first; its aircraft grow old from then. */
  private long cameUs;

  void take(byte[] next, FeedQueue into) {
    long nowUs = into.nowUs();
    OptionalLong written = AircraftJson.writtenUs(next);
    boolean first = written.isPresent() && writtenUs.isEmpty();
    boolean changed = written.isPresent() ? !written.equals(writtenUs) : !Arrays.equals(body, next);
    if (first && Math.abs(nowUs - written.getAsLong()) > Tracks.HELD_US) {
      cameUs = 0;
    } else if (changed) {
      cameUs = nowUs;
    }
    body = next;
    writtenUs = written;
    AircraftJson decoded = AircraftJson.decode(next, cameUs);
    into.reject(decoded.rejects());
    if (nowUs - cameUs <= Tracks.HELD_US) {
      decoded.reports().forEach(into::takeAged);
    } else {
      into.reject(AircraftJson.Reject.STALE, first ? 1 : Math.max(1, decoded.reports().size()));
    }
  }
}
