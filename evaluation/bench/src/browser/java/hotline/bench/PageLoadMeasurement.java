package hotline.bench;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures how long the watch page takes to load with an empty browser cache, and the transfer size
 * of each page.
 *
 * <p>The page is <em>usable</em> when its scripts have run and its keys work, and <em>drawn</em>
 * when the map shows land.
 */
final class PageLoadMeasurement {
  private static final int REPETITIONS = 9;
  private static final List<String> PAGE_PATHS =
      List.of(
          "/",
          "/flights",
          "/messages",
          "/traffic",
          "/status",
          "/terms",
          "/terms/draft",
          "/notices/new",
          "/notices/import",
          "/messages/new",
          "/incidents",
          "/breaches",
          "/third",
          "/record",
          "/paper",
          "/watch",
          "/replay",
          "/group");
  private static final String TIMING_SCRIPT =
      """
      () => {
        const all = [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")];
        const page = performance.getEntriesByType("navigation")[0];
        return { usable: page.domContentLoadedEventEnd, files: all.length,
                 bytes: all.reduce((sum, one) => sum + (one.name.includes(".json") && !one.name.includes("world") ? 0 : one.transferSize), 0) };
      }\
      """;

  private final LoopbackLine line;
  private final Browser browser;

  PageLoadMeasurement(LoopbackLine line, Browser browser) {
    this.line = line;
    this.browser = browser;
  }

  void run() {
    List<Double> usableMs = new ArrayList<>();
    List<Double> drawnMs = new ArrayList<>();
    for (int i = 0; i < REPETITIONS; i++) {
      long startNs = System.nanoTime();
      Page page = Screens.openSignedInPage(line, browser, LoopbackLine.NORTH);
      page.locator("#chart[data-land=drawn]").waitFor();
      drawnMs.add((System.nanoTime() - startNs) / 1e6);
      usableMs.add(readPageMetric(page, "usable"));
      page.context().close();
    }
    System.out.printf(
        "first page with an empty cache, median of %d (maximum): usable %,.0f (%,.0f) ms, map drawn"
            + " %,.0f (%,.0f) ms%n",
        REPETITIONS, median(usableMs), usableMs.getLast(), median(drawnMs), drawnMs.getLast());
    for (String path : PAGE_PATHS) {
      printTransferSize(path);
    }
  }

  /** Prints the transfer size of a page, using a new browser context so that nothing is cached. */
  private void printTransferSize(String path) {
    Page signInPage = Screens.openSignedInPage(line, browser, LoopbackLine.NORTH);
    var storageState = signInPage.context().storageState();
    signInPage.context().close();
    try (var context =
        browser.newContext(
            new Browser.NewContextOptions()
                .setStorageState(storageState)
                .setViewportSize(1_440, 900))) {
      Page page = context.newPage();
      page.navigate(line.northAddress() + path);
      if (path.equals("/")) {
        page.locator("#chart[data-land=drawn]").waitFor();
      }
      // Wait for the fonts, which the browser downloads after the page itself.
      page.waitForTimeout(500);
      System.out.printf(
          "transfer size of %-16s %5.0f KiB in %.0f files%n",
          path, readPageMetric(page, "bytes") / 1024, readPageMetric(page, "files"));
    }
  }

  private static double readPageMetric(Page page, String name) {
    Map<?, ?> timings = (Map<?, ?>) page.evaluate(TIMING_SCRIPT);
    return timings.get(name) instanceof Number found ? found.doubleValue() : Double.NaN;
  }

  private static double median(List<Double> values) {
    values.sort(null);
    return values.get(values.size() / 2);
  }
}
