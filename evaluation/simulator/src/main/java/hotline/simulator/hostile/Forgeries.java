package hotline.simulator.hostile;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.cbor.CborMap;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import hotline.record.note.NoteSigner;
import hotline.record.signature.Signer;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.record.witness.AddCheckpointRequest;
import java.util.List;

/**
 * Creates statements that a party can sign with its own keys, but that no honest node would sign.
 */
public final class Forgeries {
  private Forgeries() {}

  /**
   * Signs different content with the header of an earlier statement. The result is a second
   * statement with the same sequence number.
   */
  public static byte[] resignWithOtherContent(
      SigningKey nodeKey, Statement originalStatement, CborMap content) {
    return Statements.sign(nodeKey, originalStatement.header(), content).bytes();
  }

  /**
   * Returns an urgent STOP in the name of a party's node. The given signer need not belong to that
   * party.
   */
  static Statement signStop(
      LineId line,
      String party,
      Incarnation incarnation,
      long sequence,
      long timeUs,
      Signer signer) {
    Chain chain = new Chain(party, "a", incarnation, Lane.URGENT);
    return Statements.sign(
        signer,
        new Header(line, chain, sequence, null, null, null, Mode.LIVE, Kind.STOP.code(), timeUs),
        MessageBody.Message.withoutContent(Kind.STOP).content());
  }

  /** Returns a request to cosign a checkpoint that has the given size but a false root hash. */
  public static byte[] forkedCheckpointRequest(SigningKey logKey, String origin, long size) {
    Checkpoint forkedCheckpoint = new Checkpoint(origin, size, Merkle.plain(new byte[] {1}));
    return new AddCheckpointRequest(
            size, List.of(), NoteSigner.log(origin, logKey).sign(forkedCheckpoint))
        .bytes();
  }
}
