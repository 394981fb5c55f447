package hotline.bench;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import hotline.api.request.StatusRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.PartyState;
import hotline.api.view.traffic.FeedKind;
import hotline.console.Console;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Measures the delays that an officer experiences in the browser, using two real nodes and Chromium
 * on this machine. There are three benchmarks: the first page load and the page sizes; the time
 * from pressing the STOP key to the other party's alarm; and input delay and memory use with 5,000
 * tracks and 2,000 notices.
 */
public final class Screens {
  private static final int NOTICE_COUNT = 2_000;
  private static final int TRACK_COUNT = 5_000;

  private Screens() {}

  /**
   * Usage: {@code Screens [first] [alarm] [load] [--stops N] [--minutes N]}. If no benchmark is
   * named, all three run.
   */
  public static void main(String[] args) throws IOException {
    List<String> arguments = Arrays.asList(args);
    int stops = intOption(arguments, "--stops", 100);
    int minutes = intOption(arguments, "--minutes", 2);
    boolean runAll = Stream.of("first", "alarm", "load").noneMatch(arguments::contains);
    Path folder = Files.createTempDirectory("hotline-screens");
    int port = LoopbackLine.freePort();
    try (LoopbackLine line =
            LoopbackLine.open(folder.resolve("line"), Console::new, trafficConfig(port));
        Playwright playwright = createPlaywright();
        Browser browser = launchChromium(playwright)) {
      takeWatches(line);
      if (runAll || arguments.contains("first")) {
        new PageLoadMeasurement(line, browser).run();
      }
      if (runAll || arguments.contains("alarm")) {
        new AlarmLatencyMeasurement(line, browser).run(stops);
      }
      if (runAll || arguments.contains("load")) {
        try (DatagramSocket socket = new DatagramSocket();
            SimulatedTrafficFeed trafficFeed =
                new SimulatedTrafficFeed(new Cat062Sender(socket, port), TRACK_COUNT)) {
          new PageResponsivenessMeasurement(line, browser, trafficFeed)
              .run(NOTICE_COUNT, TRACK_COUNT, minutes);
        }
      }
    } finally {
      Load.deleteRecursively(folder);
    }
  }

  static int intOption(List<String> arguments, String flag, int defaultValue) {
    int flagIndex = arguments.indexOf(flag);
    return flagIndex < 0 ? defaultValue : Integer.parseInt(arguments.get(flagIndex + 1));
  }

  private static TrafficConfig trafficConfig(int port) {
    FeedConfig feed = new FeedConfig("radar", FeedKind.CAT062, "127.0.0.1:" + port, null, 1, true);
    return new TrafficConfig(
        List.of(feed),
        TrafficConfig.DEFAULT_MINIMA,
        TrafficConfig.DEFAULT_JITTER_FT,
        TrafficConfig.DEFAULT_LOOK_AHEAD_S,
        ConformanceConfig.DEFAULT);
  }

  static void takeWatches(LoopbackLine line) {
    for (String party : List.of(LoopbackLine.NORTH, LoopbackLine.SOUTH)) {
      LoopbackLine.requireDone(
          line.node(party).api().submit(new WatchRequest.Take("duty", "Officer")));
      LoopbackLine.requireDone(
          line.node(party)
              .api()
              .submit(
                  new StatusRequest.State(PartyState.IN_FORCE, null, null, "We are here.", null)));
    }
  }

  static Playwright createPlaywright() {
    return Playwright.create(
        new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
  }

  static Browser launchChromium(Playwright playwright) {
    return playwright.chromium().launch(chromiumOptions());
  }

  static BrowserType.LaunchOptions chromiumOptions() {
    Path chromium =
        Stream.of(System.getenv("CHROMIUM"), "/usr/bin/chromium", "/usr/bin/google-chrome")
            .filter(Objects::nonNull)
            .map(Path::of)
            .filter(Files::isExecutable)
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException("no Chromium: install it or set CHROMIUM"));
    return new BrowserType.LaunchOptions()
        .setExecutablePath(chromium)
        .setArgs(
            List.of(
                "--no-sandbox", "--disable-gpu", "--disable-quic", "--enable-precise-memory-info"));
  }

  /** Opens a party's node in a new browser context with an empty cache, using a one-time link. */
  static Page openSignedInPage(
      LoopbackLine line, Browser browser, String party, String... scripts) {
    var context = browser.newContext(new Browser.NewContextOptions().setViewportSize(1_440, 900));
    Page page = context.newPage();
    page.setDefaultTimeout(60_000);
    for (String script : scripts) {
      page.addInitScript(script);
    }
    page.navigate(line.node(party).pageLink());
    return page;
  }
}
