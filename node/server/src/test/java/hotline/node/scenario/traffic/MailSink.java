package hotline.node.scenario.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An SMTP server on loopback that accepts every mail, and records its undecoded text. */
final class MailSink implements Closeable {
  private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  private final List<String> mails = new CopyOnWriteArrayList<>();

  MailSink() throws IOException {
    Thread.ofPlatform().daemon().start(this::serve);
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  List<String> mails() {
    return mails;
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
        reply(socket, "220 ready");
        for (String command = in.readLine(); command != null; command = in.readLine()) {
          if (command.equals("DATA")) {
            reply(socket, "354 continue");
            mails.add(String.join("\n", in.lines().takeWhile(each -> !each.equals(".")).toList()));
          }
          reply(socket, "250 accepted");
        }
      } catch (IOException _) {
        // The client has disconnected, or the server has been closed.
      }
    }
  }

  private static void reply(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\r\n").getBytes(ISO_8859_1));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
