package hotline.record.statement;

import hotline.record.cbor.CborMap;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;

/**
 * Generates test vectors for chains: sequences of statements as they reach the host, with the
 * verdict on each.
 */
final class ChainVectors {
  private static final Statement BEGIN_STATEMENT =
      Statements.sign(SampleStatements.NODE_KEY, SampleStatements.beginHeader(), CborMap.empty());
  private static final Statement FIRST_STATEMENT =
      signText(SampleStatements.ROUTINE_CHAIN, 1, BEGIN_STATEMENT, "one");
  private static final Statement WITHDRAWAL_OF_FIRST =
      signWithdrawal(1, BEGIN_STATEMENT, FIRST_STATEMENT);
  private static final Statement SECOND_STATEMENT =
      signText(SampleStatements.ROUTINE_CHAIN, 2, FIRST_STATEMENT, "two");
  private static final Statement THIRD_STATEMENT =
      signText(SampleStatements.ROUTINE_CHAIN, 3, SECOND_STATEMENT, "three");

  private ChainVectors() {}

  static void addAllVectors(ArrayNode chains) {
    addChainVector(
        chains,
        "in order, and sent again",
        BEGIN_STATEMENT,
        FIRST_STATEMENT,
        FIRST_STATEMENT,
        SECOND_STATEMENT,
        THIRD_STATEMENT,
        THIRD_STATEMENT,
        FIRST_STATEMENT);
    addChainVector(
        chains,
        "without its beginning, then with a gap",
        FIRST_STATEMENT,
        BEGIN_STATEMENT,
        SECOND_STATEMENT,
        FIRST_STATEMENT,
        SECOND_STATEMENT);
    addChainVector(
        chains,
        "withdrawn before it is ordered: the next links to the original",
        BEGIN_STATEMENT,
        WITHDRAWAL_OF_FIRST,
        FIRST_STATEMENT,
        WITHDRAWAL_OF_FIRST,
        signText(
            SampleStatements.ROUTINE_CHAIN, 2, WITHDRAWAL_OF_FIRST, "linked to the withdrawal"),
        SECOND_STATEMENT);
    addChainVector(
        chains,
        "ordered before it is withdrawn",
        BEGIN_STATEMENT,
        FIRST_STATEMENT,
        WITHDRAWAL_OF_FIRST,
        SECOND_STATEMENT);
    addChainVector(
        chains,
        "one number for two things",
        BEGIN_STATEMENT,
        FIRST_STATEMENT,
        signText(SampleStatements.ROUTINE_CHAIN, 1, BEGIN_STATEMENT, "not one"),
        signWithdrawal(1, BEGIN_STATEMENT, SECOND_STATEMENT),
        signWithdrawal(1, SECOND_STATEMENT, FIRST_STATEMENT));
    addChainVector(
        chains,
        "two withdrawals, and the withdrawal of a withdrawal",
        BEGIN_STATEMENT,
        WITHDRAWAL_OF_FIRST,
        signWithdrawal(1, BEGIN_STATEMENT, WITHDRAWAL_OF_FIRST),
        signWithdrawal(1, BEGIN_STATEMENT, SECOND_STATEMENT));
    addChainVector(
        chains,
        "a WITHDRAW that names nothing, and one of the beginning",
        BEGIN_STATEMENT,
        sign(SampleStatements.ROUTINE_CHAIN, 1, BEGIN_STATEMENT, Header.WITHDRAW, CborMap.empty()),
        sign(
            SampleStatements.ROUTINE_CHAIN,
            0,
            null,
            Header.WITHDRAW,
            withdrawalContent(BEGIN_STATEMENT)));
    addChainVector(
        chains,
        "a BEGIN inside a chain, one with a previous, and a second one",
        BEGIN_STATEMENT,
        sign(SampleStatements.ROUTINE_CHAIN, 1, BEGIN_STATEMENT, Header.BEGIN, CborMap.empty()),
        sign(SampleStatements.ROUTINE_CHAIN, 0, BEGIN_STATEMENT, Header.BEGIN, CborMap.empty()),
        sign(
            SampleStatements.ROUTINE_CHAIN,
            0,
            null,
            Header.BEGIN,
            withdrawalContent(BEGIN_STATEMENT)));
    Header early =
        new Header(
            SampleStatements.LINE_ID,
            SampleStatements.ROUTINE_CHAIN,
            1,
            BEGIN_STATEMENT.id(),
            null,
            null,
            Mode.LIVE,
            46,
            SampleStatements.SIGNING_TIME_US - 1);
    addChainVector(
        chains,
        "a signed time that goes back",
        BEGIN_STATEMENT,
        Statements.sign(SampleStatements.NODE_KEY, early, CborMap.empty()));
    Statement stop = signText(SampleStatements.URGENT_CHAIN, 5, null, "stop");
    addChainVector(
        chains,
        "urgent: each number once, in any order, without BEGIN",
        stop,
        signText(SampleStatements.URGENT_CHAIN, 2, null, "before"),
        stop,
        signText(SampleStatements.URGENT_CHAIN, 5, null, "another stop"),
        sign(SampleStatements.URGENT_CHAIN, 5, null, Header.WITHDRAW, withdrawalContent(stop)),
        BEGIN_STATEMENT);
  }

  private static void addChainVector(ArrayNode chains, String name, Statement... steps) {
    ArrayNode list = chains.addObject().put("name", name).putArray("steps");
    ChainHeads heads = new ChainHeads();
    for (Statement step : List.of(steps)) {
      ChainVerdict verdict = ChainRules.check(heads, step.claim());
      if (verdict instanceof ChainVerdict.Admitted) {
        heads.admit(step.claim());
      }
      list.addObject()
          .put("bytes", HexFormat.of().formatHex(step.bytes()))
          .put("verdict", verdict.code());
    }
  }

  private static Statement signText(
      Chain chain, long sequence, @Nullable Statement previous, String text) {
    int kind = chain.lane() == Lane.URGENT ? 40 : 46;
    return sign(chain, sequence, previous, kind, CborMap.builder().put(3, text).build());
  }

  private static Statement signWithdrawal(long sequence, Statement previous, Statement original) {
    return sign(
        SampleStatements.ROUTINE_CHAIN,
        sequence,
        previous,
        Header.WITHDRAW,
        withdrawalContent(original));
  }

  private static CborMap withdrawalContent(Statement original) {
    return CborMap.builder().put(Claim.WITHDRAWN_KEY, original.id().bytes()).build();
  }

  private static Statement sign(
      Chain chain, long sequence, @Nullable Statement previous, int kind, CborMap content) {
    StatementId link = previous == null ? null : previous.id();
    return Statements.sign(
        SampleStatements.NODE_KEY, SampleStatements.header(chain, sequence, link, kind), content);
  }
}
