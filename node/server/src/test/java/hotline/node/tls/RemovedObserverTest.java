package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.MessageKind;
import hotline.line.party.Observer;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what an observer can read after its removal, while the parties still have its file. */
@GateTest
@RealTime
class RemovedObserverTest {
  private static final String OBSERVER = "watcher";

  private TlsNodePair line;
  private List<Observer> observers;

  /** The number of entries up to and including the removal. */
  private long sizeAtRemoval;

  @BeforeEach
  void removeTheObserverAndRecordMore(@TempDir Path folder) throws Exception {
    line = new TlsNodePair(folder);
    line.joinAsGuest(OBSERVER);
    line.start().agreeOnTerms();
    observers = List.of(new Observer(OBSERVER, "The watchers", line.partyFile(OBSERVER).root()));
    agreeOn(propose(observers));
    agreeOn(propose(List.of()));
    sizeAtRemoval = awaitConfirmed();
    assertSucceeded(
        line.api(NORTH).submit(MessageRequest.Send.toAll(MessageKind.TEXT, "Afterwards", "en")));
    line.waitUntil(() -> !line.api(SOUTH).messages().messages(1).isEmpty(), "the text");
    long _ = awaitConfirmed();
  }

  @AfterEach
  void closeLine() throws IOException {
    line.stop(OBSERVER);
    line.close();
  }

  @Test
  void observerCopiesItsConfirmedRemovalAndNothingLaterUntilItIsProposedAgain() throws Exception {
    line.stop(NORTH);
    line.start(NORTH);
    line.start(OBSERVER);
    line.waitUntil(
        () -> line.api(OBSERVER).line().record().confirmedSize() >= sizeAtRemoval, "the removal");

    assertThat(line.api(OBSERVER).line().record().size()).isEqualTo(sizeAtRemoval);
    assertThat(line.api(OBSERVER).messages().messages(1)).isEmpty();
    assertNothingLaterIsServed();

    String _ = propose(observers);
    line.waitUntil(() -> !line.api(OBSERVER).messages().messages(1).isEmpty(), "the readmission");
  }

  @Test
  void hostWithoutTheConfirmingCheckpointEndsTheLogsAtTheRemoval() throws Exception {
    line.stop(NORTH);
    for (String log : List.of("record", "outcomes")) {
      Files.delete(line.dataFolder(NORTH).resolve("removed/" + (sizeAtRemoval - 1) + "." + log));
    }
    line.start(NORTH);
    long _ = awaitConfirmed();
    line.start(OBSERVER);
    line.waitUntil(() -> line.api(OBSERVER).line().record().size() >= sizeAtRemoval, "the removal");

    assertNothingLaterIsServed();
  }

  private void assertNothingLaterIsServed() throws Exception {
    for (String log : List.of("record", "outcomes")) {
      assertThat(get(NORTH, log + "/checkpoint").body()).contains("\n" + sizeAtRemoval + "\n");
      for (String tile : List.of("/tile/entries/000.p/", "/tile/0/000.p/")) {
        assertThat(get(NORTH, log + tile + sizeAtRemoval).statusCode()).isEqualTo(200);
        String later = log + tile + line.api(NORTH).line().record().confirmedSize();
        assertThat(get(NORTH, later).statusCode()).isEqualTo(404);
        assertThat(get(SOUTH, later).statusCode()).isEqualTo(403);
      }
    }
  }

  private HttpResponse<String> get(String party, String path) throws Exception {
    SSLContext context =
        TestTlsContexts.withCertificate(
            TestTlsContexts.loadAuthority(line.dataFolder(OBSERVER)), OBSERVER, -1, 10);
    try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
      return client.send(
          HttpRequest.newBuilder(line.peerUri(party).resolve("/peer/v1/" + path)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  private long awaitConfirmed() {
    line.waitUntil(
        () -> {
          var record = line.api(NORTH).line().record();
          return record.confirmedSize() == record.size();
        },
        "all is confirmed");
    return line.api(NORTH).line().record().confirmedSize();
  }

  private String propose(List<Observer> next) {
    String current = line.api(NORTH).terms().currentTerms().getFirst().hash();
    Terms terms =
        Terms.decode(line.api(NORTH).terms().termsBytes(current).orElseThrow())
            .orElseThrow()
            .draftSuccessor()
            .set(PartyClauses.OBSERVERS, next)
            .build();
    assertSucceeded(line.api(NORTH).submit(new TermsRequest.Propose(terms.encode())));
    return terms.hash().hex();
  }

  private void agreeOn(String hash) {
    line.waitUntil(() -> line.api(SOUTH).terms().termsBytes(hash).isPresent(), "the proposal");
    assertSucceeded(
        line.api(SOUTH).submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "")));
    line.waitUntil(
        () -> line.api(NORTH).terms().currentTerms().getFirst().hash().equals(hash),
        "the terms are in force");
  }
}
