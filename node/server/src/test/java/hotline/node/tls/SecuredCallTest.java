package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.CallRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.Fallback;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.MessageKind;
import hotline.node.scenario.call.TestPage;
import hotline.node.wiring.Node;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.link.SimulatedLink;
import hotline.testkit.link.TcpRelay.NewConnectionPolicy;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests calls from page to page over TLS, on links that are restricted. */
@GateTest
@RealTime
class SecuredCallTest {
  private final SimulatedLink link = new SimulatedLink();
  private final List<HttpClient> clients = new ArrayList<>();
  private final List<WebSocket> sockets = new ArrayList<>();
  private final List<TestPage> pages = List.of(new TestPage(), new TestPage());
  private TlsNodePair line;
  private String call = "";
  private long speechStartNs;
  private int spoken;

  @BeforeEach
  void setUp(@TempDir Path folder) throws IOException {
    line = new TlsNodePair(folder).routeThrough(link);
  }

  @AfterEach
  void tearDown() throws IOException {
    clients.forEach(HttpClient::shutdownNow);
    link.close();
    line.close();
  }

  @Test
  void callWorksWhenOnlyOnePartyCanOpenConnections() throws Exception {
    Objects.requireNonNull(line.relaysByParty.get(SOUTH))
        .setNewConnectionPolicy(NewConnectionPolicy.REFUSE);
    connect();
    speakUntil(() -> pages.stream().allMatch(page -> page.packets.size() >= 25), "both hear");
    link.resetConnections();
    assertStopSoundsDuringSpeech();
    line.waitUntil(
        () -> pages.stream().allMatch(page -> page.packets.size() == spoken), "nothing is lost");
    for (TestPage page : pages) {
      assertThat(page.heardNumbers()).isEqualTo(IntStream.range(0, spoken).boxed().toList());
    }
  }

  @Test
  @LongTest
  void stopPassesOnALinkThatSpeechFillsAndTheCallFallsBackToTheTelephone() throws Exception {
    connect();
    link.setBitsPerSecond(16_000);
    speakUntil(() -> view(NORTH).fallback() == Fallback.NO_RECEIPT, "speech is backed up");
    assertStopSoundsDuringSpeech();
    assertThat(pages.getLast().packets.size()).as("the STOP overtook speech").isLessThan(spoken);
    speakUntil(() -> view(NORTH).state() == CallState.ENDED, "the call ends");
    line.waitUntil(() -> view(SOUTH).fallback() == Fallback.SLOW_LINK, "South sees why");
  }

  private VoiceCall view(String party) {
    return line.api(party).calls().call(call).orElseThrow();
  }

  private void connect() throws Exception {
    line.start().agreeOnTerms();
    // From here on, nothing can arrive through the record.
    assertSucceeded(line.api(NORTH).submit(new RecordRequest.Sequencer(false)));
    call =
        Objects.requireNonNull(
            assertSucceeded(line.api(NORTH).submit(new CallRequest.RingParty(SOUTH, "", ""))).id());
    line.waitUntil(() -> !line.api(SOUTH).calls().currentCalls().isEmpty(), "the call rings");
    assertSucceeded(line.api(SOUTH).submit(new CallRequest.AnswerCall(call, "", "")));
    line.waitUntil(() -> view(NORTH).state() == CallState.CONNECTED, "the call is answered");
    for (String party : List.of(NORTH, SOUTH)) {
      Node node = Objects.requireNonNull(line.nodes.get(party));
      Path authority = ClientTls.authorityCertificatePath(line.dataFolder(party));
      HttpClient client =
          HttpClient.newBuilder().sslContext(ClientTls.contextTrustingAuthority(authority)).build();
      clients.add(client);
      String cookie = TestPage.openSession(client, node, "none=");
      String path = "/voice/" + call + "?page=abcdefgh";
      sockets.add(pages.get(sockets.size()).connect(client, node, cookie, node.address(), path));
    }
    line.waitUntil(
        () -> pages.stream().noneMatch(page -> page.texts.isEmpty()), "both have joined");
    speechStartNs = System.nanoTime();
  }

  private void assertStopSoundsDuringSpeech() {
    assertSucceeded(
        line.api(NORTH).submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)));
    speakUntil(() -> !line.api(SOUTH).messages().alarms().isEmpty(), "the STOP sounds");
  }

  /** Lets both pages speak in real time until the condition holds. */
  private void speakUntil(BooleanSupplier condition, String description) {
    line.waitUntil(
        () -> {
          for (; spoken < (System.nanoTime() - speechStartNs) / 20_000_000; spoken++) {
            for (int i = 0; i < pages.size(); i++) {
              pages.get(i).speakUnlessCallHasEnded(sockets.get(i), spoken);
            }
          }
          return condition.getAsBoolean();
        },
        description);
  }
}
