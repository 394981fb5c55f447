package hotline.line.overtaking;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.base.EntityId;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.statement.Basis;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests statements that a host holds back while their party speaks again from another chain. */
class OvertakingRulesTest {
  private static final Scope EAST = new Scope(Optional.of("east"), Optional.empty());
  private static final Scope WEST = new Scope(Optional.of("west"), Optional.empty());
  private static final EntityId FLIGHT = AirspaceSamples.entityId(1);

  private TestLine line = TestLine.createWithRules(RulesVersion.THREE);
  private long nextIncarnation = 100;

  private StatusBody status(ChannelState state, Scope scope) {
    return new StatusBody.State(state, line.nowUs, Optional.empty(), "", scope);
  }

  private StatusBody open() {
    return status(ChannelState.IN_FORCE, Scope.WHOLE_LINE);
  }

  private StatusBody suspend() {
    return status(ChannelState.SUSPENDED, Scope.WHOLE_LINE);
  }

  private StatusBody offer() {
    return new StatusBody.Offer(Optional.empty(), "", line.nowUs + 3_600 * TestLine.SECOND_US);
  }

  /** Signs {@code held}, restarts South, records the later statements, and then releases it. */
  private Outcome releaseAfter(Body held, Body... later) {
    TestSigner south = line.nodeSigner("south");
    Statement statement = line.draft(south, held).sign();
    south.startNewIncarnation(nextIncarnation++);
    line.submitAccepted(south, TestLine.beginChainBody());
    for (Body each : later) {
      line.submitAccepted(south, each);
    }
    return line.appendEntry(statement);
  }

  private void declare(long number) {
    line.submitAccepted("south", declaration(number));
  }

  private static Body declaration(long number) {
    return AirspaceSamples.noticeDeclaration(number, 1, AirspaceSamples.extent(46, 8, 10, 0));
  }

  @Test
  void overtakenRestorationOfferAndAcceptanceAreRefused() {
    assertThat(releaseAfter(open(), suspend()).code()).isEqualTo("overtaken");
    assertThat(releaseAfter(offer(), suspend()).code()).isEqualTo("overtaken");
    StatementId offer = new StatementId(line.submitAccepted("north", offer()).id());
    assertThat(releaseAfter(new StatusBody.Accept(offer), suspend()).code()).isEqualTo("overtaken");

    assertThat(line.state.statuses().isSuspended("south", line.nowUs)).isTrue();
    assertThat(line.state.undoneSuspensions()).isEmpty();
    assertThat(line.submit("south", open()).code()).as("repeated knowingly").isEqualTo("ok");
  }

  @Test
  void statusIsOvertakenOnlyByAnOverlappingScope() {
    StatusBody suspendWest = status(ChannelState.SUSPENDED, WEST);
    assertThat(releaseAfter(status(ChannelState.IN_FORCE, EAST), suspendWest).code())
        .isEqualTo("ok");
    assertThat(releaseAfter(open(), suspendWest).code()).isEqualTo("overtaken");
  }

  @Test
  void statementsOfOneChainNeverOvertakeEachOther() {
    TestSigner south = line.nodeSigner("south");
    Basis basis = line.currentBasis();
    line.submitAccepted(south, suspend());
    assertThat(line.submit(south, line.draft(south, open()).withBasis(basis)).code())
        .isEqualTo("ok");
  }

  @Test
  void statementWithoutABasisIsOvertakenByAnyOtherChain() {
    assertThat(releaseAfter(suspend(), open()).code()).isEqualTo("ok");
    TestSigner south = line.nodeSigner("south");
    assertThat(line.submit(south, line.draft(south, open()).withBasis(null)).code())
        .isEqualTo("overtaken");
  }

  @Test
  void overtakenEndAndActivationAreRefusedButADeviationIsNot() {
    declare(1);
    Body activate = new NoticeBody.ChangeState(FLIGHT, 1, NoticeState.ACTIVATED);
    Body deviate = new NoticeBody.ChangeState(FLIGHT, 1, NoticeState.NONCONFORMING);
    Body end = new NoticeBody.End(FLIGHT, 1);

    assertThat(releaseAfter(activate, deviate).code()).isEqualTo("overtaken");
    assertThat(releaseAfter(end, activate).code()).isEqualTo("overtaken");
    assertThat(releaseAfter(deviate, deviate, activate).code()).isEqualTo("ok");
    assertThat(releaseAfter(end, declaration(2)).code()).as("another flight").isEqualTo("ok");
  }

  @GateTest
  @Test
  void changeIsNotMissedAfterItsSubjectIsForgotten() {
    declare(1);
    List<Body> later = new ArrayList<>();
    later.add(new NoticeBody.ChangeState(FLIGHT, 1, NoticeState.ACTIVATED));
    IntStream.range(2, 1_100).forEach(number -> later.add(declaration(number)));

    assertThat(releaseAfter(new NoticeBody.End(FLIGHT, 1), later.toArray(Body[]::new)).code())
        .isEqualTo("overtaken");
  }

  @Test
  void watchIsOvertakenOnlyAtTheSamePost() {
    Body take = new WatchBody.Take("duty", "first");
    assertThat(releaseAfter(take, new WatchBody.Take("watch", "second")).code()).isEqualTo("ok");
    assertThat(releaseAfter(take, new WatchBody.Take("duty", "second")).code())
        .isEqualTo("overtaken");
  }

  @ParameterizedTest
  @EnumSource(names = {"ONE", "TWO"})
  void olderRulesReportTheUndoneSuspensionUntilThePartySpeaksAgain(RulesVersion rules) {
    line = TestLine.createWithRules(rules);
    Outcome released = releaseAfter(open(), suspend());

    assertThat(released.code()).isEqualTo("ok");
    assertThat(line.state.undoneSuspensions())
        .extracting(each -> each.restoration().index())
        .containsExactly(released.index());
    line.submitAccepted("north", suspend());
    line.submitAccepted("south", status(ChannelState.SUSPENDED, EAST));
    assertThat(line.state.undoneSuspensions()).hasSize(1);
    line.submitAccepted("south", suspend());
    assertThat(line.state.undoneSuspensions()).isEmpty();
  }

  @Test
  void olderRulesReportAnOvertakenOfferWhenAnotherPartyAcceptsIt() {
    line = TestLine.createWithRules(RulesVersion.TWO);
    StatementId offer = new StatementId(releaseAfter(offer(), suspend()).id());
    assertThat(line.state.undoneSuspensions()).isEmpty();

    line.submitAccepted("north", new StatusBody.Accept(offer));

    assertThat(line.state.undoneSuspensions())
        .extracting(each -> each.suspension().party())
        .containsExactly("south");
  }
}
