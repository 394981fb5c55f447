package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.flight.life.FlightPhase;
import hotline.line.notice.Notice;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.follow.TakeOffList;
import hotline.node.service.notice.AmendmentTurns;
import hotline.node.service.notice.NoticeService;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The procedure that <i>Ready</i> and the changes in flight share. A {@link Clearance} is checked,
 * and an option is applied only if the answer has shown it, with its cautions, and if a second
 * check confirms it. This class is thread-safe.
 */
public final class ClearanceService {
  private final NoticeService notices;
  private final PlanningService planning;
  private final TakeOffList list;
  private final TakeOffService takeOffs;
  private final ChangeService changes;

  public ClearanceService(
      NoticeService notices,
      PlanningService planning,
      TakeOffList list,
      TakeOffService takeOffs,
      ChangeService changes) {
    this.notices = notices;
    this.planning = planning;
    this.list = list;
    this.takeOffs = takeOffs;
    this.changes = changes;
  }

  /** Checks the next departure of a flight: its take-off, or its leaving a stay or a stop. */
  public Reply check(NoticeRequest.Ready request) {
    return refusing(() -> {
      Notice flight = notices.requireOwn(request.entity());
      boolean hasLeft =
          switch (notices.lives().phaseOf(flight)) {
            case FlightPhase.OnGround _, FlightPhase.Releasing _, FlightPhase.MayBeAirborne _ ->
                false;
            case FlightPhase.Airborne _, FlightPhase.Landed _ -> true;
          };
      Clearance clearance =
          hasLeft && changes.hasStayToLeave(flight)
              ? changes.clearanceOf(
                  new NoticeRequest.ChangeInFlight(request.entity(), FlightChange.LEAVE))
              : takeOffs.newClearance();
      return toReply(clearance.check(flight));
    });
  }

  /** Checks a change in flight. */
  public Reply check(NoticeRequest.ChangeInFlight request) {
    return refusing(
        () -> toReply(changes.clearanceOf(request).check(notices.requireOwn(request.entity()))));
  }

  /** Applies an option, and checks it again if its amendment is refused as stale. */
  public Reply accept(NoticeRequest.AcceptTakeOff request) {
    return refusing(() -> {
      NoticeRequest.ChangeInFlight change =
          shownFor(notices.requireOwn(request.entity()), request).request();
      Clearance clearance = change == null ? takeOffs.newClearance() : changes.clearanceOf(change);
      return clearance.finish(
          refusing(() ->
              planning
                  .turns()
                  .moveNotice(
                      request.entity(),
                      null,
                      clearance.mayQueue(),
                      (flight, turn) -> {
                        TakeOffList.Shown shown = shownFor(flight, request);
                        TakeOffOption chosen =
                            shown.answer().options().stream()
                                .filter(each -> each.choice() == request.choice())
                                .filter(_ -> Objects.equals(shown.request(), change))
                                .findFirst()
                                .orElseThrow(ClearanceService::notOffered);
                        return clearance
                            .confirm(flight, shown, chosen)
                            .map(option -> turn.submit(() -> apply(flight, option)))
                            .orElseGet(() -> checkAgain(flight, clearance));
                      })));
    });
  }

  private TakeOffList.Shown shownFor(Notice flight, NoticeRequest.AcceptTakeOff request) {
    return list.recent(flight.versionRef())
        .filter(each -> request.answer() == null || request.answer() == each.answer().id())
        .orElseThrow(ClearanceService::notOffered);
  }

  private Reply apply(Notice flight, Supplier<Reply> option) {
    Reply reply = option.get();
    if (!AmendmentTurns.isRefusedAsStale(reply)) {
      list.removeAnswer(flight.versionRef());
    }
    return reply;
  }

  private static Reply checkAgain(Notice flight, Clearance clearance) {
    var _ = clearance.check(flight);
    return Reply.refused(RefusalCodes.MOVE_CONFLICTS, Sentence.of("take-off.changed"));
  }

  private static Reply toReply(TakeOffAnswer answer) {
    return Reply.ok(
        Sentence.join(
            " ",
            Stream.of(
                    List.of(Sentence.of("take-off.headline", answer.headline())),
                    answer.reasons(),
                    answer.cautions())
                .flatMap(List::stream)
                .toList()));
  }

  private static Reply refusing(Supplier<Reply> action) {
    try {
      return action.get();
    } catch (RefusedException refused) {
      return refused.reply();
    } catch (BadInput input) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, input.sentence());
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.IMPOSSIBLE_VOLUME, Sentence.from(e));
    }
  }

  static RefusedException notOffered() {
    return new RefusedException(RefusalCodes.VERSION_OUTDATED, Sentence.of("take-off.no-answer"));
  }
}
