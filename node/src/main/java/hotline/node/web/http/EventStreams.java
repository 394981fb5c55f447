package hotline.node.web.http;

import hotline.api.RefusalCodes;
import hotline.api.page.Pages;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import io.helidon.common.media.type.MediaTypes;
import io.helidon.http.sse.SseEvent;
import io.helidon.webserver.http.ServerResponse;
import io.helidon.webserver.sse.SseSink;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
  private static final int STREAMS_PER_OFFICER_MAX = 16;
  private static final int STREAMS_PER_OTHER_USER_MAX = 6;
  private static final int OTHER_USER_STREAMS_TOTAL_MAX = 32;
  private static final long HEARTBEAT_INTERVAL_MS = 1_000;
  private static final int ENTRY_BATCH_SIZE = 256;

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
   * @param alarms renders the alarms for the user's pages, or returns empty once the session has
   *     ended, which ends the stream; null for an API client
   */
  public record Subscriber(
      Object user,
      boolean mayAcknowledge,
      BooleanSupplier isStillAuthorised,
      @Nullable Supplier<Optional<Pages.Response>> alarms) {}

  /**
   * Returns the index of the first entry to send, which follows the one that the {@code
   * Last-Event-ID} header names. Without that header, only new entries are sent.
   */
  public long firstIndexToSend(Optional<String> lastEventId) {
    long size = line.line().record().size();
    if (lastEventId.isEmpty()) {
      return size;
    }
    if (!lastEventId.get().matches("[0-9]{1,18}")) {
      String detail = "Last-Event-ID must be the index of an entry.";
      throw Problem.newException(400, RefusalCodes.LAST_EVENT_ID_MALFORMED, detail);
    }
    return Math.min(Long.parseLong(lastEventId.get()) + 1, size);
  }

  /**
   * Sends events, beginning with the entry at index {@code firstEntryIndex}, until the subscriber
   * disconnects or loses access, or the node stops.
   */
  public void streamEvents(ServerResponse response, long firstEntryIndex, Subscriber subscriber)
      throws InterruptedException {
    acquireStreamSlot(subscriber);
    try {
      sendEvents(response, firstEntryIndex, subscriber);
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

  private void sendEvents(ServerResponse response, long firstEntryIndex, Subscriber subscriber)
      throws InterruptedException {
    Supplier<Optional<Pages.Response>> alarms = subscriber.alarms();
    try (SseSink sink = response.sink(SseSink.TYPE)) {
      long from = firstEntryIndex;
      long lastChangeCount = -1;
      ExcludedNoticeTracker excludedNotices = new ExcludedNoticeTracker();
      AlarmPacer pacer = new AlarmPacer(line);
      while (!closed && subscriber.isStillAuthorised().getAsBoolean()) {
        long change =
            line.awaitChange(lastChangeCount, lastChangeCount < 0 ? 0 : HEARTBEAT_INTERVAL_MS);
        if (alarms != null) {
          pacer.beginRendering();
          if (!sendAlarms(sink, alarms.get())) {
            return;
          }
        }
        from = sendNewEntries(sink, from);
        emit(sink, "change", Json.toJsonLine(new Change(change, from)));
        excludedNotices
            .pollForChange(line)
            .ifPresent(outside -> emit(sink, "outside", Json.toJsonLine(outside)));
        if (alarms != null && change != lastChangeCount) {
          pacer.pause(change);
        }
        lastChangeCount = change;
      }
    }
  }

  /** Sends the alarms, or returns false if the session has ended. */
  private static boolean sendAlarms(SseSink sink, Optional<Pages.Response> renderedAlarms) {
    renderedAlarms.ifPresent(alarms -> {
      emit(sink, "alarms", Json.toJsonLine(new String(alarms.body(), StandardCharsets.UTF_8)));
      alarms.afterSent().run();
    });
    return renderedAlarms.isPresent();
  }

  /**
   * Tracks the flights that a suspension or a condition disallows, so that a subscriber is notified
   * only when that set changes. The set is checked at most once per heartbeat interval.
   */
  private static final class ExcludedNoticeTracker {
    private TermsViews.Outside lastSentExclusions =
        new TermsViews.Outside(null, List.of(), 0, List.of());
    private long lastCheckNs =
        System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(HEARTBEAT_INTERVAL_MS);

    private Optional<TermsViews.Outside> pollForChange(LineApi line) {
      long nowNs = System.nanoTime();
      if (nowNs - lastCheckNs < TimeUnit.MILLISECONDS.toNanos(HEARTBEAT_INTERVAL_MS)) {
        return Optional.empty();
      }
      lastCheckNs = nowNs;
      TermsViews.Outside currentExclusions = line.noticeExclusions().excludedNotices();
      boolean same =
          currentExclusions.outside().equals(lastSentExclusions.outside())
              && currentExclusions.again().equals(lastSentExclusions.again());
      lastSentExclusions = currentExclusions;
      return same ? Optional.empty() : Optional.of(currentExclusions);
    }
  }

  private long sendNewEntries(SseSink sink, long firstEntryIndex) {
    long next = firstEntryIndex;
    List<Views.Entry> batch;
    do {
      long first = next;
      batch = IfRecordOpen.queryOrEmptyList(() -> line.record().entries(first, ENTRY_BATCH_SIZE));
      for (Views.Entry entry : batch) {
        emit(
            sink,
            SseEvent.builder()
                .id(Long.toString(entry.index()))
                .name("entry")
                .mediaType(MediaTypes.TEXT_PLAIN)
                .data(Json.toJsonLine(entry))
                .build());
        next = entry.index() + 1;
      }
    } while (batch.size() == ENTRY_BATCH_SIZE && !closed);
    return next;
  }

  private static void emit(SseSink sink, String name, String data) {
    emit(sink, SseEvent.builder().name(name).mediaType(MediaTypes.TEXT_PLAIN).data(data).build());
  }

  /**
   * Sends an event under the response timeout, so that a client that stops reading is disconnected.
   */
  private static void emit(SseSink sink, SseEvent event) {
    RequestReader.current().startResponseTimeout(0);
    sink.emit(event);
  }

  /**
   * The data of a {@code change} event: the node's change counter and the number of entries in the
   * record.
   */
  record Change(long change, long size) {}
}
