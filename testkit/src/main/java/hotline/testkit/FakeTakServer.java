package hotline.testkit;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/**
 * A TAK server on loopback for one client at a time. It requires a client certificate, answers
 * pings and records all other events apart from self-reports. One self-signed certificate serves
 * both ends.
 *
 * <p>It identifies clients as OpenTAKServer 1.7.14 does. The first event with a {@code contact}
 * element is the identity of a connection, and its call sign belongs to that uid permanently.
 * Events without a valid identity are discarded, although pings are still answered.
 */
public final class FakeTakServer implements AutoCloseable {
  /** An event as it was received. */
  public record Event(String xml) {
    /** Evaluates an XPath expression relative to the event. It fails if the XML is malformed. */
    public String get(String xpath) {
      try {
        Document document =
            DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
        return XPathFactory.newDefaultInstance()
            .newXPath()
            .evaluate(xpath, document.getDocumentElement());
      } catch (IOException
          | SAXException
          | ParserConfigurationException
          | XPathExpressionException e) {
        throw new AssertionError("cannot evaluate " + xpath + " in " + xml, e);
      }
    }

    public boolean hasType(String type) {
      return xml.contains(" type=\"" + type + "\" how=");
    }
  }

  private final Path keyFile;
  private final SSLContext context;
  private final ServerSocket listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  private final List<Event> received = new CopyOnWriteArrayList<>();
  private final List<Event> identities = new CopyOnWriteArrayList<>();
  private final Map<String, String> uidsByCallsign = new ConcurrentHashMap<>();
  private volatile @Nullable Socket plainClient;
  private volatile @Nullable SSLSocket client;
  private volatile boolean reading = true;
  private volatile boolean ignoresNextPing;
  private volatile boolean echoesPings;
  private volatile boolean subscribed;
  private volatile Predicate<Event> rejected = _ -> false;

  /** Starts the server, with its key in {@code folder}. */
  public FakeTakServer(Path folder)
      throws IOException, GeneralSecurityException, InterruptedException {
    context = SelfSignedCertificate.createSslContext(folder);
    keyFile = folder.resolve("loopback.p12");
    Thread.ofPlatform().daemon().start(this::acceptClients);
  }

  /** Returns the settings of a connector to this server. */
  public Map<String, Object> settings() {
    return Map.of(
        "kind",
        "tak",
        "server",
        "127.0.0.1:" + listener.getLocalPort(),
        "certificate",
        keyFile.toString(),
        "truststore",
        keyFile.toString(),
        "password",
        "for-tests",
        "position",
        "46.95 N 7.45 E");
  }

  private void acceptClients() {
    while (!listener.isClosed()) {
      try {
        Socket plain = listener.accept();
        plainClient = plain;
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, null, true);
        socket.setNeedClientAuth(true);
        socket.startHandshake();
        client = socket;
        readEvents(socket.getInputStream());
      } catch (IOException _) {
        client = null; // The client has gone, or the server was closed.
      }
    }
  }

  private void readEvents(InputStream in) throws IOException {
    ByteArrayOutputStream piece = new ByteArrayOutputStream();
    boolean hasPinged = false;
    boolean isIdentified = false;
    boolean isIdentityValid = false;
    subscribed = false;
    for (int next = in.read(); next >= 0 && reading; next = in.read()) {
      piece.write(next);
      if (next == '>' && piece.toString(StandardCharsets.UTF_8).endsWith("</event>")) {
        Event event = new Event(piece.toString(StandardCharsets.UTF_8));
        piece.reset();
        if (rejected.test(event)) {
          disconnect();
          return;
        } else if (event.hasType("t-x-c-t") && ignoresNextPing) {
          ignoresNextPing = false;
        } else if (event.hasType("t-x-c-t")) {
          hasPinged = true;
          send(echoesPings ? event.xml() : "<event uid='takPong' type='t-x-c-t-r'></event>");
        } else {
          if (!isIdentified && event.xml().contains("<contact ")) {
            String uid = event.get("@uid");
            isIdentified = true;
            isIdentityValid =
                uidsByCallsign
                    .computeIfAbsent(event.get("detail/contact/@callsign"), _ -> uid)
                    .equals(uid);
            subscribed = isIdentityValid && hasPinged;
            identities.add(event);
          }
          if (isIdentityValid && !event.hasType("a-f-G")) {
            received.add(event);
          }
        }
      }
    }
  }

  /** Sets whether the server reads. If it does not, connections stay open without an answer. */
  public void setReading(boolean newReading) {
    reading = newReading;
  }

  /** Makes the server close the connection on every event that matches. */
  public void closeOn(Predicate<Event> newRejected) {
    rejected = newRejected;
  }

  /** Makes the server answer a ping by returning it unchanged, as OpenTAKServer does. */
  public void echoPings() {
    echoesPings = true;
  }

  /** Returns the event that identified each connection. */
  public List<Event> identities() {
    return List.copyOf(identities);
  }

  /**
   * Returns whether OpenTAKServer would reliably send traffic to the client. It sometimes does not
   * if the identity is the very first event of a connection.
   */
  public boolean isSubscribed() {
    return subscribed;
  }

  /** Makes the server leave the next ping unanswered. */
  public void ignoreNextPing() {
    ignoresNextPing = true;
  }

  public synchronized void send(String text) throws IOException {
    SSLSocket socket = client;
    if (socket == null) {
      throw new IOException("no client is connected");
    }
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the event of a helicopter that flies east at 60 m/s, at 1,830 m above the ellipsoid.
   */
  public static String airTrack(String uid, String callsign, Instant time, double lngDegrees) {
    return "<event version='2.0' uid='%s' type='a-f-A-M-H' how='m-g' time='%s' start='%2$s' stale='%s'>"
            .formatted(uid, time, time.plusSeconds(600))
        + "<point lat='46.5' lon='%s' hae='1830' ce='9999999' le='9999999'/>".formatted(lngDegrees)
        + "<detail><contact callsign='%s'/><track course='90' speed='60'/></detail></event>"
            .formatted(callsign);
  }

  /** Returns the events that have arrived since the last call of {@link #forget}, without pings. */
  public List<Event> received() {
    return List.copyOf(received);
  }

  public void forget() {
    received.clear();
  }

  /** Waits for the first event of the given type whose text contains {@code part}. */
  public Event await(String type, String part) {
    Predicate<Event> wanted = event -> event.hasType(type) && event.xml().contains(part);
    Await.atMost(Duration.ofSeconds(30))
        .until(
            () -> received.stream().anyMatch(wanted), () -> type + " " + part + " in " + received);
    return received.stream().filter(wanted).findFirst().orElseThrow();
  }

  /** Drops the current connection. */
  public void disconnect() throws IOException {
    Socket plain = plainClient;
    if (plain != null) {
      plain.close();
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    disconnect();
  }
}
