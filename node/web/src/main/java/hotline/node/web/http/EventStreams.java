package hotline.node.web.http;

import hotline.api.RefusalCodes;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.view.Views;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams changes as server-sent events:
 *
 * <ul>
 *   <li>{@code entry} for every entry of the record after {@code Last-Event-ID}, with its index as
 *       the event's ID;
 *   <li>{@code change} whenever anything changes, even before it is recorded, and at least once a
 *       second, so that silence means that the node is down;
 *   <li>{@code outside} when a party's suspension or condition disallows a current or imminent
 *       flight, or allows it again;
 *   <li>{@code alarms}, for pages only, with the rendered alarms before each {@code change}.
 * </ul>
 *
 * <p>A user who may acknowledge alarms can open {@value #STREAMS_PER_OFFICER_MAX} streams. Any
 * other user can open {@value #STREAMS_PER_OTHER_USER_MAX}, up to a total of {@value
 * #OTHER_USER_STREAMS_TOTAL_MAX} for all such users. This class is thread-safe.
 */
public final class EventStreams {
  private static final Logger LOG = LoggerFactory.getLogger(EventStreams.class);
  private static final int STREAMS_PER_OFFICER_MAX = 16;
  private static final int STREAMS_PER_OTHER_USER_MAX = 6;
  private static final int OTHER_USER_STREAMS_TOTAL_MAX = 32;
  private static final long HEARTBEAT_INTERVAL_MS = 1_000;

  // How long a stream waits for the record. A page needs its alarms sooner than its entries.
  private static final Duration PAGE_RECORD_TIMEOUT = Duration.ofMillis(50);
  private static final Duration CLIENT_RECORD_TIMEOUT = Duration.ofSeconds(2);

  private final LineApi line;

  /** Limits the streams of users who may not acknowledge alarms. */
  private final Semaphore otherUserPermits = new Semaphore(OTHER_USER_STREAMS_TOTAL_MAX);

  /** The number of open streams of each user. */
  private final Map<Object, Integer> streamCountByUser = new ConcurrentHashMap<>();

  private volatile boolean closed;

  public EventStreams(LineApi line) {
    this.line = line;
  }

  /** Ends all event streams. Each stream stops within one heartbeat interval. */
  public void close() {
    closed = true;
  }

  /**
   * A client that receives the event stream.
   *
   * @param user identifies the user, and is equal for all of that user's streams
   * @param mayAcknowledge whether the user may acknowledge alarms
   * @param isStillAuthorised tests at each heartbeat whether the user is still authorised
   * @param alarms renders the alarms for the user's pages; null for an API client
   */
  public record Subscriber(
      Object user,
      boolean mayAcknowledge,
      BooleanSupplier isStillAuthorised,
      @Nullable AlarmSource alarms) {}

  /** Renders the alarms for one user's pages. */
  public interface AlarmSource {
    /**
     * Returns the alarms, or empty once the session has ended, which ends the stream.
     *
     * @param fromMemory whether to leave out what would have to be read from the record
     */
    Optional<Pages.Response> render(boolean fromMemory);
  }

  /**
   * Returns the index of the first entry to send, which follows the one that the {@code
   * Last-Event-ID} header names. Without that header, only new entries are sent.
   */
  public static long firstIndexToSend(Optional<String> lastEventId) {
    if (lastEventId.isEmpty()) {
      return Long.MAX_VALUE;
    }
    if (!lastEventId.get().matches("[0-9]{1,18}")) {
      String detail = "Last-Event-ID must be the index of an entry.";
      throw Problem.newException(400, RefusalCodes.LAST_EVENT_ID_MALFORMED, detail);
    }
    return Long.parseLong(lastEventId.get()) + 1;
  }

  /**
   * Sends events, beginning with the entry at index {@code firstEntryIndex}, until the subscriber
   * disconnects or loses access, or the node stops.
   */
  public void streamEvents(Exchange exchange, long firstEntryIndex, Subscriber subscriber) {
    acquireStreamSlot(subscriber);
    try {
      sendEvents(exchange, firstEntryIndex, subscriber);
    } catch (IOException e) {
      LOG.debug("an event stream's client disconnected", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      releaseStreamSlot(subscriber);
    }
  }

  private void acquireStreamSlot(Subscriber subscriber) {
    boolean hasRoom = subscriber.mayAcknowledge() || otherUserPermits.tryAcquire();
    int userStreams = streamCountByUser.merge(subscriber.user(), 1, Integer::sum);
    if (!hasRoom
        || userStreams
            > (subscriber.mayAcknowledge()
                ? STREAMS_PER_OFFICER_MAX
                : STREAMS_PER_OTHER_USER_MAX)) {
      streamCountByUser.merge(subscriber.user(), -1, EventStreams::sumOrNullIfZero);
      if (hasRoom && !subscriber.mayAcknowledge()) {
        otherUserPermits.release();
      }
      String detail = "Too many of your pages are connected to this node. Close one.";
      throw Problem.newException(503, RefusalCodes.TOO_MANY_READERS, detail);
    }
  }

  private void releaseStreamSlot(Subscriber subscriber) {
    streamCountByUser.merge(subscriber.user(), -1, EventStreams::sumOrNullIfZero);
    if (!subscriber.mayAcknowledge()) {
      otherUserPermits.release();
    }
  }

  private static @Nullable Integer sumOrNullIfZero(Integer count, Integer change) {
    return count + change == 0 ? null : Integer.valueOf(count + change);
  }

  private void sendEvents(Exchange exchange, long firstEntryIndex, Subscriber subscriber)
      throws IOException, InterruptedException {
    AlarmRenderer alarms =
        subscriber.alarms() == null ? null : new AlarmRenderer(line, subscriber.alarms());
    Duration recordTimeout = alarms == null ? CLIENT_RECORD_TIMEOUT : PAGE_RECORD_TIMEOUT;
    RecordEvents recordEvents = new RecordEvents(line, firstEntryIndex);
    // The first poll fixes where the entries begin, before the client learns that it is connected.
    var _ = recordEvents.poll(recordTimeout);
    startStream(exchange);
    long lastChangeCount = -1;
    while (!closed && subscriber.isStillAuthorised().getAsBoolean()) {
      boolean isBehind = lastChangeCount < 0 || recordEvents.hasMore();
      long change = line.awaitChange(lastChangeCount, isBehind ? 0 : HEARTBEAT_INTERVAL_MS);
      if (alarms != null && !sendAlarms(exchange, alarms.render())) {
        return;
      }
      do {
        for (Views.Entry entry : recordEvents.poll(recordTimeout)) {
          write(exchange, "id:" + entry.index() + "\n" + format("entry", entry));
        }
      } while (alarms == null && recordEvents.hasMore() && !closed);
      write(
          exchange,
          format("change", new Change(change, recordEvents.nextIndex()))
              + recordEvents
                  .takeChangedExclusions()
                  .map(each -> format("outside", each))
                  .orElse(""));
      // Jetty ends a chunk only when it begins the next, and some clients wait for a whole chunk.
      // An empty line is not an event.
      write(exchange, "\n");
      if (alarms != null && change != lastChangeCount) {
        alarms.pause(change);
      }
      lastChangeCount = change;
    }
  }

  private static void startStream(Exchange exchange) throws IOException {
    HttpAdapter.addCommonHeaders(exchange);
    exchange.setHeader("Content-Type", "text/event-stream");
    // Without this header, nginx would hold back alarms until its buffer is full.
    exchange.setHeader("X-Accel-Buffering", "no");
    exchange.startResponse(200, 0);
    write(exchange, "");
  }

  /** Sends the alarms, or returns false if the session has ended. */
  private static boolean sendAlarms(Exchange exchange, Optional<Pages.Response> alarms)
      throws IOException {
    if (alarms.isPresent()) {
      write(exchange, format("alarms", new String(alarms.get().body(), StandardCharsets.UTF_8)));
      alarms.get().afterSent().run();
    }
    return alarms.isPresent();
  }

  private static String format(String eventName, Object data) {
    return "event:" + eventName + "\ndata:" + Json.toJsonLine(data) + "\n\n";
  }

  /** Sends text under the response timeout, so that a client that stops reading is disconnected. */
  private static void write(Exchange exchange, String text) throws IOException {
    exchange.startResponseTimeout(0);
    exchange.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * The data of a {@code change} event: the node's change counter and the number of entries in the
   * record.
   */
  record Change(long change, long size) {}
}
