package hotline.bench;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/**
 * Measures the time from pressing the STOP key in North's browser until South's browser paints the
 * alarm, and until it starts the alarm tone. Both browsers run on one machine and share its clock.
 */
final class AlarmLatencyMeasurement {
  private static final int SLOWEST_SAMPLES_SHOWN = 8;

  /**
   * How long to leave a newly opened page idle, so that it has finished loading before the key
   * press.
   */
  private static final int PAGE_LOAD_WAIT_MS = 1_500;

  private static final String SENDER_TIMING_SCRIPT =
      """
      addEventListener("keydown", (event) => {
        if (event.key !== "F8") return;
        sessionStorage.setItem("pressed", String(performance.timeOrigin + event.timeStamp));
        sessionStorage.setItem("handled", String(performance.timeOrigin + performance.now()));
      }, true);
      """;

  /**
   * JavaScript for the receiver's page. It records the times at which the page is notified of
   * alarms, an unacknowledged alarm appears in the DOM, the alarm is painted, and the alarm tone
   * starts.
   */
  private static final String RECEIVER_TIMING_SCRIPT =
      """
      const at = () => performance.timeOrigin + performance.now();
      window.seen = {};
      let told = null;
      const listens = Object.getOwnPropertyDescriptor(MessagePort.prototype, "onmessage").set;
      Object.defineProperty(MessagePort.prototype, "onmessage", { set(act) {
        listens.call(this, (event) => { if (event.data.name === "alarms") told = at(); act(event); });
      } });
      const start = AudioBufferSourceNode.prototype.start;
      AudioBufferSourceNode.prototype.start = function (...when) { if (document.querySelector(".item.p1[data-state=unaccepted]")) window.seen.sounding ??= at(); return start.apply(this, when); };
      new MutationObserver(() => {
        if (window.seen.there || !document.querySelector(".item.p1[data-state=unaccepted]")) return;
        Object.assign(window.seen, { told, there: at() });
        requestAnimationFrame(() => { const channel = new MessageChannel(); channel.port1.onmessage = () => { window.seen.drawn = at(); }; channel.port2.postMessage(0); });
      }).observe(document, { childList: true, subtree: true });
      """;

  /**
   * The labels of the stages from key press to painted alarm, in order. Each stage is measured from
   * the end of the previous one.
   */
  private static final List<String> STAGE_LABELS =
      List.of(
          "sender's key handler runs",
          "STOP signed by sender's node",
          "STOP stored by receiver's node",
          "receiver's page notified",
          "alarm added to the DOM",
          "alarm painted");

  private final LoopbackLine line;
  private final Browser browser;

  AlarmLatencyMeasurement(LoopbackLine line, Browser browser) {
    this.line = line;
    this.browser = browser;
  }

  /**
   * Measures the alarm latency twice: first with the sender's page still loading, and then with
   * that page idle.
   */
  void run(int stopCount) {
    run(stopCount, 0);
    run(stopCount, PAGE_LOAD_WAIT_MS);
  }

  private void run(int stopCount, int idleMs) {
    Page north = Screens.openSignedInPage(line, browser, LoopbackLine.NORTH, SENDER_TIMING_SCRIPT);
    Page south =
        Screens.openSignedInPage(line, browser, LoopbackLine.SOUTH, RECEIVER_TIMING_SCRIPT);
    south.locator("#sound").click();
    south.locator(".frame[data-sound=on]").waitFor();
    List<double[]> stages = new ArrayList<>();
    long[] drawnNs = new long[stopCount];
    long[] soundingNs = new long[stopCount];
    for (int i = -3; i < stopCount; i++) {
      south.locator("body:not(:has(.item.p1[data-state=unaccepted]))").waitFor();
      south.waitForFunction("() => document.querySelector('.frame').dataset.sound === 'on'");
      south.evaluate("() => { window.seen = {}; }");
      // Clear the session storage, so that the page does not ignore the next STOP key press as an
      // accidental repeat.
      north.evaluate("sessionStorage.clear()");
      north.navigate(line.northAddress() + "/");
      north.waitForTimeout(idleMs);
      north.keyboard().press("F8");
      south.waitForFunction("() => window.seen.drawn && window.seen.sounding");
      north.waitForURL("**/messages/**");
      double pressedMs =
          toDouble(north.evaluate("() => Number(sessionStorage.getItem('pressed'))"));
      if (i >= 0) {
        double[] times = stageTimesMs(north, south, pressedMs);
        stages.add(times);
        drawnNs[i] = (long) ((times[times.length - 1] - pressedMs) * 1e6);
        soundingNs[i] = (long) ((observedTimeMs(south, "sounding") - pressedMs) * 1e6);
      }
      acknowledgeAndLiftStops(line);
    }
    System.out.printf(
        "STOP, pressed %s:%n",
        idleMs == 0
            ? "as soon as the page is open"
            : "on a page that has been open for " + idleMs + " ms");
    printPercentiles("  key press to drawn at the other side", drawnNs);
    printPercentiles("  key press to tone at the other side", soundingNs);
    printStageBreakdown(stages);
    north.context().close();
    south.context().close();
  }

  /**
   * Returns the time of the key press, followed by the end time of each stage in {@code
   * STAGE_LABELS}, in milliseconds since 1970.
   */
  private double[] stageTimesMs(Page north, Page south, double pressedMs) {
    MessagingViews.Message stop = unacknowledgedAlarms(line).getLast();
    Instant delivered = stop.delivery().delivered();
    return new double[] {
      pressedMs,
      toDouble(north.evaluate("() => Number(sessionStorage.getItem('handled'))")),
      toEpochMillis(stop.signed()),
      delivered == null ? Double.NaN : toEpochMillis(delivered),
      observedTimeMs(south, "told"),
      observedTimeMs(south, "there"),
      observedTimeMs(south, "drawn")
    };
  }

  private static double toEpochMillis(Instant time) {
    return time.getEpochSecond() * 1e3 + time.getNano() / 1e6;
  }

  private static double observedTimeMs(Page page, String name) {
    return toDouble(page.evaluate("() => window.seen." + name + " ?? NaN"));
  }

  /**
   * Prints the latency percentiles of each stage from key press to alarm, and the stage durations
   * of the slowest key presses.
   */
  private static void printStageBreakdown(List<double[]> stages) {
    for (int stage = 1; stage <= STAGE_LABELS.size(); stage++) {
      int at = stage;
      long[] ns =
          stages.stream().mapToLong(each -> (long) ((each[at] - each[at - 1]) * 1e6)).toArray();
      Percentiles times = new Percentiles(ns);
      System.out.printf(
          "  %-30s p50 %,6.1f ms, p99 %,6.1f ms%n",
          STAGE_LABELS.get(stage - 1), times.p50Ms(), times.p99Ms());
    }
    System.out.println("  slowest key presses, with the duration of each stage in ms:");
    stages.stream()
        .sorted(Comparator.comparingDouble(each -> each[0] - each[each.length - 1]))
        .limit(SLOWEST_SAMPLES_SHOWN)
        .forEach(each -> {
          StringJoiner row = new StringJoiner(" + ", "    ", "");
          for (int i = 1; i < each.length; i++) {
            row.add("%.0f".formatted(each[i] - each[i - 1]));
          }
          System.out.printf("%s = %.0f%n", row, each[each.length - 1] - each[0]);
        });
  }

  private static List<MessagingViews.Message> unacknowledgedAlarms(LoopbackLine line) {
    return line.node(LoopbackLine.SOUTH).api().messages().alarms().stream()
        .filter(each -> each.alarm() == MessageAlarm.UNACCEPTED)
        .toList();
  }

  static void acknowledgeAndLiftStops(LoopbackLine line) {
    LineApi api = line.node(LoopbackLine.SOUTH).api();
    for (MessagingViews.Message each : unacknowledgedAlarms(line)) {
      LoopbackLine.requireDone(api.submit(new MessageRequest.Accept(each.id(), "duty", "Officer")));
      LoopbackLine.requireDone(
          api.submit(new MessageRequest.Answer(each.id(), AnswerWord.WILCO, null)));
      String lift =
          Objects.requireNonNull(
              line.node(LoopbackLine.NORTH).api().submit(new MessageRequest.Lift(each.id())).id());
      LoopbackLine.await(() -> api.messages().message(lift).isPresent());
      LoopbackLine.requireDone(api.submit(new MessageRequest.Accept(lift, "duty", "Officer")));
    }
  }

  private static double toDouble(Object value) {
    return ((Number) value).doubleValue();
  }

  private static void printPercentiles(String name, long[] ns) {
    Percentiles times = new Percentiles(ns);
    System.out.printf(
        "%-44s p50 %,6.0f ms, p99 %,6.0f ms (%d samples)%n",
        name, times.p50Ms(), times.p99Ms(), ns.length);
  }
}
