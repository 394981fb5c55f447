package hotline.bench;

import hotline.safetynet.SafetyNet;
import hotline.safetynet.backstop.Backstop;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.FeedOutages;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the processor time from reports to dangers with that of another release, from 0.7.0 on.
 * Both versions run in one process, each in its own class loader, and take turns with the same
 * traffic.
 *
 * <p>Each aircraft is reported once a second by every feed, and the watch runs twice a second, as
 * in a node. The backstop runs once a second if the version has one, and every 200th aircraft is
 * ours. The aircraft fly in all directions, at 20 levels over an area of the size of Europe.
 */
public final class LiveWatchCost {
  private static final int WARM_UP_S = 60;
  private static final int MEASURED_S = 120;

  private LiveWatchCost() {}

  /**
   * Runs the benchmark. Usage: {@code LiveWatchCost LIB [TRACKS [FEEDS]]}, where {@code LIB} is the
   * other release's folder of libraries. The defaults are 10,000 tracks and one feed.
   */
  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    if (args.length == 0 || !Files.isDirectory(Path.of(args[0]))) {
      throw new IllegalArgumentException("give the folder lib of the other release");
    }
    int tracks = args.length > 1 ? Integer.parseInt(args[1]) : 10_000;
    int feeds = args.length > 2 ? Integer.parseInt(args[2]) : 1;
    List<String> libraries;
    try (var files = Files.list(Path.of(args[0]))) {
      libraries = files.map(Path::toString).toList();
    }
    IntSupplier[] versions = {load(libraries, tracks, feeds), load(List.of(), tracks, feeds)};
    long[][] cpuNs = new long[2][MEASURED_S];
    int[] alerts = new int[2];
    for (int second = -WARM_UP_S; second < MEASURED_S; second++) {
      for (int turn = 0; turn < 2; turn++) {
        int version = Math.floorMod(second + turn, 2);
        long startNs = processCpuNs();
        alerts[version] = versions[version].getAsInt();
        cpuNs[version][Math.max(0, second)] = processCpuNs() - startNs;
      }
    }
    double otherMs = Arrays.stream(cpuNs[0]).average().orElseThrow() / 1e6;
    double thisMs = Arrays.stream(cpuNs[1]).average().orElseThrow() / 1e6;
    System.out.printf(
        "%,d tracks in %d feeds, processor time per second: other release %.1f ms (%d alerts),"
            + " this one %.1f ms (%d alerts), ratio %.2f%n",
        tracks, feeds, otherMs, alerts[0], thisMs, alerts[1], thisMs / otherMs);
  }

  /** Includes the time of the garbage collector. */
  private static long processCpuNs() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  /** Loads the workload with the given libraries ahead of the class path. */
  private static IntSupplier load(List<String> first, int tracks, int feeds)
      throws IOException, ReflectiveOperationException {
    List<String> paths = new ArrayList<>(first);
    paths.addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)));
    List<URL> urls = new ArrayList<>();
    for (String each : paths) {
      urls.add(Path.of(each).toUri().toURL());
    }
    boolean hasBackstop = first.isEmpty() || containsBackstop(urls.subList(0, first.size()));
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())
        .loadClass(Workload.class.getName())
        .asSubclass(IntSupplier.class)
        .getConstructor(int.class, int.class, boolean.class)
        .newInstance(tracks, feeds, hasBackstop);
  }

  private static boolean containsBackstop(List<URL> libraries) throws IOException {
    try (var loader = new URLClassLoader(libraries.toArray(URL[]::new), null)) {
      return loader.findResource(Backstop.class.getName().replace('.', '/') + ".class") != null;
    }
  }

  /** Plays the traffic second by second. Of the main watch, it uses only what 0.7.0 has. */
  public static final class Workload implements IntSupplier {
    private static final int OWN_EVERY = 200;
    private static final double KNOTS = 450;
    private static final double DEGREES_PER_S = KNOTS / 3_600 / 60;

    private final SafetyNet net = new SafetyNet(() -> {});
    private final int trackCount;
    private final String[] feeds;
    private final @Nullable Backstop backstop;
    private final Map<String, String> ours = new TreeMap<>();
    private final WatchSettings settings;
    private int second;

    /** Creates the traffic of the given number of aircraft and feeds. */
    public Workload(int trackCount, int feedCount, boolean hasBackstop) {
      backstop = hasBackstop ? new Backstop((_, _) -> OptionalInt.empty()) : null;
      for (int i = 0; i < trackCount; i += OWN_EVERY) {
        ours.put(TargetReport.hex(i + 1), TargetReport.hex(i + 1));
      }
      WatchSettings usual = WatchSettings.DEFAULT;
      settings =
          new WatchSettings(
              null,
              usual.jitterFt(),
              usual.lookAheadS(),
              usual.conformance(),
              Map.of(),
              List.copyOf(ours.keySet()),
              false);
      this.trackCount = trackCount;
      feeds = new String[feedCount];
      Arrays.setAll(feeds, i -> "feed" + i);
    }

    /** Plays one second, and returns the number of alerts so far. */
    @Override
    public int getAsInt() {
      long nowUs = 1_800_000_000_000_000L + ++second * 1_000_000L;
      List<TargetReport> reports =
          IntStream.range(0, trackCount).mapToObj(i -> report(i, nowUs)).toList();
      for (String feed : feeds) {
        reports.forEach(each -> net.tracks().hear(feed, each));
        if (backstop != null) {
          backstop.hear(new Backstop.Source(feed, false), reports);
        }
      }
      if (backstop != null) {
        var _ = backstop.check(nowUs, ours);
      }
      int _ = check(nowUs);
      return check(nowUs + 500_000);
    }

    private int check(long nowUs) {
      net.update(
          nowUs,
          0,
          settings,
          DeclaredPlans.NONE,
          FeedOutages.NONE,
          failure -> {
            throw failure;
          });
      return net.alerts().list().size();
    }

    private TargetReport report(int index, long nowUs) {
      SplittableRandom random = new SplittableRandom(index);
      double radians = random.nextDouble(2 * Math.PI);
      double lat = random.nextDouble(35, 60);
      double lng = random.nextDouble(-10, 35);
      lng += second * DEGREES_PER_S * Math.sin(radians) / Math.cos(Math.toRadians(lat));
      lat += second * DEGREES_PER_S * Math.cos(radians);
      return new TargetReport.Builder(nowUs)
          .aircraft(index + 1)
          .place(new Place(Math.round(lat * 1e9), Math.round(lng * 1e9)))
          .pressureFt(21_000 + index % 20 * 1_000)
          .motion(KNOTS, Math.toDegrees(radians))
          .climbFpm(0)
          .build();
    }
  }
}
