package hotline.node.web.http;

import hotline.api.query.LineApi;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits how often the alarms are rendered for one subscriber of the event stream. While hundreds
 * of flights are declared or moved, the line changes continuously, and rendering every change would
 * occupy a whole processor in the node and another in the browser. The pause therefore grows with
 * the time that the last rendering took, up to half a second. It ends as soon as the number of
 * unacknowledged urgent messages changes, so a STOP does not wait for it.
 *
 * <p>An instance belongs to one stream, and is not thread-safe.
 */
final class AlarmPacer {
  private static final Duration PAUSE_MIN = Duration.ofMillis(20);
  private static final long PAUSE_MAX_NS = Duration.ofMillis(500).toNanos();
  private static final int PAUSE_TO_RENDER_TIME_RATIO = 8;

  private final LineApi line;
  private int renderedAlarmCount;
  private long renderingStartNs;

  AlarmPacer(LineApi line) {
    this.line = line;
  }

  /**
   * Records the start time of a rendering, and the number of unacknowledged alarms that it shows.
   */
  void beginRendering() {
    renderedAlarmCount = line.line().unacceptedAlarms();
    renderingStartNs = System.nanoTime();
  }

  /**
   * Waits until the next rendering may begin.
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
      long change = line.awaitChange(checkedChange, remainingMs);
      if (change == checkedChange || line.line().unacceptedAlarms() != renderedAlarmCount) {
        return;
      }
      checkedChange = change;
    }
  }
}
