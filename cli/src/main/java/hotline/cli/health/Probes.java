package hotline.cli.health;

import hotline.cli.print.QuantityText;
import hotline.node.site.ListenAddress;
import hotline.node.store.DiskReserve;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Short tests of the machine and its network. */
public final class Probes {
  /**
   * The connection timeout. It allows for a round trip of 2 s and two lost attempts, which TCP
   * repeats after 1 s and 3 s.
   */
  private static final int CONNECT_TIMEOUT_MS = 6_000;

  private static final long FREE_SPACE_FAIL_THRESHOLD_MIB =
      DiskReserve.LOW_SPACE_THRESHOLD_BYTES >> 20;
  private static final long FREE_SPACE_WARN_THRESHOLD_MIB = 2_048;
  private static final int SYNC_TEST_COUNT_MAX = 200;
  private static final long SYNC_TEST_DURATION_NS = 500_000_000;
  private static final long SYNCS_PER_SECOND_WARN_THRESHOLD = 100;

  /** The value that adjtimex(2) returns while the clock is not synchronised. */
  private static final int CLOCK_STATE_UNSYNCHRONISED = 5;

  /** A buffer size that exceeds the size of {@code struct timex}. */
  private static final int TIMEX_BUFFER_BYTES = 512;

  private Probes() {}

  /** Checks that a node could listen at this address. */
  public static HealthFinding checkPortFree(ListenAddress address) {
    String name = address.host() + ":" + address.port();
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getByName(address.host()), address.port()));
      return HealthFinding.passed("ports", name + " is free.");
    } catch (IOException e) {
      return HealthFinding.fail(
          "ports",
          "Cannot listen at " + name + ": " + e.getMessage() + ".",
          "Choose a free port and an address of this machine.");
    }
  }

  /** Returns whether this address accepts a TCP connection. No data is sent. */
  public static boolean isReachable(URI address) {
    int defaultPort = "https".equals(address.getScheme()) ? 443 : 80;
    int port = address.getPort() < 0 ? defaultPort : address.getPort();
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getByName(address.getHost()), port),
          CONNECT_TIMEOUT_MS);
      return true;
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }

  /** Checks that a time service synchronises the clock, as reported by the Linux kernel. */
  public static HealthFinding checkClock() {
    String now = "It is " + Instant.now().truncatedTo(ChronoUnit.SECONDS) + ". ";
    int state = clockState();
    return state >= 0 && state != CLOCK_STATE_UNSYNCHRONISED
        ? HealthFinding.passed("clock", now + "The clock is synchronised.")
        : HealthFinding.warn(
            "clock", now + "The system reports no time service.", "Run one, such as chrony.");
  }

  /**
   * Returns the clock state from adjtimex(2), or a negative number if it is unknown. A zero-filled
   * request changes nothing.
   */
  @SuppressWarnings("restricted") // Java has no API for adjtimex.
  private static int clockState() {
    try (Arena arena = Arena.ofConfined()) {
      Linker linker = Linker.nativeLinker();
      MethodHandle adjtimex =
          linker.downcallHandle(
              linker.defaultLookup().findOrThrow("adjtimex"),
              FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
      return (int) adjtimex.invokeExact(arena.allocate(TIMEX_BUFFER_BYTES, Long.BYTES));
    } catch (Throwable e) {
      return -1;
    }
  }

  /** Checks the free space on the disk that contains an existing folder. */
  public static HealthFinding checkDiskSpace(Path folder) throws IOException {
    long freeMib = Files.getFileStore(folder).getUsableSpace() >> 20;
    String detail = QuantityText.formatCount(freeMib) + " MiB are free.";
    if (freeMib >= FREE_SPACE_WARN_THRESHOLD_MIB) {
      return HealthFinding.passed("disk", detail);
    }
    return new HealthFinding(
        "disk",
        freeMib < FREE_SPACE_FAIL_THRESHOLD_MIB
            ? HealthFinding.Result.FAIL
            : HealthFinding.Result.WARN,
        detail,
        "Free some space outside the data folder, or enlarge the disk.");
  }

  /**
   * Measures the disk's sync rate by appending to a temporary file in an existing folder, for up to
   * half a second.
   */
  public static HealthFinding checkSyncRate(Path folder) throws IOException {
    Path file = Files.createTempFile(folder, ".sync-test", null);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
      long startNs = System.nanoTime();
      int syncs = 0;
      do {
        channel.write(ByteBuffer.allocate(512));
        channel.force(false);
        syncs++;
      } while (syncs < SYNC_TEST_COUNT_MAX && System.nanoTime() - startNs < SYNC_TEST_DURATION_NS);
      long perSecond = Math.round(syncs * 1e9 / (System.nanoTime() - startNs));
      String detail =
          "The disk performs " + QuantityText.formatCount(perSecond) + " syncs per second.";
      return perSecond >= SYNCS_PER_SECOND_WARN_THRESHOLD
          ? HealthFinding.passed("syncs", detail)
          : HealthFinding.warn(
              "syncs", detail, "Every statement waits for the disk. Use a local SSD.");
    }
  }
}
