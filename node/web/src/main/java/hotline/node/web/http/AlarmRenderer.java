package hotline.node.web.http;

import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renders the alarms for one subscriber of the event stream, so that a STOP waits for nothing else.
 *
 * <p>Some cards, such as that of a conflict, read the record. The complete rendering therefore runs
 * in the background. If it fails or is late, the alarms are rendered from memory instead, where
 * those cards have fewer details. It is late at once if the sounding messages have changed.
 *
 * <p>While hundreds of flights are declared or moved, the line changes continuously, and rendering
 * every change would occupy a whole processor in the node and another in the browser. Renderings
 * are therefore separated by a pause, which also ends when the sounding messages change.
 *
 * <p>An instance belongs to one stream, and is not thread-safe.
 */
final class AlarmRenderer {
  private static final Logger LOG = LoggerFactory.getLogger(AlarmRenderer.class);

  private static final Duration WAIT_WITH_NEW_ALARM = Duration.ofMillis(250);

  /** The longest wait for a rendering. A page that hears nothing for longer reports a failure. */
  private static final Duration WAIT_MAX = Duration.ofMillis(1_500);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration PAUSE_MIN = Duration.ofMillis(20);
  private static final long PAUSE_MAX_NS = Duration.ofMillis(500).toNanos();
  private static final int PAUSE_TO_RENDER_TIME_RATIO = 8;

  private final LineApi memory;
  private final EventStreams.AlarmSource source;

  /** A complete rendering that was overtaken and has not ended. Its result is outdated. */
  private @Nullable BackgroundQuery<?> overtaken;

  private List<String> renderedIds = List.of();
  private long renderingStartNs;
  private boolean hasLoggedFailure;

  AlarmRenderer(LineApi line, EventStreams.AlarmSource source) {
    this.memory = line.fromMemory();
    this.source = source;
  }

  /** Returns the alarms as they are now, or empty if the session has ended. */
  Optional<Pages.Response> render() throws InterruptedException {
    renderingStartNs = System.nanoTime();
    if (overtaken == null || overtaken.isDone()) {
      List<String> ids = soundingIds();
      var complete = new BackgroundQuery<>(() -> source.render(false));
      try {
        while (!isLate(complete)) {
          Optional<Optional<Pages.Response>> result = complete.await(POLL_INTERVAL);
          if (result.isPresent()) {
            renderedIds = ids;
            return result.get();
          }
        }
      } catch (RuntimeException e) {
        if (!hasLoggedFailure) {
          hasLoggedFailure = true;
          LOG.warn("the alarms are rendered from memory, because their rendering failed", e);
        }
      }
      overtaken = complete;
    }
    renderingStartNs = System.nanoTime();
    renderedIds = soundingIds();
    return source.render(true);
  }

  private boolean isLate(BackgroundQuery<?> rendering) {
    return rendering.age().compareTo(WAIT_MAX) > 0
        || (rendering.age().compareTo(WAIT_WITH_NEW_ALARM) > 0 && hasSoundChanged());
  }

  private boolean hasSoundChanged() {
    return !soundingIds().equals(renderedIds);
  }

  private List<String> soundingIds() {
    return memory.messages().alarms().stream()
        .filter(each -> each.alarm() == MessageAlarm.UNACCEPTED)
        .map(MessagingViews.Message::id)
        .toList();
  }

  /**
   * Waits until the next rendering may begin. The pause grows with the time that the last one took.
   *
   * @param renderedChange the node's change count before the last rendering
   */
  void pause(long renderedChange) throws InterruptedException {
    long nowNs = System.nanoTime();
    long endNs =
        nowNs + Math.min(PAUSE_MAX_NS, PAUSE_TO_RENDER_TIME_RATIO * (nowNs - renderingStartNs));
    long checkedChange = renderedChange;
    while (true) {
      Thread.sleep(PAUSE_MIN);
      long remainingMs = TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime());
      if (remainingMs <= 0) {
        return;
      }
      long change = memory.awaitChange(checkedChange, remainingMs);
      if (change == checkedChange || hasSoundChanged()) {
        return;
      }
      checkedChange = change;
    }
  }
}
