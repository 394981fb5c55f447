package hotline.node.scenario.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.disclosure.Nonce;
import hotline.line.party.Genesis;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.EvidenceAssertions;
import hotline.node.scenario.TwoNodes;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Merkle;
import hotline.record.note.NoteSigner;
import hotline.record.note.Parsed;
import hotline.record.note.SignedCheckpoint;
import hotline.record.proof.TlogProof;
import hotline.testkit.GateTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a host that promises each statement an index that belongs to another entry. */
@GateTest
class BrokenPromiseTest {
  @TempDir Path folder;

  @Test
  void brokenPromiseYieldsVerifiableEvidenceAndStatementIsStillRecorded() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Genesis genesis = new LineFolder(line.dataFolder(TwoNodes.NORTH)).readGenesis().orElseThrow();
      PartyKeys north =
          PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.NORTH).resolve("keys"), line.random);
      line.interceptNorth(honest -> new FalsePromiseHost(honest, genesis, north));
      String id =
          TwoNodes.assertSucceeded(
                  line.south().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "hold", "en")))
              .id();
      line.waitUntil(
          () ->
              line.south().line().troubles().stream()
                  .map(Views.Trouble::code)
                  .anyMatch("broken-promise"::equals),
          "the broken promise is detected");
      line.waitUntil(
          () -> line.north().messages().message(id).isPresent(), "the message is recorded");

      EvidenceAssertions.assertEvidenceProvesFinding(
          line, TwoNodes.SOUTH, "broken-promise", "north has promised index 0");
      Path evidence = EvidenceAssertions.findEvidenceFolder(line, TwoNodes.SOUTH, "broken-promise");
      Document promise = parseDocument(Files.readAllBytes(evidence.resolve("promise")));
      assertThat(promise.isSignedBy(north.log().publicKey())).isTrue();
      InclusionPromise promised = decodePromise(promise);
      byte[] entry = Files.readAllBytes(evidence.resolve("entry-" + promised.index()));
      assertThat(Merkle.leaf(entry)).isNotEqualTo(promised.leaf());
      TlogProof proof =
          TlogProof.parse(
                  Files.readAllBytes(evidence.resolve("entry-" + promised.index() + ".tlog-proof")))
              .asOptional()
              .orElseThrow();
      Parsed<SignedCheckpoint> checkpoint =
          SignedCheckpoint.open(
              proof.note(), NoteSigner.log(genesis.recordLogOrigin(), north.log()).verifierKey());
      assertThat(checkpoint.asOptional()).isPresent();
    }
  }

  @Test
  void honestHostIsNeverAccused() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      for (int i = 0; i < 20; i++) {
        var _ =
            TwoNodes.assertSucceeded(
                line.south().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "no " + i, "en")));
      }
      line.stop(TwoNodes.SOUTH);
      line.start(TwoNodes.SOUTH);
      line.waitUntil(
          () -> line.south().line().record().confirmedSize() == line.north().line().record().size(),
          "all entries are confirmed");
      assertThat(line.south().line().troubles()).isEmpty();
      assertThat(line.dataFolder(TwoNodes.SOUTH).resolve("evidence")).doesNotExist();
    }
  }

  private static Document parseDocument(byte[] bytes) {
    if (Document.parse(bytes) instanceof Decoded.Value<Document>(Document document)) {
      return document;
    }
    throw new AssertionError("not a document");
  }

  private static InclusionPromise decodePromise(Document document) {
    if (InclusionPromise.decode(document.payload())
        instanceof Decoded.Value<InclusionPromise>(InclusionPromise promise)) {
      return promise;
    }
    throw new AssertionError("not a promise");
  }

  /** A host that orders statements correctly but promises index 0 for each. */
  private record FalsePromiseHost(PeerEndpoints honest, Genesis genesis, PartyKeys keys)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      PeerReply answer = honest.post(call, body);
      if (call != Call.STATEMENTS || answer.status() != 200) {
        return answer;
      }
      InclusionPromise lie =
          new InclusionPromise(
              decodePromise(parseDocument(answer.body())).epoch(), 0, Merkle.leaf(body), 1);
      Document.Header header =
          new Document.Header(
              genesis.lineId(),
              TwoNodes.NORTH,
              "a",
              TwoNodes.SOUTH,
              DocumentType.PROMISE,
              Nonce.of(new byte[Nonce.LENGTH_BYTES]),
              1);
      return PeerReply.cose(200, Document.sign(keys.log(), header, lie.toPayload()).bytes());
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return honest.serveFile(log, path);
    }
  }
}
