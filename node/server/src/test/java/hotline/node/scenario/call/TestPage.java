package hotline.node.scenario.call;

import hotline.node.wiring.Node;
import hotline.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Stands in for a page on a call. It uses the JDK's WebSocket client. */
public final class TestPage implements WebSocket.Listener {
  static final Await WAIT = Await.atMost(Duration.ofSeconds(60));

  public final List<String> texts = new CopyOnWriteArrayList<>();
  public final List<byte[]> packets = new CopyOnWriteArrayList<>();
  volatile boolean closed;
  private final ByteArrayOutputStream partialPacket = new ByteArrayOutputStream();
  private final StringBuilder partialText = new StringBuilder();

  /** Opens a session with a one-time link, and returns its cookie. The previous session ends. */
  public static String openSession(HttpClient client, Node node, String previousCookie)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.pageLink()))
            .header("Origin", node.address())
            .header("Cookie", previousCookie)
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return client
        .send(request, HttpResponse.BodyHandlers.discarding())
        .headers()
        .firstValue("Set-Cookie")
        .orElseThrow()
        .replaceAll(";.*", "");
  }

  public WebSocket connect(
      HttpClient client, Node node, String cookie, String origin, String path) {
    return client
        .newWebSocketBuilder()
        .header("Cookie", cookie)
        .header("Origin", origin)
        .buildAsync(URI.create(node.address().replace("http", "ws") + path), this)
        .join();
  }

  /** Returns 20 ms of mono Opus whose content identifies the packet. */
  public static byte[] speech(int number) {
    return ByteBuffer.allocate(60).put((byte) 0x78).putInt(number).array();
  }

  public static void speak(WebSocket socket, int number, byte[] opus) {
    socket
        .sendBinary(ByteBuffer.allocate(4 + opus.length).putInt(number).put(opus).flip(), true)
        .join();
  }

  /**
   * Speaks one packet into a call that may end at any moment. A node closes the socket after it has
   * announced the end of the call, and sending may fail only for that reason.
   */
  public void speakUnlessCallHasEnded(WebSocket socket, int number) {
    try {
      speak(socket, number, speech(number));
    } catch (CompletionException e) {
      WAIT.until(
          () -> texts.stream().anyMatch(text -> text.contains("\"type\":\"ended\"")),
          () -> "sending failed although the call has not ended: " + e);
    }
  }

  /** Returns the numbers of the packets that have arrived, as {@link #speech} encoded them. */
  public List<Integer> heardNumbers() {
    return packets.stream().map(each -> ByteBuffer.wrap(each).getInt(11)).toList();
  }

  @Override
  public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
    byte[] bytes = new byte[data.remaining()];
    data.get(bytes);
    partialPacket.writeBytes(bytes);
    if (last) {
      packets.add(partialPacket.toByteArray());
      partialPacket.reset();
    }
    socket.request(1);
    return null;
  }

  @Override
  public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
    partialText.append(data);
    if (last) {
      texts.add(partialText.toString());
      partialText.setLength(0);
    }
    socket.request(1);
    return null;
  }

  @Override
  public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
    closed = true;
    return null;
  }

  @Override
  public void onError(WebSocket socket, Throwable error) {
    closed = true;
  }
}
