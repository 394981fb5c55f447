package hotline.node.keys;

import hotline.line.body.KeyBody;
import hotline.line.party.PartyTerms;
import hotline.node.base.Micros;
import hotline.record.signature.Signer;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.security.SecureRandom;
import java.time.Instant;

/**
 * Signs statements that enrol or revoke keys, using the party's root key. This needs only the
 * line's ID, not its record. Each statement starts a new chain, so no sequence number is used
 * twice.
 */
public final class RootStatement {
  private RootStatement() {}

  /**
   * Signs a statement about one of the party's keys with its root key. The statement can then be
   * submitted through a node.
   */
  public static Statement sign(
      Signer root,
      LineId line,
      String party,
      Mode mode,
      KeyBody body,
      SecureRandom random,
      Instant now) {
    byte[] incarnation = new byte[Incarnation.BYTES];
    random.nextBytes(incarnation);
    Chain chain = new Chain(party, PartyTerms.ROOT_NODE, Incarnation.of(incarnation), Lane.URGENT);
    Header header =
        new Header(
            line, chain, 0, null, null, null, mode, body.kind().code(), Micros.fromInstant(now));
    return Statements.sign(root, header, body.content());
  }
}
