package hotline.node.succession;

import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.line.body.StatusBody;
import hotline.line.status.ChannelStatus;
import hotline.node.base.Micros;
import hotline.node.service.status.ConditionText;
import hotline.node.succession.CarryOver.OwnStatus;
import hotline.record.statement.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What parties have signed on a line, but its recorded state does not show. A change of host
 * carries it over, because the lost host may have left it out on purpose.
 *
 * @param unrecorded this node's routine statements that are not in the record, oldest first
 * @param undoneSuspensions the suspensions of any party that an overtaken statement has lifted
 */
public record SignedState(List<Statement> unrecorded, List<ChannelStatus> undoneSuspensions) {
  public SignedState {
    unrecorded = List.copyOf(unrecorded);
    undoneSuspensions = List.copyOf(undoneSuspensions);
  }

  /**
   * Returns the statuses that this party must declare on the next line, in order. If one of its
   * statuses is unrecorded or was undone, only suspensions are returned, so that the change of host
   * never opens the line.
   *
   * @param recorded the party's recorded statuses, in order
   */
  public List<OwnStatus> statusesToDeclare(String party, List<OwnStatus> recorded) {
    List<OwnStatus> signed = new ArrayList<>();
    for (ChannelStatus each : undoneSuspensions) {
      if (each.party().equals(party)) {
        signed.add(
            toOwnStatus(
                new StatusBody.State(
                    each.state(),
                    each.effectiveUs(),
                    Optional.ofNullable(each.condition()),
                    each.words(),
                    each.scope())));
      }
    }
    unrecordedBodies(StatusBody.State.class).map(SignedState::toOwnStatus).forEach(signed::add);
    return signed.isEmpty()
        ? recorded
        : Stream.concat(recorded.stream(), signed.stream())
            .filter(each -> each.state() == PartyState.SUSPENDED)
            .toList();
  }

  private static OwnStatus toOwnStatus(StatusBody.State status) {
    return new OwnStatus(
        PartyState.valueOf(status.state().name()),
        Micros.toInstant(status.effectiveUs()),
        ConditionText.toView(status.condition().orElse(null)),
        status.words(),
        ConditionText.toView(status.scope()));
  }

  /** Returns the state that this party last signed for each flight, by the flight's id. */
  public Map<String, NoticeStatus> flightStates() {
    Map<String, NoticeStatus> states = new HashMap<>();
    for (NoticeBody body : unrecordedBodies(NoticeBody.class).toList()) {
      if (body instanceof NoticeBody.ChangeState change) {
        states.put(body.entity().toString(), NoticeStatus.valueOf(change.state().name()));
      } else if (body instanceof NoticeBody.End) {
        states.put(body.entity().toString(), NoticeStatus.ENDED);
      }
    }
    return states;
  }

  private <B extends Body> Stream<B> unrecordedBodies(Class<B> type) {
    return unrecorded.stream().flatMap(each -> Body.of(each, type).stream());
  }
}
