package hotline.node.web.http;

import hotline.api.view.Content;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.ServerResponse;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a large response in pieces, because the server copies whatever it is given at once. Each
 * piece restarts the connection's stall timeout.
 */
final class ResponseStream extends OutputStream {
  static final int PIECE_BYTES = 64 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(ResponseStream.class);

  private final OutputStream out;
  private final RequestReader reader;
  private boolean hasClientFailed;

  private ResponseStream(OutputStream out, RequestReader reader) {
    this.out = out;
    this.reader = reader;
  }

  /**
   * Sends the length and then the content. After a failure the connection is closed, so the client
   * receives fewer bytes than were announced, and cannot mistake them for the whole.
   */
  static void send(Content content, ServerResponse response, RequestReader reader) {
    response.contentLength(content.length());
    ResponseStream stream = new ResponseStream(response.outputStream(), reader);
    try {
      OutputStream buffered = new BufferedOutputStream(stream, PIECE_BYTES);
      content.writeTo(buffered);
      buffered.flush();
    } catch (IOException | RuntimeException e) {
      if (!stream.hasClientFailed) {
        LOG.error("a download was cut off, because its content could not be read", e);
      }
      throw new CloseConnectionException("the response is incomplete", e);
    }
    try {
      stream.out.close();
    } catch (IOException e) {
      throw new CloseConnectionException("the client disconnected", e);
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
        out.write(bytes, offset + done, Math.min(PIECE_BYTES, length - done));
        reader.onResponseProgress();
      }
    } catch (IOException | RuntimeException e) {
      hasClientFailed = true;
      throw e;
    }
  }
}
