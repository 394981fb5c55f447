package hotline.node.service.notice;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.flight.Departure;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.own.TakeOffStore.AcceptedTakeOff;
import hotline.node.service.common.SigningContext;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/** Stores and signs the option that an officer has chosen after a take-off check. */
public final class TakeOffAmendments {
  private final SigningContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;
  private final TakeOffList list;

  public TakeOffAmendments(
      SigningContext context,
      PrivateStore store,
      NoticeService notices,
      PlanningService planning,
      TakeOffList list) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
    this.list = list;
  }

  /** Returns what other parties could object to in an amendment for an option. */
  public List<Sentence> cautionsFor(
      Notice flight, Departure departure, Departure.Option option, Terms terms) {
    FlightViews.Notice seen = planning.previewAmendment(flight, option.airspace(), terms).seen();
    List<Sentence> cautions = new ArrayList<>();
    if (seen.late() && option.takeOffUs() < departure.plannedUs()) {
      cautions.add(Sentence.of("take-off.caution.late-notice"));
    }
    seen.covered().stream()
        .filter(each -> !each.covered())
        .forEach(each -> cautions.add(Sentence.from(each.why())));
    return cautions;
  }

  /**
   * Applies an option. This method must be called from within {@link AmendmentTurns#amendNotice}.
   * An amendment that is refused as stale is not resubmitted, so that it can be checked again.
   *
   * @param waitUs the time from a take-off now to that of the option
   */
  public Reply apply(
      Notice flight, Departure departure, Departure.Option option, long waitUs, Terms terms) {
    boolean activates = waitUs == 0 && !departure.airspace().isBroad();
    if (activates && !option.amends()) {
      return activate(flight.versionRef());
    }
    NoticeRef next = option.amends() ? PlanningService.nextVersionRef(flight) : flight.versionRef();
    Optional<AcceptedTakeOff> earlier = store.takeOffs().find(flight.entity());
    list.beingActivated.add(flight.entity());
    try {
      // This is stored first, so that a crash cannot leave an amendment without its item.
      store
          .takeOffs()
          .put(
              flight.entity(), new AcceptedTakeOff(next.version(), option.takeOffUs(), waitUs > 0));
      Reply reply =
          option.amends()
              ? amend(flight, option, waitUs, terms)
              : shiftLocally(next, departure, option);
      if (!reply.done() && earlier.isPresent()) {
        store.takeOffs().put(flight.entity(), earlier.get());
      } else if (!reply.done()) {
        store.takeOffs().remove(flight.entity());
      }
      return reply.done() && activates ? activateAfter(reply, next) : reply;
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    } finally {
      list.beingActivated.remove(flight.entity());
    }
  }

  private Reply shiftLocally(NoticeRef flight, Departure departure, Departure.Option option)
      throws IOException {
    store.setLocalShift(
        flight, store.localShiftUs(flight) + option.takeOffUs() - departure.plannedUs());
    return Reply.ok(Sentence.of("take-off.stored", Micros.toInstant(option.takeOffUs())));
  }

  /**
   * Only a wait or a change of level is stored as a move, and has to be passed to the pilot. A wait
   * replaces the earlier moves in time, because it counts from the retimed flight.
   */
  private Reply amend(Notice flight, Departure.Option option, long waitUs, Terms terms)
      throws IOException {
    long movedUs =
        waitUs == 0
            ? 0
            : waitUs - store.moveRestrictions().totalDisplacement(flight.versionRef()).us();
    var move =
        new NoticeRequest.Shift(
            flight.entity().hex(), option.feet(), TimeUnit.MICROSECONDS.toSeconds(movedUs), null);
    if (waitUs != 0 || option.feet() != 0) {
      return planning.declareMovedNotice(
          flight, move, option.airspace(), terms, false, context.statements()::submit);
    }
    return planning.declare(
        PlanningService.nextVersionRef(flight),
        flight.category(),
        null,
        JsonMapper.shared().writeValueAsString(move),
        option.airspace(),
        null,
        flight.release(),
        terms,
        context.statements()::submit);
  }

  /**
   * Activates an amended flight. If the amendment is still queued, the activation follows it in the
   * outbox, and names its version so that it cannot take effect without it.
   */
  private Reply activateAfter(Reply amendment, NoticeRef amended) {
    Reply activation = activate(amended);
    return activation.done()
        ? activation
        : activation.withState(
            activation.state(),
            amendment.state() == Reply.State.QUEUED
                ? activation.sentence()
                : Sentence.of("take-off.not-activated").followedBy(activation.sentence()));
  }

  private Reply activate(NoticeRef flight) {
    return notices.submit(
        new NoticeBody.ChangeState(flight.entity(), flight.version(), NoticeState.ACTIVATED));
  }
}
