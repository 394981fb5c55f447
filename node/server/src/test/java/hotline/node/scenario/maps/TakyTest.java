package hotline.node.scenario.maps;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.ConnectorRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.Await;
import hotline.testkit.FakeTakServer;
import hotline.testkit.FreePort;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a node against the TAK server taky, with the settings from the manual and a data package
 * that taky has made. A second client of the server plays the crew. The environment variable {@code
 * TAKY_BIN} names the folder of taky's commands.
 */
@LongTest
@RealTime
class TakyTest {
  private static final char[] PASSWORD = "atakatak".toCharArray();

  @TempDir private Path folder;

  /** Everything that the crew has received. */
  private final StringBuilder crewInput = new StringBuilder();

  private ProcessBuilder command(Path directory, String name, String... arguments) {
    String bin = System.getenv("TAKY_BIN");
    List<String> words = new ArrayList<>(List.of(bin == null ? name : bin + "/" + name));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("taky.log").toFile()));
  }

  private void takyctl(Path directory, String arguments) throws Exception {
    int exitCode = command(directory, "takyctl", arguments.split(" ", -1)).start().waitFor();
    assertThat(exitCode).as(Files.readString(folder.resolve("taky.log"))).isZero();
  }

  /** Returns the manual's settings, with only the server's address replaced. */
  private static String settingsFromManual(int port) throws IOException {
    return Pattern.compile("(?m)^    \\[(connectors|feeds)\\.tak]\n(    .+\n)+")
        .matcher(Files.readString(ProjectRoot.resolve("docs/operations/maps.md")))
        .results()
        .map(table -> table.group().replace("tak.example.org:8089", "localhost:" + port))
        .collect(Collectors.joining());
  }

  @Test
  void crewSeesFlightsAndStopsAndItsAircraftBecomesATrack() throws Exception {
    int port = FreePort.next();
    Path site = folder.resolve("site");
    takyctl(folder, "setup --host localhost --bind-ip 127.0.0.1 --public-ip 127.0.0.1 site");
    Path conf = site.resolve("taky.conf");
    Files.writeString(conf, Files.readString(conf).replace("port = 8089", "port = " + port));
    takyctl(site, "build_client hotline");
    takyctl(site, "build_client crew");
    Process taky = command(site, "taky").start();
    try (TwoNodes line = TwoNodes.inRealTime(folder);
        Socket crew = connectCrew(site, port)) {
      Files.copy(site.resolve("hotline.zip"), line.dataFolder(NORTH).resolve("hotline.zip"));
      NodeConfig config =
          NodeConfigFile.parse("party = 'north'\n" + settingsFromManual(port))
              .toNodeConfig(line.dataFolder(NORTH));
      line.northConnectors = config.connectors();
      line.northTrafficConfig = config.traffic();
      line.start().agreeOnTerms();
      assertSucceeded(line.north().submit(new ConnectorRequest.Test("tak")));
      awaitAtCrew(crew, "TEST of the connection from Hotline north");

      assertSucceeded(line.north().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 12_000, 2)));
      awaitAtCrew(crew, "type=\"u-d-f\"", "FL120-FL140");
      var distress = MessageRequest.Send.toAll(MessageKind.DISTRESS, "Fire & <smoke>", null);
      String id = assertSucceeded(line.south().submit(distress)).id();
      awaitAtCrew(crew, "type=\"b-a-o-tbl\"", "DISTRESS from south", "Fire &amp; &lt;smoke&gt;");
      assertSucceeded(line.south().submit(new MessageRequest.Lift(id)));
      awaitAtCrew(crew, "type=\"b-a-o-can\"", "DISTRESS from south is no longer in effect");
      String flight = line.north().notices().notices(false).getFirst().entity();
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ENDED, null)));
      awaitAtCrew(crew, "type=\"t-x-d-d\"", "<__forcedelete/>");

      String track = FakeTakServer.airTrack("crew-1", "RESCUE4", Instant.now(), 7.25);
      crew.getOutputStream().write(track.getBytes(StandardCharsets.UTF_8));
      line.waitUntil(() -> !line.north().traffic().tracks(10).isEmpty(), "the track appears");
      assertThat(line.north().traffic().tracks(10))
          .extracting(each -> each.callsign() + " " + each.geometricFt())
          .containsExactly("RESCUE4 6004");
      assertThat(line.north().connectors().connectorStatuses().getFirst().failed()).isZero();
    } finally {
      taky.destroyForcibly().waitFor();
    }
  }

  private void awaitAtCrew(Socket crew, String... parts) throws IOException {
    crew.setSoTimeout(30_000);
    byte[] chunk = new byte[4_096];
    while (!Stream.of(parts).allMatch(part -> crewInput.indexOf(part) >= 0)) {
      int length = crew.getInputStream().read(chunk);
      assertThat(length)
          .as("the server has closed the connection after %s", crewInput)
          .isPositive();
      crewInput.append(new String(chunk, 0, length, StandardCharsets.ISO_8859_1));
    }
  }

  private static Socket connectCrew(Path site, int port) throws Exception {
    KeyStore own = KeyStore.getInstance("PKCS12");
    try (ZipFile zip = new ZipFile(site.resolve("crew.zip").toFile())) {
      ZipEntry entry =
          zip.stream()
              .filter(each -> each.getName().matches(".*crew-.*p12"))
              .findAny()
              .orElseThrow();
      own.load(zip.getInputStream(entry), PASSWORD);
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(own, PASSWORD);
    KeyStore anchors = KeyStore.getInstance("PKCS12");
    anchors.load(null, null);
    try (InputStream in = Files.newInputStream(site.resolve("ssl/ca.crt"))) {
      anchors.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(anchors);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    Await.atMost(Duration.ofSeconds(60))
        .pollingEvery(Duration.ofMillis(100))
        .until(() -> isListening(port), "taky listens");
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
    socket.startHandshake();
    return socket;
  }

  private static boolean isListening(int port) {
    try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return probe.isConnected();
    } catch (IOException _) {
      return false;
    }
  }
}
