package hotline.line.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.TermsBody;
import hotline.line.fixture.TestLine;
import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.statement.Mode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the founding of a line: its genesis, root keys and first terms. */
class FoundingTest {
  @Test
  void foundingWithRealSignaturesPutsFirstTermsInForce() {
    TestLine line = TestLine.createWithParties(true, "north", "south");
    assertThat(line.outcomes).allMatch(outcome -> outcome.verdict() == Verdict.ACCEPTED);
    assertThat(line.state.terms()).contains(line.firstTerms());
    assertThat(line.state.agreement().genesis()).contains(line.genesis);
    assertThat(line.state.agreement().mode()).contains(Mode.LIVE);
    assertThat(line.state.agreement().proposals()).isEmpty();
  }

  @Test
  void firstEntryMustContainGenesisSignedByRootKey() {
    TestLine line = TestLine.createUnfounded(false, "north", "south");
    assertThat(line.submit(line.rootSigner("north"), TestLine.beginChainBody()).code())
        .isEqualTo("not-founded");
    Genesis other = new Genesis("Other", line.genesis.founders(), new byte[16]);
    TestLine secondLine = TestLine.createUnfounded(false, "north", "south");
    assertThat(
            secondLine
                .submit(
                    secondLine.rootSigner("north"),
                    new ChainBody.Begin(List.of(), Optional.of(other)))
                .code())
        .isEqualTo("not-founded");
    TestLine byNode = TestLine.createUnfounded(false, "north", "south");
    assertThat(
            byNode
                .submit("north", new ChainBody.Begin(List.of(), Optional.of(byNode.genesis)))
                .code())
        .isEqualTo("not-founded");
  }

  @Test
  void lineIsNotFoundedIfItsFirstEntryIsVoid() {
    TestLine line = TestLine.createUnfounded(true, "north", "south");
    line.appendEntry(new byte[] {1, 2, 3}, true, Optional.empty());
    assertThat(line.outcomes.getFirst().verdict()).isEqualTo(Verdict.VOID);
    assertThat(line.submit(line.rootSigner("north"), TestLine.beginChainBody()).code())
        .isEqualTo("not-founded");
  }

  @Test
  void beforeFirstTermsOnlyRootKeysMaySignAndMessagesAreRefused() {
    TestLine line = TestLine.createUnfounded(false, "north", "south");
    line.recordGenesis();
    assertThat(
            line.submit(line.rootSigner("north"), MessageBody.Message.withoutContent(Kind.STOP))
                .code())
        .isEqualTo("no-terms");
    Outcome byNode = line.submit("north", TestLine.beginChainBody());
    assertThat(byNode.verdict()).isEqualTo(Verdict.VOID);
    assertThat(byNode.code()).isEqualTo("unknown-key");
  }

  @Test
  void secondGenesisIsRefused() {
    TestLine line = TestLine.createWithTwoParties();
    line.rootSigner("south").startNewIncarnation(99);
    assertThat(
            line.submit(
                    line.rootSigner("south"),
                    new ChainBody.Begin(List.of(), Optional.of(line.genesis)))
                .code())
        .isEqualTo("genesis-again");
  }

  @Test
  void rootKeyCannotSignMessagesOnceTermsAreInForce() {
    TestLine line = TestLine.createWithTwoParties();
    assertThat(
            line.submit(line.rootSigner("north"), MessageBody.Message.withoutContent(Kind.STOP))
                .code())
        .isEqualTo("root-only-terms");
    line.rootSigner("north").startNewIncarnation(98);
    assertThat(line.submit(line.rootSigner("north"), TestLine.beginChainBody()).code())
        .isEqualTo("ok");
  }

  @Test
  void firstTermsMustMatchPartiesOfGenesis() {
    TestLine line = TestLine.createUnfounded(false, "north", "south");
    line.recordGenesis();
    TestLine foreign = TestLine.createUnfounded(false, "east", "west");
    Terms others = foreign.firstTerms();
    assertThat(
            line.submit(
                    line.rootSigner("north"), new TermsBody.Propose(new CborBytes(others.encode())))
                .code())
        .isEqualTo("terms-parties");
  }
}
