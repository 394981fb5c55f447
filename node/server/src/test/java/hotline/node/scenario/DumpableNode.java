package hotline.node.scenario;

import com.sun.management.HotSpotDiagnosticMXBean;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Runs South's node in a child process, so that a test can search its memory for leaked secrets.
 * The process prints {@code PORT n}, then reads folder paths from standard input and writes a
 * memory dump into each folder. It exits when its input is closed.
 */
final class DumpableNode {
  private static final int PAGE_BYTES = 4_096;
  private static final byte[] ZERO_PAGE = new byte[PAGE_BYTES];

  private DumpableNode() {}

  /** Runs the node. The arguments are the data folder and the address of North's node. */
  public static void main(String[] arguments) throws IOException {
    String settings = "party = 'south'\nhost = 'north'\nfollow = '" + arguments[1] + "'\n";
    try (Node node =
            Node.start(NodeConfigFile.parse(settings).toNodeConfig(Path.of(arguments[0])));
        BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      System.out.println("PORT " + node.httpPort());
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        dumpHeapAndMemory(Path.of(line));
        System.out.println("DUMPED");
      }
    }
  }

  private static void dumpHeapAndMemory(Path folder) throws IOException {
    boolean liveOnly = false;
    ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
        .dumpHeap(folder.resolve("heap.hprof").toString(), liveOnly);
    dumpMemory(folder.resolve("memory"));
  }

  /** Dumps all writable memory, on and off the heap, if the system provides {@code /proc}. */
  private static void dumpMemory(Path file) throws IOException {
    Path maps = Path.of("/proc/self/maps");
    if (!Files.exists(maps)) {
      return;
    }
    try (RandomAccessFile memory = new RandomAccessFile("/proc/self/mem", "r");
        OutputStream out = Files.newOutputStream(file)) {
      for (String line : Files.readAllLines(maps)) {
        String[] fields = line.split("[ -]", 4);
        if (fields[2].startsWith("rw")) {
          copyNonZeroPages(
              memory,
              Long.parseUnsignedLong(fields[0], 16),
              Long.parseUnsignedLong(fields[1], 16),
              out);
        }
      }
    }
  }

  private static void copyNonZeroPages(
      RandomAccessFile memory, long startAddress, long endAddress, OutputStream out)
      throws IOException {
    byte[] page = new byte[PAGE_BYTES];
    for (long address = startAddress; address < endAddress; address += PAGE_BYTES) {
      try {
        memory.seek(address);
        memory.readFully(page);
      } catch (IOException e) {
        // The region was unmapped meanwhile, or belongs to a device.
        return;
      }
      if (!Arrays.equals(page, ZERO_PAGE)) {
        out.write(page);
      }
    }
  }
}
