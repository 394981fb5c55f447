package hotline.record.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborMap;
import hotline.record.statement.ChainVerdict.Admitted;
import hotline.record.statement.ChainVerdict.BegunAgain;
import hotline.record.statement.ChainVerdict.ChainsFull;
import hotline.record.statement.ChainVerdict.DoubleUsed;
import hotline.record.statement.ChainVerdict.Duplicate;
import hotline.record.statement.ChainVerdict.Gap;
import hotline.record.statement.ChainVerdict.NamesNothing;
import hotline.record.statement.ChainVerdict.NotBegun;
import hotline.record.statement.ChainVerdict.TimeWentBack;
import hotline.record.statement.ChainVerdict.TooLate;
import hotline.record.statement.ChainVerdict.Used;
import hotline.record.statement.ChainVerdict.Withdrawn;
import hotline.record.statement.ChainVerdict.WrongPrevious;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ChainRulesTest {
  private static final Claim BEGIN_CLAIM = routineClaim(1, 0, null, Header.BEGIN);
  private static final Claim FIRST_CLAIM = routineClaim(2, 1, BEGIN_CLAIM, 46);
  private static final Claim WITHDRAWAL_OF_FIRST = withdrawalClaim(3, 1, BEGIN_CLAIM, FIRST_CLAIM);
  private static final Claim SECOND_CLAIM = routineClaim(4, 2, FIRST_CLAIM, 46);

  private final ChainHeads heads = new ChainHeads();

  static LongStream seeds() {
    return Chance.seeds();
  }

  @Test
  void routineChainAdmitsStatementsOnlyInOrder() {
    assertThat(verdictFor(FIRST_CLAIM)).isEqualTo(new NotBegun());
    assertAdmittedAndApply(BEGIN_CLAIM);
    assertThat(verdictFor(BEGIN_CLAIM)).isEqualTo(new Duplicate());
    assertThat(verdictFor(SECOND_CLAIM)).isEqualTo(new Gap(1));
    assertThat(verdictFor(routineClaim(9, 1, null, 46)))
        .isEqualTo(new WrongPrevious(BEGIN_CLAIM.id()));
    assertThat(verdictFor(routineClaim(9, 1, BEGIN_CLAIM, Header.BEGIN)))
        .isEqualTo(new BegunAgain());
    assertAdmittedAndApply(FIRST_CLAIM);
    assertThat(verdictFor(FIRST_CLAIM)).isEqualTo(new Duplicate());
    assertThat(verdictFor(routineClaim(9, 1, BEGIN_CLAIM, 46)))
        .isEqualTo(new DoubleUsed(FIRST_CLAIM.id()));
    assertAdmittedAndApply(SECOND_CLAIM);
    assertThat(verdictFor(FIRST_CLAIM)).isEqualTo(new Used(1));
    assertThat(verdictFor(BEGIN_CLAIM)).isEqualTo(new Used(0));
  }

  @Test
  void routineChainMustStartWithBegin() {
    assertThat(verdictFor(routineClaim(9, 0, null, 46))).isEqualTo(new NotBegun());
    assertThat(verdictFor(routineClaim(9, 0, null, Header.WITHDRAW))).isEqualTo(new NotBegun());
    assertThat(verdictFor(routineClaim(9, 0, FIRST_CLAIM, Header.BEGIN)))
        .isEqualTo(new WrongPrevious(null));
    assertAdmittedAndApply(BEGIN_CLAIM);
    assertThat(verdictFor(routineClaim(9, 0, null, Header.BEGIN)))
        .isEqualTo(new DoubleUsed(BEGIN_CLAIM.id()));
    assertThat(verdictFor(withdrawalClaim(9, 0, null, BEGIN_CLAIM))).isEqualTo(new NotBegun());
  }

  @Test
  void withdrawalTakesEffectOnlyIfOrderedBeforeTheOriginal() {
    assertAdmittedAndApply(BEGIN_CLAIM);
    assertAdmittedAndApply(FIRST_CLAIM);
    assertThat(verdictFor(WITHDRAWAL_OF_FIRST)).isEqualTo(new TooLate(FIRST_CLAIM.id()));
    assertAdmittedAndApply(SECOND_CLAIM);

    ChainHeads other = new ChainHeads();
    other.admit(BEGIN_CLAIM);
    other.admit(WITHDRAWAL_OF_FIRST);
    assertThat(ChainRules.check(other, FIRST_CLAIM))
        .isEqualTo(new Withdrawn(WITHDRAWAL_OF_FIRST.id()));
    assertThat(ChainRules.check(other, WITHDRAWAL_OF_FIRST)).isEqualTo(new Duplicate());
    assertThat(ChainRules.check(other, routineClaim(9, 2, WITHDRAWAL_OF_FIRST, 46)))
        .isEqualTo(new WrongPrevious(FIRST_CLAIM.id()));
    other.admit(SECOND_CLAIM);
    assertThat(other.routine(routineChain(1)).orElseThrow().link()).isEqualTo(SECOND_CLAIM.id());
  }

  @Test
  void withdrawalMustNameTheWithdrawnStatement() {
    assertAdmittedAndApply(BEGIN_CLAIM);
    assertThat(verdictFor(routineClaim(9, 1, BEGIN_CLAIM, Header.WITHDRAW)))
        .isEqualTo(new NamesNothing());
    assertThatThrownBy(() -> new Claim(statementId(9), FIRST_CLAIM.header(), statementId(8)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void decreasingSignedTimeIsRejected() {
    assertAdmittedAndApply(BEGIN_CLAIM);
    Claim earlier = withSignedTime(FIRST_CLAIM, SampleStatements.SIGNING_TIME_US - 1);
    assertThat(verdictFor(earlier)).isEqualTo(new TimeWentBack(SampleStatements.SIGNING_TIME_US));
    assertThat(verdictFor(withSignedTime(FIRST_CLAIM, SampleStatements.SIGNING_TIME_US)))
        .isEqualTo(new Admitted());
  }

  /** The chain of an old incarnation may continue after a new one has begun. */
  @Test
  void eachIncarnationIsASeparateChain() {
    assertAdmittedAndApply(BEGIN_CLAIM);
    assertAdmittedAndApply(
        new Claim(
            statementId(9), SampleStatements.header(routineChain(2), 0, null, Header.BEGIN), null));
    assertAdmittedAndApply(FIRST_CLAIM);
    assertThat(heads.routine()).hasSize(2);
  }

  @Test
  void urgentSequenceNumbersAreAdmittedOnceInAnyOrder() {
    assertAdmittedAndApply(urgentClaim(1, 5));
    assertAdmittedAndApply(urgentClaim(2, 0));
    assertThat(verdictFor(urgentClaim(1, 5))).isEqualTo(new Duplicate());
    assertThat(verdictFor(urgentClaim(3, 5))).isEqualTo(new DoubleUsed(statementId(1)));
    assertAdmittedAndApply(urgentClaim(3, Header.SEQUENCE_MAX));
    assertAdmittedAndApply(urgentClaim(4, 4));
    assertThat(heads.urgentHighest(SampleStatements.URGENT_CHAIN)).contains(Header.SEQUENCE_MAX);
    assertThat(heads.routine()).isEmpty();
  }

  /** An urgent statement cannot be withdrawn. */
  @Test
  void urgentWithdrawalCountsAsDoubleUse() {
    assertAdmittedAndApply(urgentClaim(1, 0));
    Header header =
        SampleStatements.header(SampleStatements.URGENT_CHAIN, 0, null, Header.WITHDRAW);
    assertThat(verdictFor(new Claim(statementId(2), header, statementId(1))))
        .isEqualTo(new DoubleUsed(statementId(1)));
    assertThat(
            ChainRules.compare(
                urgentClaim(1, 0), new Claim(statementId(2), header, statementId(1))))
        .isEqualTo(new DoubleUsed(statementId(1)));
  }

  /** Compares the rules with a plain set, for random orders with few and with many gaps. */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void urgentSequenceTrackingMatchesReferenceSet(long seed) {
    Chance chance = Chance.of(seed);
    long maxSequence = chance.between(1, 300);
    Set<Long> used = new HashSet<>();
    for (int i = 0; i < 300; i++) {
      long sequence = chance.between(0, maxSequence);
      Claim claim = urgentClaim(1_000 + sequence, sequence);
      boolean isNew = used.add(sequence);
      assertThat(verdictFor(claim)).isEqualTo(isNew ? new Admitted() : new Duplicate());
      if (isNew) {
        assertAdmittedAndApply(claim);
      }
    }
    assertThat(heads.urgentHighest(SampleStatements.URGENT_CHAIN))
        .contains(used.stream().max(Long::compare).orElseThrow());
    CborArray snapshot = heads.toCbor();
    assertThat(ChainHeads.of(snapshot).orElseThrow().toCbor()).isEqualTo(snapshot);
  }

  /** Memory stays bounded after many urgent statements, and old sequence numbers remain used. */
  @Test
  void urgentChainStateIsBounded() {
    for (int i = 0; i < 5_000; i++) {
      assertAdmittedAndApply(urgentClaim(10_000 + i, i));
    }
    assertThat(verdictFor(urgentClaim(10_000, 0))).isEqualTo(new Used(0));
    assertThat(verdictFor(urgentClaim(14_999, 4_999))).isEqualTo(new Duplicate());
    int small = heads.toCbor().encode().length;
    for (int i = 0; i < 5_000; i++) {
      assertAdmittedAndApply(urgentClaim(20_000 + i, 10_000 + 2L * i));
    }
    int maxBytes = 45 * (UrgentChain.RECENT_IDS_MAX + UrgentChain.SEQUENCE_RANGES_MAX);
    assertThat(small).isLessThan(maxBytes);
    assertThat(heads.toCbor().encode().length).isLessThan(maxBytes);
    assertThat(verdictFor(urgentClaim(9, 6_000)))
        .as("a number in a merged gap")
        .isEqualTo(new Used(6_000));
    assertThat(verdictFor(urgentClaim(9, 19_999)))
        .as("a number in a gap that is still open")
        .isEqualTo(new Admitted());
  }

  @Test
  void incarnationsPerNodeAreLimited() {
    for (int i = 0; i < ChainHeads.INCARNATIONS_MAX; i++) {
      assertAdmittedAndApply(
          new Claim(
              statementId(i),
              SampleStatements.header(routineChain(i), 0, null, Header.BEGIN),
              null));
    }
    Header excess = SampleStatements.header(routineChain(-1), 0, null, Header.BEGIN);
    assertThat(verdictFor(new Claim(statementId(-1), excess, null))).isEqualTo(new ChainsFull());
    Chain another = new Chain("north", "n2", new Incarnation(0, 0), Lane.ROUTINE);
    assertAdmittedAndApply(
        new Claim(statementId(-2), SampleStatements.header(another, 0, null, Header.BEGIN), null));
    assertAdmittedAndApply(urgentClaim(1, 0));
    assertThat(ChainHeads.of(heads.toCbor()).orElseThrow().toCbor()).isEqualTo(heads.toCbor());
  }

  @Test
  void admitThrowsForInadmissibleStatement() {
    assertThatThrownBy(() -> heads.admit(FIRST_CLAIM)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void malformedSnapshotIsRejected() {
    assertAdmittedAndApply(BEGIN_CLAIM);
    assertAdmittedAndApply(urgentClaim(1, 3));
    CborArray twice =
        CborArray.of(
            CborArray.builder()
                .add(((CborArray) heads.toCbor().items().getFirst()).items().getFirst())
                .add(((CborArray) heads.toCbor().items().getFirst()).items().getFirst())
                .build(),
            CborArray.of());
    assertThat(ChainHeads.of(twice).fault()).isPresent();
    assertThat(ChainHeads.of(CborMap.empty()).fault()).isPresent();
  }

  @Test
  void claimIsDerivedFromStatement() {
    Statement begin =
        Statements.sign(SampleStatements.NODE_KEY, SampleStatements.beginHeader(), CborMap.empty());
    assertThat(begin.claim())
        .isEqualTo(new Claim(begin.id(), SampleStatements.beginHeader(), null));
    Header header =
        SampleStatements.header(SampleStatements.ROUTINE_CHAIN, 1, begin.id(), Header.WITHDRAW);
    CborMap names = CborMap.builder().put(1, begin.id().bytes()).build();
    assertThat(Statements.sign(SampleStatements.NODE_KEY, header, names).claim().withdraws())
        .isEqualTo(begin.id());
    assertThat(
            Statements.sign(SampleStatements.NODE_KEY, header, SampleStatements.sampleContent())
                .claim()
                .withdraws())
        .isNull();
  }

  @Test
  void everyVerdictHasUniqueCodeAndMessage() {
    List<ChainVerdict> all =
        List.of(
            new Admitted(),
            new Duplicate(),
            new Used(1),
            new DoubleUsed(statementId(1)),
            new Withdrawn(statementId(1)),
            new TooLate(statementId(1)),
            new Gap(1),
            new WrongPrevious(null),
            new NotBegun(),
            new BegunAgain(),
            new TimeWentBack(1),
            new NamesNothing(),
            new ChainsFull());
    assertThat(all).extracting(ChainVerdict::code).doesNotHaveDuplicates();
    assertThat(all).extracting(ChainVerdict::sentence).allMatch(message -> message.endsWith("."));
    assertThat(ChainVerdict.class.getPermittedSubclasses()).hasSameSizeAs(all);
  }

  private ChainVerdict verdictFor(Claim claim) {
    return ChainRules.check(heads, claim);
  }

  private void assertAdmittedAndApply(Claim claim) {
    assertThat(verdictFor(claim)).isEqualTo(new Admitted());
    heads.admit(claim);
  }

  static StatementId statementId(long number) {
    byte[] bytes = new byte[StatementId.BYTES];
    for (int i = 0; i < 8; i++) {
      bytes[StatementId.BYTES - 1 - i] = (byte) (number >>> (8 * i));
    }
    return StatementId.of(bytes);
  }

  private static Chain routineChain(long number) {
    return new Chain("north", "n1", new Incarnation(0, number), Lane.ROUTINE);
  }

  static Claim routineClaim(long id, long sequence, @Nullable Claim previous, int kind) {
    StatementId link = previous == null ? null : previous.id();
    return new Claim(
        statementId(id), SampleStatements.header(routineChain(1), sequence, link, kind), null);
  }

  static Claim withdrawalClaim(long id, long sequence, @Nullable Claim previous, Claim original) {
    Claim plain = routineClaim(id, sequence, previous, Header.WITHDRAW);
    return new Claim(plain.id(), plain.header(), original.id());
  }

  private static Claim urgentClaim(long id, long sequence) {
    return new Claim(
        statementId(id),
        SampleStatements.header(SampleStatements.URGENT_CHAIN, sequence, null, 40),
        null);
  }

  private static Claim withSignedTime(Claim claim, long timeUs) {
    Header header = claim.header();
    return new Claim(
        claim.id(),
        new Header(
            header.line(),
            header.chain(),
            header.sequence(),
            header.previous(),
            null,
            null,
            header.mode(),
            header.kind(),
            timeUs),
        null);
  }
}
