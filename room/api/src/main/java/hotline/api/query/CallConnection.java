package hotline.api.query;

import hotline.api.RefusedException;
import hotline.api.auth.Visitor;
import hotline.api.view.CallViews.EndReason;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One person's audio connection to a call. The node offers it to pages as a WebSocket.
 *
 * <p>Implementations are thread-safe.
 */
public interface CallConnection extends AutoCloseable {
  /**
   * The person who joins a call.
   *
   * @param page a random value that identifies the page; a page that reconnects with the same value
   *     continues its track
   * @param officer the name that was typed, which is ignored if the visitor has signed in
   * @param from the sequence number of the first packet to receive; null for the packets that
   *     arrive from now on
   */
  record Joiner(Visitor visitor, String page, String post, String officer, @Nullable Long from) {}

  /**
   * An Opus packet that another person on the call has spoken.
   *
   * @param sequence the position of the packet among those of all tracks, for {@link Joiner#from}
   * @param own whether the speaker belongs to this party
   * @param timeMs when the packet was spoken, in milliseconds since its party's stream began
   */
  @SuppressWarnings("ArrayRecordComponent") // Packets are never compared or hashed.
  record Packet(long sequence, boolean own, int track, long timeMs, byte[] opus) {}

  /**
   * The state of the connection.
   *
   * @param track the person's own track
   * @param unconfirmedMs the age of the oldest speech for which the other party has not yet signed
   *     a receipt; up to about 1,200 is normal
   * @param roundTripMs the duration of the latest exchange with the other party's node
   * @param ended why the call has ended, or null
   * @param replaced whether this connection has been closed, or replaced by a newer one
   */
  record Status(
      int track,
      long unconfirmedMs,
      long roundTripMs,
      @Nullable EndReason ended,
      boolean replaced) {}

  /**
   * Adds 20 ms of speech to the call. A packet is ignored if its number has been sent before, or if
   * packets arrive much faster than they can be spoken.
   *
   * @param number the position of the packet among those that the page has captured
   * @throws RefusedException if the bytes are not one mono Opus packet of 20 ms and at most 160
   *     bytes
   */
  void send(long number, byte[] opus);

  /**
   * Adds a report to this party's signed stream, stating how many packets of one of the other
   * party's tracks the page has played and skipped so far. At most one report a second is added for
   * each track.
   */
  void reportPlayed(int track, long played, long skipped);

  /**
   * Returns the next packets to play. If there are none, waits until one arrives, the call ends or
   * the timeout expires. The node retains packets for ten seconds; a slower reader misses some.
   */
  List<Packet> receive(Duration timeout) throws InterruptedException;

  Status status();

  /**
   * Closes this connection. The person leaves the call unless the page reconnects within ten
   * seconds.
   */
  @Override
  void close();
}
