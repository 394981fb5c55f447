package hotline.node.peer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.Test;

class HttpReplyTest {
  private static final int BODY_BYTES_MAX = 100;
  private static final String OK_STATUS_LINE = "HTTP/1.1 200 OK\r\n";
  private static final String CHUNKED_REPLY_HEAD =
      OK_STATUS_LINE + "Transfer-Encoding: chunked\r\n\r\n";
  private static final String CONTENT_LENGTH_REPLY =
      OK_STATUS_LINE + "Content-Length: 5\r\n\r\nhello";
  private static final String CHUNKED_REPLY =
      CHUNKED_REPLY_HEAD + "2;x=y\r\nhe\r\n3\r\nllo\r\n0\r\nA: b\r\n\r\n";

  /**
   * An input stream that returns a prefix and then repeats a text for ever. It fails the test if
   * the parser does not stop reading.
   */
  private static final class EndlessInputStream extends InputStream {
    private static final int MAX_BYTES_READ = 300_000;

    private final String prefix;
    private final String repeatedText;
    private int position;

    EndlessInputStream(String prefix, String repeatedText) {
      this.prefix = prefix;
      this.repeatedText = repeatedText;
    }

    @Override
    public int read() {
      if (position == MAX_BYTES_READ) {
        throw new AssertionError("the parser does not stop reading after " + prefix);
      }
      int at = position++;
      return at < prefix.length()
          ? prefix.charAt(at)
          : repeatedText.charAt((at - prefix.length()) % repeatedText.length());
    }

    @Override
    public int read(byte[] buffer, int offset, int length) {
      for (int i = 0; i < length; i++) {
        buffer[offset + i] = (byte) read();
      }
      return length;
    }
  }

  private static InputStream toInputStream(String text) {
    return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
  }

  private static HttpReply parseReply(String text) throws IOException {
    return HttpReply.read(toInputStream(text), BODY_BYTES_MAX);
  }

  @Test
  void readsConsecutiveRepliesFromOneConnection() throws IOException {
    InputStream in =
        toInputStream(
            CONTENT_LENGTH_REPLY + CHUNKED_REPLY + "HTTP/1.1 204\r\nRECORD-version:  v1 \r\n\r\n");
    for (String expected : List.of("hello", "hello")) {
      HttpReply reply = HttpReply.read(in, expected.length());
      assertThat(new String(reply.body(), ISO_8859_1)).isEqualTo(expected);
      assertThat(reply.reusable()).isTrue();
    }
    HttpReply last = HttpReply.read(in, 0);
    assertThat(last.status()).isEqualTo(204);
    assertThat(last.header("Record-Version")).contains("v1");
    assertThat(in.read()).isEqualTo(-1);
  }

  @Test
  void doesNotReuseAConnectionThatThePeerCloses() throws IOException {
    for (String text :
        List.of(
            OK_STATUS_LINE + "\r\nhello",
            OK_STATUS_LINE + "Connection: close\r\nContent-Length: 5\r\n\r\nhello",
            "HTTP/1.0 200 OK\r\nContent-Length: 5\r\n\r\nhello")) {
      HttpReply reply = parseReply(text);
      assertThat(reply.body()).as(text).hasSize(5);
      assertThat(reply.reusable()).as(text).isFalse();
    }
  }

  @Test
  void stopsOneByteAfterTheLimitOfAnOversizedBody() throws IOException {
    for (EndlessInputStream in :
        List.of(
            new EndlessInputStream(
                OK_STATUS_LINE + "Content-Length: 999999999999999999\r\n\r\n", "x"),
            new EndlessInputStream(OK_STATUS_LINE + "Content-Length: 4294967297\r\n\r\n", "x"),
            new EndlessInputStream(OK_STATUS_LINE + "\r\n", "x"),
            new EndlessInputStream(CHUNKED_REPLY_HEAD + "fffffffffffffff\r\n", "x"),
            new EndlessInputStream(CHUNKED_REPLY_HEAD, "1\r\nx\r\n"))) {
      HttpReply reply = HttpReply.read(in, BODY_BYTES_MAX);
      assertThat(reply.body()).as(in.prefix).hasSize(BODY_BYTES_MAX + 1);
      assertThat(reply.reusable()).as(in.prefix).isFalse();
    }
  }

  @Test
  void refusesEndlessLinesHeadersAndChunkExtensions() {
    for (EndlessInputStream in :
        List.of(
            new EndlessInputStream("HTTP/1.1 200 ", "x"),
            new EndlessInputStream("", "HTTP/1.1 100 Continue\r\n\r\n"),
            new EndlessInputStream(OK_STATUS_LINE + "A: ", "x"),
            new EndlessInputStream(OK_STATUS_LINE, "A: b\r\n"),
            new EndlessInputStream(CHUNKED_REPLY_HEAD, "0"),
            new EndlessInputStream(CHUNKED_REPLY_HEAD, "1;" + "x".repeat(4_000) + "\r\nx\r\n"),
            new EndlessInputStream(CHUNKED_REPLY_HEAD + "0\r\n", "A: b\r\n"))) {
      assertThatThrownBy(() -> HttpReply.read(in, BODY_BYTES_MAX))
          .as(in.prefix)
          .isInstanceOf(ProtocolException.class);
    }
  }

  @Test
  void refusesMalformedAndAmbiguousReplies() {
    for (String text :
        List.of(
            "\r\n",
            "SSH-2.0-server\r\n",
            "HTTP/2 200\r\n\r\n",
            "HTTP/1.1 2000 OK\r\n\r\n",
            OK_STATUS_LINE + "no colon\r\n\r\n",
            OK_STATUS_LINE + ": no name\r\n\r\n",
            OK_STATUS_LINE + "Content-Length: -1\r\n\r\n",
            OK_STATUS_LINE + "Content-Length: 1, 1\r\n\r\nx",
            OK_STATUS_LINE + "Content-Length: 99999999999999999999\r\n\r\n",
            OK_STATUS_LINE + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nxx",
            OK_STATUS_LINE + "Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
            OK_STATUS_LINE + "Transfer-Encoding: gzip\r\n\r\nx",
            CHUNKED_REPLY_HEAD + "-1\r\n",
            CHUNKED_REPLY_HEAD + "ffffffffffffffff\r\n",
            CHUNKED_REPLY_HEAD + "1\r\nxx\r\n0\r\n\r\n")) {
      assertThatThrownBy(() -> parseReply(text)).as(text).isInstanceOf(ProtocolException.class);
    }
  }

  @Test
  void truncatedReplyIsNeverAcceptedAsComplete() {
    for (String completeReply : List.of(CONTENT_LENGTH_REPLY, CHUNKED_REPLY)) {
      for (int length = 0; length < completeReply.length(); length++) {
        String text = completeReply.substring(0, length);
        assertThatThrownBy(() -> parseReply(text)).as(text).isInstanceOf(EOFException.class);
      }
    }
  }
}
