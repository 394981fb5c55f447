package hotline.node.scenario;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Nonce;
import hotline.node.base.Micros;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.wiring.Node;
import hotline.record.cbor.CborMap;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;

/**
 * A test client that acts as South's node. It asks North for exact volumes, in requests that it
 * signs with South's key.
 */
public final class DetailRequestClient {
  private final TwoNodes line;
  private final PartyKeys southKeys;

  public DetailRequestClient(TwoNodes line) throws IOException {
    this.line = line;
    southKeys =
        PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), line.random);
  }

  public Signer southSigner() {
    return southKeys.node();
  }

  LineId lineId() {
    return LineId.of(HexFormat.of().parseHex(line.north().line().lineId()));
  }

  public static NoticeRef noticeRef(String entityIdHex, long version) {
    return new NoticeRef(new EntityId(HexFormat.of().parseHex(entityIdHex)), version);
  }

  public Document.Header newHeader(
      String senderParty, String recipientParty, DocumentType type, Duration timestampAge) {
    byte[] nonce = new byte[Nonce.LENGTH_BYTES];
    line.random.nextBytes(nonce);
    return new Document.Header(
        lineId(),
        senderParty,
        "a",
        recipientParty,
        type,
        Nonce.of(nonce),
        Micros.fromInstant(line.clock.instant().minus(timestampAge)));
  }

  public Document.Header newHeader() {
    return newHeader(TwoNodes.SOUTH, TwoNodes.NORTH, DocumentType.DETAIL_REQUEST, Duration.ZERO);
  }

  public PeerEndpoints.PeerReply post(byte[] body) {
    Node north = Objects.requireNonNull(line.nodes.get(TwoNodes.NORTH));
    return north.peers().post(PeerEndpoints.Call.DETAILS, body);
  }

  public PeerEndpoints.PeerReply post(Document.Header header, CborMap payload) {
    return post(Document.sign(southSigner(), header, payload).bytes());
  }

  public PeerEndpoints.PeerReply post(DetailRequest request) {
    return post(newHeader(), request.toPayload());
  }

  /** Sends the request and decodes North's answer. Fails unless the status is 200. */
  public DetailAnswer requestDetails(DetailRequest request) {
    PeerEndpoints.PeerReply answer = post(request);
    if (answer.status() != 200) {
      throw new AssertionError(answer.status());
    }
    return DetailAnswer.decode(Document.parse(answer.body()).orElseThrow().payload()).orElseThrow();
  }
}
