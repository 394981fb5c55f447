package hotline.node.peer;

import hotline.node.peer.PeerEndpoints.PeerReply;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes calls with bounded time and size to web servers that are not Hotline nodes, such as
 * witnesses and feeds.
 */
public final class HttpCalls {
  private HttpCalls() {}

  /**
   * Sends a request and reads at most {@code bytesMax + 1} bytes of the response. The timeout
   * covers the whole exchange. The HTTP client's own timeout ends when the headers arrive, so it
   * would let a server send the body arbitrarily slowly.
   */
  public static PeerReply send(
      HttpClient client, HttpRequest request, Duration timeout, int responseBytesMax)
      throws IOException {
    CompletableFuture<HttpResponse<byte[]>> future =
        client.sendAsync(request, _ -> new BoundedBody(responseBytesMax + 1));
    try {
      HttpResponse<byte[]> response = future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return new PeerReply(
          response.statusCode(),
          response.headers().firstValue("Content-Type").orElse(""),
          response.body());
    } catch (TimeoutException e) {
      future.cancel(true);
      throw new IOException("no answer within " + timeout.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      throw cause instanceof IOException known && known.getMessage() != null
          ? known
          : new IOException(
              cause instanceof ConnectException
                  ? "cannot connect to the server"
                  : "the call failed",
              cause);
    } catch (InterruptedException e) {
      future.cancel(true);
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
