package hotline.line.move;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.StatusBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.notice.Notice;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which changes a flight may make during a suspension, under the default planning limits. */
class SuspendedMovesTest {
  private static final EntityId FLIGHT = AirspaceSamples.entityId(1);

  private TestLine line = TestLine.createWithRules(RulesVersion.THREE);

  private Outcome declare(long version, int thousandsFt, int minutes) {
    return line.submit(
        "south",
        AirspaceSamples.noticeDeclaration(
            1, version, AirspaceSamples.extent(46, 8, thousandsFt, minutes)));
  }

  private void setStatus(String party, ChannelState state) {
    line.submitAccepted(party, new StatusBody.State(state, line.nowUs, Optional.empty(), ""));
  }

  private void activateAndSuspend() {
    declare(1, 10, 0);
    line.submitAccepted("south", new NoticeBody.ChangeState(FLIGHT, 1, NoticeState.ACTIVATED));
    setStatus("north", ChannelState.SUSPENDED);
  }

  private void reportConflict(String sender) {
    line.submitAccepted(
        sender,
        new MessageBody.Message(
            Kind.CONFLICT,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(new NoticeRef(FLIGHT, 1), new NoticeRef(AirspaceSamples.entityId(2), 1)),
            Optional.empty(),
            Optional.empty()));
  }

  @Test
  void planningLimitsBoundTheTotalOfAllMoves() {
    activateAndSuspend();

    assertThat(declare(2, 11, 5).code()).isEqualTo("ok");
    assertThat(declare(3, 12, 10).code()).isEqualTo("ok");
    assertThat(declare(4, 13, 10).sentence()).contains("only its levels and times");
    assertThat(declare(4, 12, 11).code()).isEqualTo("suspended");
    assertThat(declare(4, 7, 0).code()).isEqualTo("suspended");
    assertThat(declare(4, 8, -10).code()).isEqualTo("ok");
    assertThat(line.state.suspendedMoves().movedFlights())
        .extracting(Notice::version)
        .containsExactly(4L);

    setStatus("north", ChannelState.IN_FORCE);
    assertThat(declare(5, 20, 0).code()).isEqualTo("ok");
    assertThat(line.state.suspendedMoves().movedFlights()).isEmpty();
  }

  @Test
  void placeAndCategoryCannotChange() {
    activateAndSuspend();

    for (Body change :
        List.of(
            AirspaceSamples.noticeDeclaration(1, 2, AirspaceSamples.extent(46, 9, 10, 0)),
            AirspaceSamples.noticeDeclaration(
                1, 2, "survey", AirspaceSamples.extent(46, 8, 10, 0)))) {
      assertThat(line.submit("south", change).code()).isEqualTo("suspended");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"north", "south"})
  void plannedFlightMayMoveOnlyIfAnotherPartyReportedItsConflict(String reporter) {
    declare(1, 10, 0);
    line.submitAccepted(
        "north", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    reportConflict(reporter);
    setStatus("south", ChannelState.SUSPENDED);

    assertThat(declare(2, 12, 0).code()).isEqualTo(reporter.equals("north") ? "ok" : "suspended");
  }

  @Test
  void conflictReportedDuringASuspensionCountsOnlyForLaterOnes() {
    line = TestLine.createWithRules(RulesVersion.THREE, "east", "north", "south");
    declare(1, 10, 0);
    line.submitAccepted(
        "east", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    setStatus("south", ChannelState.SUSPENDED);
    reportConflict("east");

    assertThat(declare(2, 12, 0).code()).isEqualTo("suspended");

    setStatus("south", ChannelState.IN_FORCE);
    setStatus("south", ChannelState.SUSPENDED);
    assertThat(declare(2, 12, 0).code()).isEqualTo("ok");
  }

  @ParameterizedTest
  @EnumSource(names = {"ONE", "TWO"})
  void olderRulesRefuseTheMoveAndSayToTelephone(RulesVersion rules) {
    line = TestLine.createWithRules(rules);
    activateAndSuspend();

    Outcome outcome = declare(2, 11, 0);

    assertThat(outcome.code()).isEqualTo("suspended");
    assertThat(outcome.sentence()).contains("telephone the other parties");
  }
}
