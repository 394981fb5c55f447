package hotline.node.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** One TLS connection to a port of this machine, on which a test decides every byte. */
final class RawHttpClient implements Closeable {
  private static final int CLOSE_OPCODE = 8;

  final SSLSocket socket;
  private final Socket transport;
  private final InputStream in;

  /** A response. The body is empty unless its length was declared. */
  record Response(String head, String body) {
    int status() {
      return Integer.parseInt(head.substring(9, 12));
    }

    /** Returns the value of a header, or an empty string. */
    String header(String name) {
      Matcher line = Pattern.compile("(?im)^" + name + ": (.*)$").matcher(head);
      return line.find() ? line.group(1) : "";
    }
  }

  RawHttpClient(SSLContext context, int port) throws IOException {
    transport = new Socket(InetAddress.getLoopbackAddress(), port);
    transport.setTcpNoDelay(true);
    transport.setSoTimeout(60_000);
    socket =
        (SSLSocket) context.getSocketFactory().createSocket(transport, "127.0.0.1", port, true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  RawHttpClient send(String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    return this;
  }

  Response call(String request) throws IOException {
    return send(request).readResponse();
  }

  Response readResponse() throws IOException {
    String head = readThrough("\r\n\r\n");
    String length = new Response(head, "").header("Content-Length");
    byte[] body = in.readNBytes(length.isEmpty() ? 0 : Integer.parseInt(length));
    return new Response(head, new String(body, ISO_8859_1));
  }

  String readThrough(String end) throws IOException {
    StringBuilder text = new StringBuilder();
    while (text.indexOf(end, text.length() - end.length()) < 0) {
      text.append((char) readByte());
    }
    return text.toString();
  }

  /** Reads a whole chunked body. It is empty if a stream has ended before its first event. */
  void skipChunkedBody() throws IOException {
    int size;
    do {
      size = Integer.parseInt(readThrough("\r\n").strip(), 16);
      in.skipNBytes(size + 2L);
    } while (size > 0);
  }

  /** Reads until the node closes the connection. */
  String readToEnd() throws IOException {
    return new String(in.readAllBytes(), ISO_8859_1);
  }

  /** Skips the messages of a WebSocket, and returns the code of its Close frame. */
  int readCloseCode() throws IOException {
    while (true) {
      int opcode = readByte() & 0x0f;
      int length = readByte();
      if (opcode == CLOSE_OPCODE) {
        return readByte() << 8 | readByte();
      }
      in.skipNBytes(length == 126 ? readByte() << 8 | readByte() : length);
    }
  }

  private int readByte() throws IOException {
    int next = in.read();
    if (next < 0) {
      throw new EOFException("the node has closed the connection");
    }
    return next;
  }

  /** Drops the connection without closing TLS, as a failing network does. */
  void reset() throws IOException {
    transport.setSoLinger(true, 0);
    transport.close();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
