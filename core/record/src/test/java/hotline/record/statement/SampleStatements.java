package hotline.record.statement;

import hotline.record.cbor.CborMap;
import hotline.record.merkle.Hash;
import hotline.record.signature.SigningKey;
import hotline.testkit.Chance;
import org.jspecify.annotations.Nullable;

/** Sample statements for tests, generated from fixed seeds. */
final class SampleStatements {
  static final LineId LINE_ID = LineId.of(Chance.of(1).bytes(32));
  static final SigningKey NODE_KEY = SigningKey.fromSeed(Chance.of(2).bytes(32));
  static final SigningKey OTHER_NODE_KEY = SigningKey.fromSeed(Chance.of(3).bytes(32));
  static final SigningKey OFFICER_KEY = SigningKey.fromSeed(Chance.of(4).bytes(32));
  static final Incarnation INCARNATION = Incarnation.of(Chance.of(5).bytes(16));
  static final Chain ROUTINE_CHAIN = new Chain("north", "n1", INCARNATION, Lane.ROUTINE);
  static final Chain URGENT_CHAIN = new Chain("north", "n1", INCARNATION, Lane.URGENT);
  static final long SIGNING_TIME_US = 1_800_000_000_000_000L;

  private SampleStatements() {}

  static Header beginHeader() {
    return new Header(
        LINE_ID, ROUTINE_CHAIN, 0, null, null, null, Mode.LIVE, Header.BEGIN, SIGNING_TIME_US);
  }

  static Header header(Chain chain, long sequence, @Nullable StatementId previous, int kind) {
    return new Header(
        LINE_ID, chain, sequence, previous, null, null, Mode.LIVE, kind, SIGNING_TIME_US);
  }

  /** Returns a header with all optional fields present. */
  static Header headerWithAllFields() {
    return new Header(
        LINE_ID,
        ROUTINE_CHAIN,
        7,
        StatementId.of(Chance.of(6).bytes(32)),
        new Basis(1_000_000, Hash.of(Chance.of(7).bytes(32))),
        Hash.of(Chance.of(8).bytes(32)),
        Mode.EXERCISE,
        46,
        SIGNING_TIME_US + 1);
  }

  static CborMap sampleContent() {
    return CborMap.builder().put(1, "Turn back.").put(2, 5).build();
  }

  static Statement signedStatement() {
    return Statements.sign(NODE_KEY, headerWithAllFields(), sampleContent());
  }

  static Officer.Act officerAct() {
    return new Officer.Act(
        headerWithAllFields().kind(), headerWithAllFields().mode(), sampleContent());
  }

  static Statement statementWithOfficerSignature() {
    Officer officer =
        Officer.sign(OFFICER_KEY, LINE_ID, Chance.of(9).bytes(16), SIGNING_TIME_US, officerAct());
    return Statements.sign(NODE_KEY, headerWithAllFields(), sampleContent(), officer);
  }
}
