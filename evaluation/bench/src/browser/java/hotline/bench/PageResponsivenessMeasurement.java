package hotline.bench;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures how responsive South's web pages are with 2,000 notices and 5,000 aircraft tracks that
 * update once a second. It reports the delay from a key press to its handler and to the next frame,
 * and the page's memory use after garbage collection.
 */
final class PageResponsivenessMeasurement {
  private static final long KEY_PRESS_INTERVAL_MS = 120;
  private static final long MEMORY_SAMPLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);
  private static final String TIMING_SCRIPT =
      """
      window.waited = []; window.painted = [];
      document.addEventListener("keydown", (event) => {
        window.waited.push(performance.now() - event.timeStamp);
        requestAnimationFrame(() => { const channel = new MessageChannel(); channel.port1.onmessage = () => window.painted.push(performance.now() - event.timeStamp); channel.port2.postMessage(0); });
      }, true);
      """;

  /**
   * The maximum number of minutes for which the traffic page is measured. Only the watch page needs
   * a long run, because only it stays open all day.
   */
  private static final int TRAFFIC_PAGE_MAX_MINUTES = 2;

  private final LoopbackLine line;
  private final Browser browser;
  private final SimulatedTrafficFeed trafficFeed;

  PageResponsivenessMeasurement(
      LoopbackLine line, Browser browser, SimulatedTrafficFeed trafficFeed) {
    this.line = line;
    this.browser = browser;
    this.trafficFeed = trafficFeed;
  }

  void run(int notices, int tracks, int minutes) {
    declareNotices(notices);
    trafficFeed.start();
    LineApi south = line.node(LoopbackLine.SOUTH).api();
    LoopbackLine.await(() -> south.traffic().trafficSummary().live() >= tracks * 99L / 100);
    System.out.printf(
        "%,d notices, %,d live tracks at 1 Hz%n",
        south.notices().notices(false).size(), south.traffic().trafficSummary().live());
    measurePage("/", minutes);
    measurePage("/traffic", Math.min(minutes, TRAFFIC_PAGE_MAX_MINUTES));
  }

  /** Declares notices on a grid, half for each party, all starting in ten minutes. */
  private void declareNotices(int notices) {
    Instant start = Instant.now().truncatedTo(ChronoUnit.MINUTES).plus(10, ChronoUnit.MINUTES);
    for (int i = 0; i < notices; i++) {
      String party = i % 2 == 0 ? LoopbackLine.NORTH : LoopbackLine.SOUTH;
      int row = i / 50;
      double lat = 40 + row * 0.25;
      double lng = i % 50 * 0.5;
      LoopbackLine.requireDone(
          line.node(party)
              .api()
              .submit(
                  NoticeRequest.Declare.builder("transit")
                      .label("F" + i)
                      .volumes(
                          List.of(
                              new NoticeRequest.Volume(
                                  List.of(formatPosition(lat, lng)),
                                  "3 NM",
                                  "FL100",
                                  "FL120",
                                  start.toString(),
                                  start.plus(2, ChronoUnit.HOURS).toString(),
                                  null)))
                      .build()));
    }
    LineApi south = line.node(LoopbackLine.SOUTH).api();
    LoopbackLine.await(() -> south.notices().notices(false).size() >= notices);
  }

  private static String formatPosition(double lat, double lng) {
    return String.format(
        java.util.Locale.ROOT,
        "N %02d %04.1f E %03d %04.1f",
        (int) lat,
        lat % 1 * 60,
        (int) lng,
        lng % 1 * 60);
  }

  private void measurePage(String path, int minutes) {
    Page page = Screens.openSignedInPage(line, browser, LoopbackLine.SOUTH, TIMING_SCRIPT);
    page.navigate(line.address(LoopbackLine.SOUTH) + path);
    if (path.equals("/")) {
      page.locator("#chart[data-tracked]").waitFor();
    }
    CDPSession session = page.context().newCDPSession(page);
    session.send("HeapProfiler.enable");
    page.waitForTimeout(10_000); // Let the initial requests finish.
    page.evaluate("() => { waited.length = painted.length = 0; }");
    printMemory(page, session, path, "begin");
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
    long next = System.nanoTime() + MEMORY_SAMPLE_INTERVAL_NS * minutes;
    while (System.nanoTime() < end) {
      page.keyboard().press("Shift");
      page.waitForTimeout(KEY_PRESS_INTERVAL_MS);
      if (System.nanoTime() >= next) {
        printMemory(page, session, path, "later");
        next += MEMORY_SAMPLE_INTERVAL_NS * minutes;
      }
    }
    printMemory(page, session, path, "end");
    printPercentiles(path + ": key press to handler", page, "waited");
    printPercentiles(path + ": key press to next frame", page, "painted");
    page.context().close();
  }

  private static void printMemory(Page page, CDPSession session, String path, String phase) {
    session.send("HeapProfiler.collectGarbage");
    JsonObject heap = session.send("Runtime.getHeapUsage");
    JsonObject nodes = session.send("Memory.getDOMCounters");
    System.out.printf(
        "%-10s %-6s heap %6.1f MiB, %,d nodes, %,d listeners; page %,d KiB of HTML%n",
        path,
        phase,
        heap.get("usedSize").getAsDouble() / (1 << 20),
        nodes.get("nodes").getAsLong(),
        nodes.get("jsEventListeners").getAsLong(),
        page.content().length() >> 10);
  }

  private static void printPercentiles(String label, Page page, String name) {
    List<?> ms = (List<?>) page.evaluate("() => window." + name);
    long[] ns =
        ms.stream().mapToLong(each -> (long) (((Number) each).doubleValue() * 1e6)).toArray();
    Percentiles times = new Percentiles(ns);
    System.out.printf(
        "%-44s p50 %,6.0f ms, p99 %,6.0f ms (%d samples)%n",
        label, times.p50Ms(), times.p99Ms(), ns.length);
  }
}
