package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import hotline.api.request.MessageRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.MessageKind;
import hotline.line.party.WitnessParty;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborValue;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a witness that the terms name cannot read entries, by either route. */
@GateTest
@RealTime
class WitnessAccessTest {
  private static final String WITNESS = "seal";
  private static final String TEXT = "For the parties only";
  private static final String REFUSAL = "A witness may only read checkpoints.";

  private final AtomicBoolean callSent = new AtomicBoolean();
  private final CompletableFuture<String> carriedReply = new CompletableFuture<>();
  private TlsNodePair line;
  private SSLContext witnessContext;
  private String entriesPath;

  @BeforeEach
  void startLineWithAWitness(@TempDir Path folder) throws Exception {
    line = new TlsNodePair(folder);
    line.joinAsGuest(WITNESS);
    line.start().agreeOnTerms();
    agreeOnWitnesses(
        List.of(new WitnessParty(WITNESS, "The seal", line.partyFile(WITNESS).cosigner())));
    assertSucceeded(
        line.api(SOUTH).submit(MessageRequest.Send.toAll(MessageKind.TEXT, TEXT, "en")));
    line.waitUntil(
        () ->
            line.api(NORTH).messages().messages(1).size() == 1
                && line.api(NORTH).messages().messages(1).getFirst().delivery().delivered() != null
                && line.api(NORTH).line().record().confirmedSize()
                    == line.api(NORTH).line().record().size(),
        "the text is confirmed");
    entriesPath = "record/tile/entries/000.p/" + line.api(NORTH).line().record().confirmedSize();
    witnessContext =
        TestTlsContexts.withCertificate(
            TestTlsContexts.loadAuthority(line.dataFolder(WITNESS)), WITNESS, -1, 10);
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  @Test
  void witnessReadsOnlyCheckpointsEvenAfterTheTermsNoLongerNameIt() throws Exception {
    assertThat(statusOfGet(NORTH, "record/checkpoint")).isEqualTo(200);
    assertThat(statusOfGet(NORTH, entriesPath)).isEqualTo(403);
    assertThat(statusOfGet(SOUTH, entriesPath)).isEqualTo(403);
    agreeOnWitnesses(List.of());
    assertThat(statusOfGet(NORTH, entriesPath)).isEqualTo(403);
  }

  private int statusOfGet(String party, String path) throws Exception {
    try (HttpClient client = HttpClient.newBuilder().sslContext(witnessContext).build()) {
      return client
          .send(
              HttpRequest.newBuilder(line.peerUri(party).resolve("/peer/v1/" + path)).build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  /** The witness opens no connection here, so a firewall at the host would not stop it. */
  @Test
  void witnessCannotFetchEntriesOverTheReverseChannel() throws Exception {
    HttpsServer witness =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), line.peerPort(WITNESS)), 0);
    witness.setHttpsConfigurator(new HttpsConfigurator(witnessContext));
    witness.createContext("/", this::requestPollsAndAskForEntries);
    witness.start();
    try {
      assertThat(carriedReply.get(60, TimeUnit.SECONDS)).contains(REFUSAL).doesNotContain(TEXT);
    } finally {
      witness.stop(0);
    }
  }

  private void requestPollsAndAskForEntries(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body =
          new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
      if (body.contains(TEXT) || body.contains(REFUSAL)) {
        carriedReply.complete(body);
      }
      boolean isPoll = exchange.getRequestURI().getPath().endsWith("/reverse/routine");
      byte[] reply = isPoll && !callSent.getAndSet(true) ? encodeCall() : new byte[1];
      exchange.getResponseHeaders().add("Poll-Requested", "1");
      exchange.sendResponseHeaders(reply.length > 1 ? 200 : 503, reply.length);
      exchange.getResponseBody().write(reply);
    }
  }

  private byte[] encodeCall() {
    return CborMap.builder()
        .put(1, 1)
        .put(2, entriesPath)
        .put(3, new CborArray(List.of()))
        .putOrNull(4, Optional.<byte[]>empty(), CborValue::of)
        .put(5, 1 << 20)
        .put(6, CborValue.of(true))
        .build()
        .encode();
  }

  private void agreeOnWitnesses(List<WitnessParty> witnesses) {
    String current = line.api(NORTH).terms().currentTerms().getFirst().hash();
    Terms next =
        Terms.decode(line.api(NORTH).terms().termsBytes(current).orElseThrow())
            .orElseThrow()
            .draftSuccessor()
            .set(PartyClauses.WITNESSES, witnesses)
            .build();
    String hash = next.hash().hex();
    assertSucceeded(line.api(NORTH).submit(new TermsRequest.Propose(next.encode())));
    line.waitUntil(() -> line.api(SOUTH).terms().termsBytes(hash).isPresent(), "the proposal");
    assertSucceeded(
        line.api(SOUTH).submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "")));
    line.waitUntil(
        () -> line.api(NORTH).terms().currentTerms().getFirst().hash().equals(hash),
        "the terms are in force");
  }
}
