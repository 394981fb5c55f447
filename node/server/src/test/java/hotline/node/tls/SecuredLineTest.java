package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Certainty;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.node.keys.LineFolder;
import hotline.node.wiring.Node;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a line over mutual TLS from end to end, including the replacement of a certificate
 * authority at run time.
 */
@GateTest
@RealTime
class SecuredLineTest {
  private static final MessageRequest.Send STOP_REQUEST =
      MessageRequest.Send.toAll(MessageKind.STOP, null, null);

  @TempDir private Path tempFolder;
  private TlsNodePair line;

  @BeforeEach
  void startLine() throws IOException {
    line = new TlsNodePair(tempFolder).start();
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  @Test
  void termsNoticesAndStopWorkOverMutualTls() throws Exception {
    line.agreeOnTerms();
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(600);
    for (String party : List.of(NORTH, SOUTH)) {
      assertSucceeded(
          line.api(party)
              .submit(
                  NoticeRequest.Declare.builder("transit")
                      .label("TEST01")
                      .volumes(
                          List.of(
                              new NoticeRequest.Volume(
                                  List.of("47.0 N 8.0 E"),
                                  "5 NM",
                                  "10000 ft STD",
                                  "12000 ft STD",
                                  start.toString(),
                                  start.plusSeconds(600).toString(),
                                  null)))
                      .build()));
    }
    for (String party : List.of(NORTH, SOUTH)) {
      line.waitUntil(
          () ->
              line.api(party).conflicts().conflicts(false).stream()
                  .anyMatch(each -> each.certainty() == Certainty.EXACT),
          "the details are disclosed to " + party);
    }
    Reply stop = assertSucceeded(line.api(SOUTH).submit(STOP_REQUEST));
    line.waitUntil(
        () -> !line.api(NORTH).messages().alarms().isEmpty(), "the STOP alarms at north");
    String id = Optional.ofNullable(stop.id()).orElseThrow();
    line.waitUntil(
        () ->
            line.api(NORTH).record().inclusionProof(id).isPresent()
                && hasConfirmedAllEntries(NORTH)
                && hasConfirmedAllEntries(SOUTH),
        "both nodes have confirmed all entries");
    for (String party : List.of(NORTH, SOUTH)) {
      assertThat(line.api(party).line().troubles()).isEmpty();
    }
  }

  /** A STOP must raise an alarm even if one node's clock is wrong by an hour. */
  @Test
  void wrongClockDoesNotSuppressAStop() throws Exception {
    line.agreeOnTerms();
    for (Duration offset : List.of(Duration.ofMinutes(-61), Duration.ofMinutes(61))) {
      line.stop(SOUTH);
      line.start(SOUTH, () -> Instant.now().plus(offset));
      String fromSouth =
          Optional.ofNullable(assertSucceeded(line.api(SOUTH).submit(STOP_REQUEST)).id())
              .orElseThrow();
      line.waitUntil(
          () -> hasUnacknowledgedAlarm(NORTH, fromSouth),
          "south's STOP alarms at north, " + offset);
      String fromNorth =
          Optional.ofNullable(assertSucceeded(line.api(NORTH).submit(STOP_REQUEST)).id())
              .orElseThrow();
      line.waitUntil(
          () -> hasUnacknowledgedAlarm(SOUTH, fromNorth),
          "north's STOP alarms at south, " + offset);
    }
  }

  private boolean hasUnacknowledgedAlarm(String party, String id) {
    return line.api(party).messages().alarms().stream()
        .anyMatch(each -> each.id().equals(id) && each.alarm() == MessageAlarm.UNACCEPTED);
  }

  private boolean hasConfirmedAllEntries(String party) {
    var record = line.api(party).line().record();
    return record.size() == record.confirmedSize();
  }

  /**
   * The key of South's certificate authority has been stolen. As soon as North imports South's new
   * party file, it must reject certificates from the old authority.
   */
  @Test
  void newPartyFileReplacesAuthorityWithoutRestart() throws Exception {
    line.agreeOnTerms();
    Path south = line.dataFolder(SOUTH);
    HttpClient thief = clientWithStolenTlsFiles();
    assertThat(getStatusCode(thief, checkpointRequest(NORTH).uri())).isEqualTo(200);
    line.stop(SOUTH);
    Files.move(south.resolve("tls"), tempFolder.resolve("old"));
    line.start(SOUTH);
    Reply queued = line.api(NORTH).submit(STOP_REQUEST);
    line.waitUntil(
        () -> line.hasWarning(NORTH, "tls-south", "not issued by"),
        "North warns of the changed authority");
    var _ = new LineFolder(line.dataFolder(NORTH)).importPartyFile(line.exportPartyFile(SOUTH));
    line.waitUntil(() -> line.hasNoWarning(NORTH, "tls-south"), "North accepts the new party file");
    line.waitUntil(() -> !line.api(SOUTH).messages().alarms().isEmpty(), "the queued STOP arrives");
    assertThat(queued.done()).isTrue();
    // North must reject the stolen key on the thief's existing connection as well as on a new one.
    line.waitUntil(() -> !canFetchCheckpointFromNorth(thief), "the stolen key is rejected");
    thief.shutdownNow();
  }

  private boolean canFetchCheckpointFromNorth(HttpClient client) {
    try {
      return getStatusCode(client, checkpointRequest(NORTH).uri()) == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns a client that has a copy of South's TLS files and trusts North. */
  private HttpClient clientWithStolenTlsFiles() throws IOException {
    Path data = tempFolder.resolve("thief");
    Files.createDirectories(data.resolve("tls"));
    for (String file : List.of("ca.crt", "node.pem")) {
      Files.copy(
          line.dataFolder(SOUTH).resolve("tls").resolve(file),
          data.resolve("tls").resolve(file),
          StandardCopyOption.COPY_ATTRIBUTES);
    }
    var _ = new LineFolder(data).importPartyFile(line.exportPartyFile(NORTH));
    return HttpClient.newBuilder().sslContext(ClientTls.contextForNode(data)).build();
  }

  private HttpRequest checkpointRequest(String party) {
    return HttpRequest.newBuilder(line.peerUri(party).resolve("/peer/v1/record/checkpoint"))
        .build();
  }

  @Test
  void peerPortServesOnlyPeerApiAndWebPortServesOnlyPages() throws Exception {
    try (HttpClient south =
        HttpClient.newBuilder()
            .sslContext(ClientTls.contextForNode(line.dataFolder(SOUTH)))
            .build()) {
      line.awaitFirstCheckpoint();
      assertThat(getStatusCode(south, checkpointRequest(NORTH).uri())).isEqualTo(200);
      for (String path : List.of("/", "/line/v1/line", "/peer/v1/keys", "/peer/v2/urgent")) {
        assertThat(getStatusCode(south, line.peerUri(NORTH).resolve(path))).as(path).isEqualTo(404);
      }
    }
    Node north = Optional.ofNullable(line.nodes.get(NORTH)).orElseThrow();
    URI page = URI.create(north.address());
    assertThat(page.getScheme()).isEqualTo("https");
    try (HttpClient officer =
        HttpClient.newBuilder()
            .sslContext(
                ClientTls.contextTrustingAuthority(
                    ClientTls.authorityCertificatePath(line.dataFolder(NORTH))))
            .build()) {
      HttpResponse<Void> opened =
          officer.send(
              HttpRequest.newBuilder(URI.create(north.pageLink()))
                  .header("Sec-Fetch-Site", "none")
                  .build(),
              HttpResponse.BodyHandlers.discarding());
      assertThat(opened.statusCode()).isEqualTo(303);
      assertThat(opened.headers().firstValue("Set-Cookie").orElseThrow())
          .contains("Secure", "HttpOnly", "SameSite=Strict");
      assertThat(opened.headers().firstValue("Strict-Transport-Security"))
          .as("HSTS would block plain HTTP on every other port of that host name")
          .isEmpty();
      assertThat(getStatusCode(officer, page.resolve("/peer/v1/record/checkpoint"))).isEqualTo(404);
      assertThat(getStatusCode(officer, page.resolve("/line/v1/line"))).isEqualTo(401);
    }
    try (HttpClient other =
        HttpClient.newBuilder()
            .sslContext(
                ClientTls.contextTrustingAuthority(
                    ClientTls.authorityCertificatePath(line.dataFolder(SOUTH))))
            .build()) {
      assertThatThrownBy(() -> getStatusCode(other, page)).isInstanceOf(IOException.class);
    }
  }

  private static int getStatusCode(HttpClient client, URI uri)
      throws IOException, InterruptedException {
    return client
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }
}
