package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.StatementSamples.SampleStatement;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.Observer;
import hotline.line.party.WitnessParty;
import hotline.line.terms.Clauses;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.record.statement.Lane;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that every statement by an observer or witness is refused. */
class ObserverAndWitnessTest {
  private static final String OBSERVER_NAME = "council";
  private static final String WITNESS_NAME = "osce";

  private final TestLine line = TestLine.createWithParties(true, "north", "south");

  @Test
  void observerAndWitnessCannotSubmitAnyKindInAnyLane() {
    List<SampleStatement> samples = sampleStatements();
    addObserverAndWitness();
    Set<Kind> testedKinds = EnumSet.noneOf(Kind.class);
    for (SampleStatement sample : samples) {
      for (Lane lane : Lane.values()) {
        assertThat(admissionResultCode(OBSERVER_NAME, sample, lane))
            .as(sample.name())
            .isEqualTo("observer-silent");
        assertThat(admissionResultCode(WITNESS_NAME, sample, lane))
            .as(sample.name())
            .isEqualTo("witness-silent");
      }
      testedKinds.add(sample.body().kind());
    }
    assertThat(testedKinds).isEqualTo(EnumSet.allOf(Kind.class));
  }

  /**
   * Checks that the key of an observer or witness is recognised only while the current terms list
   * it.
   */
  @Test
  void observerKeyIsUnknownUnlessCurrentTermsListIt() {
    SampleStatement begin = sampleStatements().getFirst();
    assertThat(admissionResultCode(OBSERVER_NAME, begin, Lane.ROUTINE)).isEqualTo("unknown-key");
    addObserverAndWitness();
    assertThat(admissionResultCode(OBSERVER_NAME, "stranger", begin, Lane.ROUTINE))
        .isEqualTo("unknown-key");
    assertThat(admissionResultCode(WITNESS_NAME, OBSERVER_NAME, begin, Lane.ROUTINE))
        .isEqualTo("unknown-key");
    assertThat(admissionResultCode("north", OBSERVER_NAME, begin, Lane.ROUTINE))
        .isEqualTo("unknown-key");
    Terms termsWithoutObservers =
        line.terms()
            .draftSuccessor()
            .set(PartyClauses.OBSERVERS, List.of())
            .set(PartyClauses.WITNESSES, List.of())
            .build();
    line.agreeOnTerms(termsWithoutObservers);
    assertThat(admissionResultCode(OBSERVER_NAME, begin, Lane.ROUTINE)).isEqualTo("unknown-key");
    assertThat(admissionResultCode(WITNESS_NAME, begin, Lane.ROUTINE)).isEqualTo("unknown-key");
  }

  /**
   * Checks that, if the host wrongly records an observer's statement, the entry is void and does
   * not change the state.
   */
  @Test
  void recordedStatementOfObserverIsVoid() {
    addObserverAndWitness();
    Terms before = line.terms();
    TestSigner observer = createSigner(OBSERVER_NAME, OBSERVER_NAME);
    Outcome outcome = line.submit(observer, line.draft(observer, TestLine.beginChainBody()));
    assertThat(outcome.verdict()).isEqualTo(Verdict.VOID);
    assertThat(outcome.code()).isEqualTo("observer-silent");
    assertThat(outcome.effects()).isEmpty();
    assertThat(line.terms()).isEqualTo(before);
  }

  /**
   * Checks that only parties, and not witnesses, count towards the number of cosignatures that
   * confirm an entry.
   */
  @Test
  void witnessDoesNotCountTowardsQuorum() {
    int before = line.terms().quorum();
    addObserverAndWitness();
    assertThat(line.terms().quorum()).isEqualTo(before);
    assertThat(line.terms().partyNames()).doesNotContain(OBSERVER_NAME, WITNESS_NAME);
  }

  private void addObserverAndWitness() {
    line.agreeOnTerms(
        line.terms()
            .draftSuccessor()
            .set(
                PartyClauses.OBSERVERS,
                List.of(
                    new Observer(OBSERVER_NAME, "The council", TestLine.publicKey(OBSERVER_NAME))))
            .set(
                PartyClauses.WITNESSES,
                List.of(
                    new WitnessParty(WITNESS_NAME, "Witnesses", TestLine.publicKey(WITNESS_NAME))))
            .build());
  }

  /**
   * Returns sample statements of every kind. Their content would be valid if a party submitted
   * them.
   */
  private static List<SampleStatement> sampleStatements() {
    TestLine other =
        StatementSamples.createLineWithSamplePrerequisites(
            List.copyOf(Clauses.UNSUSPENDABLE_KINDS));
    List<SampleStatement> samples = new ArrayList<>();
    samples.add(new SampleStatement("BEGIN", TestLine.beginChainBody(), Lane.ROUTINE));
    samples.add(
        new SampleStatement(
            "WITHDRAW",
            new ChainBody.Withdraw(
                other.nodeSigner("north").draft(TestLine.beginChainBody(), 0).sign().id()),
            Lane.ROUTINE));
    StatementSamples.addOffers(other);
    Stream.concat(StatementSamples.sampleStatements(other).stream(), Stream.empty())
        .forEach(samples::add);
    return samples;
  }

  private String admissionResultCode(String party, SampleStatement sample, Lane lane) {
    return admissionResultCode(party, party, sample, lane);
  }

  private String admissionResultCode(
      String party, String keyName, SampleStatement sample, Lane lane) {
    TestSigner signer = createSigner(party, keyName);
    TestSigner.Draft draft = signer.draft(sample.body(), line.nowUs).inLane(lane);
    return Admission.check(line.state, draft.sign(), false, Optional.empty())
            instanceof Admission.Refuse(String code, Sentence _)
        ? code
        : "ok";
  }

  private TestSigner createSigner(String party, String keyName) {
    return new TestSigner(line.lineId(), party, "one", TestKeys.signingKey(keyName), 77);
  }
}
