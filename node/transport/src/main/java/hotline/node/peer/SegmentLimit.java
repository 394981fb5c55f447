package hotline.node.peer;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.Socket;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of a TCP connection's segments, so that it works on a path that silently drops
 * large packets. The limit is announced when the connection is opened, so the other end obeys it
 * too, whatever software it runs.
 *
 * <p>Java offers neither the option {@code TCP_MAXSEG} nor a socket's file descriptor. This class
 * therefore finds the descriptor by the socket's local port, and calls the C library. It has an
 * effect only on Linux, and is thread-safe.
 */
final class SegmentLimit {
  /** The segment size that gives IPv4 packets of 576 bytes, which every host must accept. */
  static final int SEGMENT_BYTES_MAX = 536;

  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int IPPROTO_TCP = 6;
  private static final int TCP_MAXSEG = 2;
  private static final int SOCKET_ADDRESS_BYTES = 128;
  private static final int PORT_OFFSET = 2;

  /** The search usually ends much earlier, because a new socket gets the lowest free descriptor. */
  private static final int DESCRIPTORS_MAX = 65_536;

  private static final AtomicBoolean FAILURE_LOGGED = new AtomicBoolean();

  private SegmentLimit() {}

  /** The functions of the C library, which are linked when they are first needed. */
  private static final class Libc {
    static final MethodHandle GETSOCKNAME = link("getsockname", JAVA_INT, ADDRESS, ADDRESS);
    static final MethodHandle GETSOCKOPT =
        link("getsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    static final MethodHandle SETSOCKOPT =
        link("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);

    @SuppressWarnings("restricted") // Java has no API for this option.
    private static MethodHandle link(String name, MemoryLayout... parameters) {
      Linker linker = Linker.nativeLinker();
      return linker.downcallHandle(
          linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
    }
  }

  record TcpSocket(int descriptor, int segmentBytes) {}

  static boolean isSupported() {
    return "Linux".equals(System.getProperty("os.name"));
  }

  /**
   * Binds a new socket and limits its segments. If the limit cannot be set, the socket remains
   * usable without it.
   */
  static void applyTo(Socket socket) throws IOException {
    if (!isSupported()) {
      return;
    }
    socket.bind(null);
    try (Arena arena = Arena.ofConfined()) {
      int descriptor = find(socket.getLocalPort(), arena).descriptor();
      MemorySegment value = arena.allocateFrom(JAVA_INT, SEGMENT_BYTES_MAX);
      int result =
          (int)
              Libc.SETSOCKOPT.invokeExact(
                  descriptor, IPPROTO_TCP, TCP_MAXSEG, value, Integer.BYTES);
      if (result != 0) {
        throw new IOException("the system refused the option TCP_MAXSEG");
      }
    } catch (Throwable e) {
      if (!socket.isClosed() && FAILURE_LOGGED.compareAndSet(false, true)) {
        LoggerFactory.getLogger(SegmentLimit.class)
            .warn("cannot limit the size of packets; a path that drops large ones loses calls", e);
      }
    }
  }

  static TcpSocket find(int localPort, Arena arena) throws Throwable {
    MemorySegment address = arena.allocate(SOCKET_ADDRESS_BYTES, Long.BYTES);
    MemorySegment length = arena.allocate(JAVA_INT);
    MemorySegment value = arena.allocate(JAVA_INT);
    for (int descriptor = 0; descriptor < DESCRIPTORS_MAX; descriptor++) {
      length.set(JAVA_INT, 0, SOCKET_ADDRESS_BYTES);
      if ((int) Libc.GETSOCKNAME.invokeExact(descriptor, address, length) != 0
          || !hasPort(address, localPort)) {
        continue;
      }
      // This fails for a UDP socket that has the same port number.
      length.set(JAVA_INT, 0, Integer.BYTES);
      if ((int) Libc.GETSOCKOPT.invokeExact(descriptor, IPPROTO_TCP, TCP_MAXSEG, value, length)
          == 0) {
        return new TcpSocket(descriptor, value.get(JAVA_INT, 0));
      }
    }
    throw new IOException("no TCP socket has the local port " + localPort);
  }

  private static boolean hasPort(MemorySegment address, int port) {
    short family = address.get(JAVA_SHORT, 0);
    short actual = address.get(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), PORT_OFFSET);
    return (family == AF_INET || family == AF_INET6) && Short.toUnsignedInt(actual) == port;
  }
}
