package hotline.node.peer;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.1 connection to another party's node. One thread uses it at a time; any thread may
 * close it.
 */
final class PeerConnection {
  /** How long the TCP and TLS handshakes may make no progress. */
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  /** An upper bound on the number of bytes that the called node sends during a TLS handshake. */
  private static final int HANDSHAKE_RECEIVED_BYTES_MAX = 6_000;

  private static final String[] TLS_PROTOCOLS = {"TLSv1.3"};

  private final DeadlineSocket socket = new DeadlineSocket();
  private final long createdNs = System.nanoTime();
  private InputStream in = InputStream.nullInputStream();
  private OutputStream out = OutputStream.nullOutputStream();
  private volatile long lastUsedNs;

  /**
   * Connects, and completes the TLS handshake unless {@code tls} is null. A connection to another
   * machine has the {@link SegmentLimit}.
   */
  void open(URI address, @Nullable SSLContext tls) throws IOException {
    open(address, tls, !isLoopback(address));
  }

  static boolean isLoopback(URI address) {
    try {
      return InetAddress.getByName(address.getHost()).isLoopbackAddress();
    } catch (UnknownHostException _) {
      return false;
    }
  }

  void open(URI address, @Nullable SSLContext tls, boolean limitSegments) throws IOException {
    int defaultPort = tls == null ? 80 : 443;
    int port = address.getPort() < 0 ? defaultPort : address.getPort();
    socket.beginOperation(HANDSHAKE_TIMEOUT, HANDSHAKE_RECEIVED_BYTES_MAX);
    try {
      socket.setTcpNoDelay(true);
      if (limitSegments) {
        SegmentLimit.applyTo(socket);
      }
      socket.connect(new InetSocketAddress(address.getHost(), port));
      Socket outerSocket = socket;
      if (tls != null) {
        SSLSocket secured =
            (SSLSocket) tls.getSocketFactory().createSocket(socket, address.getHost(), port, true);
        secured.setEnabledProtocols(TLS_PROTOCOLS);
        secured.startHandshake();
        outerSocket = secured;
      }
      in = new BufferedInputStream(outerSocket.getInputStream());
      out = outerSocket.getOutputStream();
      lastUsedNs = System.nanoTime();
    } catch (IOException e) {
      throw closeAndDescribeFailure(e, HANDSHAKE_TIMEOUT);
    } finally {
      socket.endOperation();
    }
  }

  /**
   * Sends a request and reads the response.
   *
   * @param expectedResponseBytes the size of the longest legitimate response, including its headers
   * @throws SocketTimeoutException if the response made no progress within {@code timeout}, or is
   *     incomplete after {@code timeout} plus the time needed to transfer {@code
   *     expectedResponseBytes} at the lowest supported rate
   */
  HttpReply sendAndReadReply(
      byte[] request, Duration timeout, long expectedResponseBytes, int responseBodyBytesMax)
      throws IOException {
    socket.beginOperation(timeout, expectedResponseBytes);
    try {
      out.write(request);
      out.flush();
      HttpReply reply = HttpReply.read(in, responseBodyBytesMax);
      lastUsedNs = System.nanoTime();
      // Leftover bytes would be mistaken for the response to the next request.
      if (!reply.reusable() || in.available() > 0) {
        close();
      }
      return reply;
    } catch (IOException e) {
      throw closeAndDescribeFailure(e, timeout);
    } finally {
      socket.endOperation();
    }
  }

  /** Closes the connection, and returns an exception whose message an officer can read. */
  private IOException closeAndDescribeFailure(IOException cause, Duration timeout) {
    close();
    if (socket.hasTimedOut()) {
      return new SocketTimeoutException("no answer within " + timeout.toSeconds() + " s");
    }
    if (cause instanceof ConnectException || cause instanceof UnknownHostException) {
      return new IOException("cannot connect to the server", cause);
    }
    // A connection that is cut during the handshake must not be reported as a TLS error.
    Throwable underlying = cause instanceof SSLException ? cause.getCause() : cause;
    return underlying instanceof SocketException || underlying instanceof EOFException
        ? new IOException("the connection was closed", underlying)
        : cause;
  }

  /** Returns whether the peer has sent anything during the latest handshake or exchange. */
  boolean hasReceivedBytes() {
    return socket.hasReceivedBytes();
  }

  /** Returns the time since the attempt to connect began. */
  Duration age() {
    return Duration.ofNanos(System.nanoTime() - createdNs);
  }

  /** Returns when the latest handshake or exchange succeeded, by {@link System#nanoTime}. */
  long lastUsedNs() {
    return lastUsedNs;
  }

  boolean isClosed() {
    return socket.isClosed();
  }

  void close() {
    socket.abort();
  }
}
