package hotline.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A simulated BaseStation receiver whose aircraft a test launches, steers and removes. */
final class SteeredTrafficFeed implements AutoCloseable {
  private static final int SPEED_KT = 76;
  private static final double TURN_DEGREES_PER_S = 12;

  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final CountDownLatch closedLatch = new CountDownLatch(1);
  private final List<Aircraft> flying = new CopyOnWriteArrayList<>();

  /** One aircraft. This class is thread-safe. */
  static final class Aircraft {
    private final String callSign;
    private double lat;
    private double lng;
    private double feet;
    private double track;
    private double remainingTurn;
    private int climbFpm;

    private Aircraft(String callSign, double lat, double lng, int feet, int track) {
      this.callSign = callSign;
      this.lat = lat;
      this.lng = lng;
      this.feet = feet;
      this.track = track;
    }

    synchronized void turnRight(int degrees) {
      remainingTurn = degrees;
    }

    synchronized void climb(int feetPerMinute) {
      climbFpm = feetPerMinute;
    }

    private synchronized void flyAndReport(double seconds, PrintStream out) {
      double turn = Math.min(remainingTurn, TURN_DEGREES_PER_S * seconds);
      remainingTurn -= turn;
      track = (track + turn) % 360;
      double degrees = SPEED_KT * seconds / 3_600 / 60;
      lat += degrees * Math.cos(Math.toRadians(track));
      lng += degrees * Math.sin(Math.toRadians(track)) / Math.cos(Math.toRadians(lat));
      feet += climbFpm * seconds / 60;
      String address = "4B%04X".formatted(callSign.hashCode() & 0xffff);
      out.printf(Locale.ROOT, "MSG,1,,,%s,,,,,,%s,,,,,,,,0,0,0,0%n", address, callSign);
      out.printf(
          Locale.ROOT, "MSG,3,,,%s,,,,,,,%.0f,,,%.5f,%.5f,,,0,0,0,0%n", address, feet, lat, lng);
      out.printf(
          Locale.ROOT,
          "MSG,4,,,%s,,,,,,,,%d,%d,,,%d,,0,0,0,0%n",
          address,
          SPEED_KT,
          (int) track,
          climbFpm);
    }
  }

  SteeredTrafficFeed() throws IOException {
    Thread.ofVirtual().start(this::streamReports);
  }

  /** Returns the lines of {@code hotline.toml} that configure this feed. */
  String feedConfiguration() {
    return "%n[feeds.tower]%nkind = \"sbs\"%nat = \"127.0.0.1:%d\"%n"
        .formatted(server.getLocalPort());
  }

  Aircraft launch(String callSign, double lat, double lng, int feet, int track) {
    Aircraft aircraft = new Aircraft(callSign, lat, lng, feet, track);
    flying.add(aircraft);
    return aircraft;
  }

  void remove(Aircraft aircraft) {
    flying.remove(aircraft);
  }

  private void streamReports() {
    try (Socket node = server.accept();
        PrintStream out =
            new PrintStream(node.getOutputStream(), true, StandardCharsets.US_ASCII)) {
      long lastNs = System.nanoTime();
      while (!closedLatch.await(1, TimeUnit.SECONDS)) {
        long nowNs = System.nanoTime();
        double seconds = (nowNs - lastNs) / 1e9;
        lastNs = nowNs;
        flying.forEach(each -> each.flyAndReport(seconds, out));
      }
    } catch (IOException | InterruptedException e) {
      // The connection was closed because the test has ended.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    closedLatch.countDown();
  }
}
