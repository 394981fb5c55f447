package hotline.node.web.http;

import hotline.api.view.Content;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a large response in pieces, because the JDK copies whatever is written to a socket at once.
 * Each piece restarts the connection's stall timeout.
 */
final class ResponseStream extends OutputStream {
  static final int PIECE_BYTES = 64 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(ResponseStream.class);

  private final Exchange exchange;
  private boolean hasClientFailed;

  private ResponseStream(Exchange exchange) {
    this.exchange = exchange;
  }

  /**
   * Sends the content.
   *
   * @throws IOException if the content cannot be read, or the client has disconnected
   */
  static void send(Content content, Exchange exchange) throws IOException {
    ResponseStream stream = new ResponseStream(exchange);
    try {
      OutputStream buffered = new BufferedOutputStream(stream, PIECE_BYTES);
      content.writeTo(buffered);
      buffered.flush();
    } catch (IOException | RuntimeException e) {
      if (!stream.hasClientFailed) {
        LOG.error("a download was cut off, because its content could not be read", e);
      }
      throw new IOException("the response is incomplete", e);
    }
  }

  @Override
  public void write(int next) throws IOException {
    write(new byte[] {(byte) next}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      for (int done = 0; done < length; done += PIECE_BYTES) {
        exchange.write(ByteBuffer.wrap(bytes, offset + done, Math.min(PIECE_BYTES, length - done)));
      }
    } catch (IOException | RuntimeException e) {
      hasClientFailed = true;
      throw e;
    }
  }
}
