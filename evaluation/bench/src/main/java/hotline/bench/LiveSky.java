package hotline.bench;

import hotline.api.view.traffic.FeedKind;
import hotline.connectors.spi.TrackRelay;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.watch.feed.FeedDriver;
import hotline.node.watch.feed.Feeds;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.watch.Situation;
import java.io.IOException;
import java.net.DatagramSocket;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the delay from an aircraft's position report to the resulting proximity alert. Reports
 * are sent once a second as CAT062 over loopback UDP to the node's traffic monitoring, which runs
 * in the same process.
 *
 * <p>The background traffic has no conflicts: it flies in level layers 2,000 ft apart, each a grid
 * with 30 km spacing and a common velocity. Every second, {@link #NEW_PAIRS_PER_SECOND} new pairs
 * of aircraft appear 20 s before they lose separation, which raises an alert immediately. The delay
 * runs from sending the report of the pair's second aircraft until the alert can be read.
 */
public final class LiveSky {
  private static final int NEW_PAIRS_PER_SECOND = 10;
  private static final int TRACKS_PER_LAYER = 10_000;
  private static final int TICKS_PER_SECOND = 100;
  private static final int WARM_UP_S = 15;
  private static final double SPEED_MPS = 230;
  private static final double DEGREES_PER_M = 1 / 111_000.0;
  private static final int PAIR_LIFETIME_S = 8;
  private static final int FIRST_PAIR_ADDRESS = 0xA00000;

  private final int trackCount;
  private final int durationS;
  private final int port;
  private final Cat062Sender sender;
  private final Map<String, Long> sendTimeNsByAddress = new ConcurrentHashMap<>();
  private final Map<Long, Long> delayNsByAlertNumber = new ConcurrentHashMap<>();

  private LiveSky(int trackCount, int durationS, DatagramSocket socket, int port) {
    this.trackCount = trackCount;
    this.durationS = durationS;
    this.port = port;
    this.sender = new Cat062Sender(socket, port);
  }

  /**
   * Runs the benchmark. Usage: {@code LiveSky [TRACKS [SECONDS]]}. The defaults are 10,000 aircraft
   * tracks and 45 seconds, of which the first 15 are warm-up.
   */
  public static void main(String[] args) throws IOException {
    int trackCount = args.length > 0 ? Integer.parseInt(args[0]) : 10_000;
    int seconds = args.length > 1 ? Integer.parseInt(args[1]) : 45;
    int port = LoopbackLine.freePort();
    try (DatagramSocket socket = new DatagramSocket()) {
      new LiveSky(trackCount, seconds, socket, port).run();
    }
  }

  private void run() throws IOException {
    FeedConfig feed = new FeedConfig("radar", FeedKind.CAT062, "127.0.0.1:" + port, null, 1, true);
    LiveTraffic[] traffic = new LiveTraffic[1];
    try (LiveTraffic live =
        new LiveTraffic(
            new Feeds(
                InstantSource.system(),
                Threads.system(),
                FeedDriver.OWN_THREAD,
                _ -> new TrackRelay()),
            InstantSource.system(),
            Threads.system(),
            new Warnings(InstantSource.system(), () -> {}),
            () -> onPictureChanged(traffic[0]))) {
      traffic[0] = live;
      live.configure(
          new TrafficConfig(
              List.of(feed),
              TrafficConfig.DEFAULT_MINIMA,
              TrafficConfig.DEFAULT_JITTER_FT,
              TrafficConfig.DEFAULT_LOOK_AHEAD_S,
              ConformanceConfig.DEFAULT));
      long startNs = System.nanoTime();
      for (int second = 0; second < durationS; second++) {
        for (int tick = 0; tick < TICKS_PER_SECOND; tick++) {
          long dueNs =
              startNs
                  + TimeUnit.SECONDS.toNanos(second)
                  + tick * (1_000_000_000L / TICKS_PER_SECOND);
          LockSupport.parkNanos(dueNs - System.nanoTime());
          sendReports(second, tick);
        }
      }
      printResults(live);
    }
  }

  private void onPictureChanged(LiveTraffic live) {
    long now = System.nanoTime();
    for (Situation each : live.picture().situations()) {
      Long sent = sendTimeNsByAddress.get(each.second());
      if (sent != null) {
        delayNsByAlertNumber.putIfAbsent(each.number(), now - sent);
      }
    }
  }

  private void printResults(LiveTraffic live) {
    TrafficPicture.Totals picture = live.picture().totals();
    var health = live.feeds().feedStatusViews().getFirst();
    long[] sorted =
        delayNsByAlertNumber.values().stream().mapToLong(each -> each).sorted().toArray();
    if (sorted.length == 0) {
      System.out.printf(
          "%,d tracks: no alert; %s; complete %b%n", trackCount, health, picture.isComplete());
      return;
    }
    System.out.printf(
        "%,d tracks at 1 Hz for %d s: %d alerts of %d, delay p50 %,d ms, p99 %,d ms, max %,d ms;"
            + " watched %,d, reports %,d, dropped %,d, complete %b%n",
        trackCount,
        durationS,
        sorted.length,
        sendTimeNsByAddress.size(),
        toMillis(sorted[sorted.length / 2]),
        toMillis(sorted[(int) (sorted.length * 0.99)]),
        toMillis(sorted[sorted.length - 1]),
        picture.watched(),
        health.reports(),
        health.dropped(),
        picture.isComplete());
  }

  private static long toMillis(long ns) {
    return TimeUnit.NANOSECONDS.toMillis(ns);
  }

  private void sendReports(int second, int tick) throws IOException {
    int tracksPerTick = Math.ceilDiv(trackCount, TICKS_PER_SECOND);
    double distanceM = SPEED_MPS * second;
    for (int i = tick * tracksPerTick; i < Math.min(trackCount, (tick + 1) * tracksPerTick); i++) {
      int indexInLayer = i % TRACKS_PER_LAYER;
      int side = (int) Math.ceil(Math.sqrt(Math.min(trackCount, TRACKS_PER_LAYER)));
      double lat = 35 + (indexInLayer / side) * 30_000 * DEGREES_PER_M;
      double lng =
          (indexInLayer % side * 30_000 + distanceM)
              * DEGREES_PER_M
              / Math.cos(Math.toRadians(lat));
      sender.addRecord(i, lat, lng, SPEED_MPS, 20_000 + 2_000 * (i / TRACKS_PER_LAYER));
    }
    sendConflictingPairs(second, tick);
    sender.flush();
  }

  /**
   * Sends position reports for pairs of aircraft that approach head-on at 460 m/s, starting about
   * 10 NM apart. Both aircraft of a pair are reported together.
   */
  private void sendConflictingPairs(int second, int tick) throws IOException {
    for (int age = 0; age < PAIR_LIFETIME_S && second - age >= WARM_UP_S; age++) {
      for (int p = 0; p < NEW_PAIRS_PER_SECOND; p++) {
        if ((p * TICKS_PER_SECOND / NEW_PAIRS_PER_SECOND + 7 * (second - age)) % TICKS_PER_SECOND
            != tick) {
          continue;
        }
        int number = FIRST_PAIR_ADDRESS + 2 * (NEW_PAIRS_PER_SECOND * (second - age) + p);
        double lat = -40 + 3 * p;
        double lng = (second - age) % 300 * 0.5 - 70;
        double gapM = 9_260 + 460.0 * (20 - age);
        sender.addRecord(number, lat, lng, SPEED_MPS, 30_000);
        if (age == 0) {
          sendTimeNsByAddress.put(Integer.toHexString(number + 1), System.nanoTime());
        }
        double lngOther = lng + gapM * DEGREES_PER_M / Math.cos(Math.toRadians(lat));
        sender.addRecord(number + 1, lat, lngOther, -SPEED_MPS, 30_000);
      }
    }
  }
}
