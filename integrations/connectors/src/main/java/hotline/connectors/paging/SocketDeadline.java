package hotline.connectors.paging;

import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Closes a socket when a time limit expires, so that no read or write on it can block for longer.
 *
 * <p>This class is not thread-safe.
 */
final class SocketDeadline implements AutoCloseable {
  private final Socket socket;
  private CompletableFuture<Socket> timer;

  SocketDeadline(Socket socket, Duration timeout) {
    this.socket = socket;
    timer = startTimer(socket, timeout);
  }

  private static CompletableFuture<Socket> startTimer(Socket socket, Duration timeout) {
    CompletableFuture<Socket> timer = new CompletableFuture<>();
    var _ =
        timer
            .completeOnTimeout(socket, timeout.toMillis(), TimeUnit.MILLISECONDS)
            .thenAccept(ReceiverEndpoint::closeQuietly);
    return timer;
  }

  /** Replaces the time limit with one that is counted from now. */
  void restart(Duration timeout) {
    timer.cancel(false);
    timer = startTimer(socket, timeout);
  }

  /** Closes the socket at once. */
  @Override
  public void close() {
    timer.complete(socket);
  }
}
