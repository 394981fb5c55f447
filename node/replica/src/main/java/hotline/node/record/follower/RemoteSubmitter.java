package hotline.node.record.follower;

import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.InclusionPromise;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerTransport;
import hotline.node.peer.StatementBatch;
import hotline.node.peer.Submitter;
import hotline.node.record.keys.Keyring;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Submits statements to the host when another party is the host, and verifies the promise that the
 * host returns.
 */
public final class RemoteSubmitter implements Submitter {
  private final LineId line;
  private final Keyring keys;
  private final PeerTransport transport;
  private final BiConsumer<InclusionPromise, Document> onPromise;

  /**
   * Creates a submitter that sends to whichever party currently hosts.
   *
   * @param onPromise receives every valid promise, so that it can be checked against the record
   *     later
   */
  public RemoteSubmitter(
      LineId line,
      Keyring keys,
      PeerTransport transport,
      BiConsumer<InclusionPromise, Document> onPromise) {
    this.line = line;
    this.keys = keys;
    this.transport = transport;
    this.onPromise = onPromise;
  }

  @Override
  public SubmissionResult submit(byte[] statement) throws IOException {
    PeerEndpoints.PeerReply reply =
        transport.post(keys.host(), PeerEndpoints.Call.STATEMENTS, statement);
    return switch (reply.status()) {
      case 200 ->
          new SubmissionResult.Ordered(
              verifyPromise(List.of(Merkle.leaf(statement)), reply.body()).index());
      case 400, 403, 409, 413, 422 ->
          new SubmissionResult.Rejected(PeerProblems.code(reply), PeerProblems.detail(reply));
      default ->
          throw new IOException(
              "the host answered " + PeerProblems.code(reply) + ": " + PeerProblems.detail(reply));
    };
  }

  @Override
  public int submitBatch(List<Statement> batch) {
    return postBatch(PeerEndpoints.Call.BATCH, batch);
  }

  @Override
  public int submitPipelinedBatch(List<Statement> batch) {
    return postBatch(PeerEndpoints.Call.NEXT_BATCH, batch);
  }

  @Override
  public int bytesInFlightMax() {
    return transport.linkStatus(keys.host()).bulkBytes();
  }

  private int postBatch(PeerEndpoints.Call call, List<Statement> batch) {
    List<Hash> expectedLeafHashes = batch.stream().map(each -> Merkle.leaf(each.bytes())).toList();
    try {
      PeerEndpoints.PeerReply reply =
          transport.post(keys.host(), call, StatementBatch.encode(batch));
      return reply.status() == 200
          ? expectedLeafHashes.indexOf(verifyPromise(expectedLeafHashes, reply.body()).leaf()) + 1
          : 0;
    } catch (IOException e) {
      // The error can be ignored here. After a failed batch the sender submits a single statement,
      // and that call reports the reason.
      return 0;
    }
  }

  /**
   * Verifies and returns the host's promise. It must be for a statement with one of the given
   * Merkle leaf hashes.
   */
  private InclusionPromise verifyPromise(List<Hash> expectedLeafHashes, byte[] body)
      throws IOException {
    if (Document.parse(body) instanceof Decoded.Value<Document>(Document document)
        && document.header().type() == DocumentType.PROMISE
        && document.header().line().equals(line)
        && document.header().from().equals(keys.host())
        && document.isSignedBy(keys.recordLogKey().key())
        && InclusionPromise.decode(document.payload())
            instanceof Decoded.Value<InclusionPromise>(InclusionPromise promise)
        && expectedLeafHashes.contains(promise.leaf())) {
      onPromise.accept(promise, document);
      return promise;
    }
    throw new IOException("the host's reply is not a valid promise for this statement");
  }
}
