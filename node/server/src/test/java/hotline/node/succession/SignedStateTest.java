package hotline.node.succession;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.line.base.EntityId;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.StatusBody;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what a change of host takes from the statements that the old host never recorded. */
class SignedStateTest {
  private static final SigningKey KEY = SigningKey.fromSeed(new byte[32]);
  private static final Views.Scope WHOLE_LINE = new Views.Scope(null, null);
  private static final List<CarryOver.OwnStatus> RECORDED_OPEN =
      List.of(new CarryOver.OwnStatus(PartyState.IN_FORCE, Instant.EPOCH, null, "", WHOLE_LINE));

  private static SignedState unrecorded(Body... bodies) {
    LineId line = LineId.of(new byte[LineId.BYTES]);
    Chain chain = new Chain("south", "a", new Incarnation(1, 1), Lane.ROUTINE);
    StatementId previous = StatementId.of(new byte[StatementId.BYTES]);
    return new SignedState(
        Arrays.stream(bodies)
            .map(body ->
                Statements.sign(
                    KEY,
                    new Header(
                        line, chain, 1, previous, null, null, Mode.LIVE, body.kind().code(), 1),
                    body.content()))
            .toList(),
        List.of());
  }

  private static Body status(ChannelState state) {
    return new StatusBody.State(state, 1, Optional.empty(), "");
  }

  @Test
  void unrecordedStatusNeverOpensTheLine() {
    Body open = status(ChannelState.IN_FORCE);
    assertThat(unrecorded().statusesToDeclare("south", RECORDED_OPEN)).isEqualTo(RECORDED_OPEN);
    assertThat(unrecorded(open).statusesToDeclare("south", RECORDED_OPEN)).isEmpty();
    assertThat(
            unrecorded(status(ChannelState.SUSPENDED), open)
                .statusesToDeclare("south", RECORDED_OPEN))
        .extracting(CarryOver.OwnStatus::state)
        .containsExactly(PartyState.SUSPENDED);
  }

  @Test
  void flightHasTheLastStateThatWasSigned() {
    EntityId deviating = new EntityId(new byte[16]);
    byte[] otherId = new byte[16];
    otherId[0] = 1;
    EntityId ended = new EntityId(otherId);

    SignedState signed =
        unrecorded(
            new NoticeBody.ChangeState(deviating, 1, NoticeState.ACTIVATED),
            new NoticeBody.End(ended, 1),
            new NoticeBody.ChangeState(deviating, 1, NoticeState.CONTINGENT));

    assertThat(signed.flightStates())
        .isEqualTo(
            Map.of(
                deviating.toString(),
                NoticeStatus.CONTINGENT,
                ended.toString(),
                NoticeStatus.ENDED));
  }
}
