package hotline.node.service.declare;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.flight.Departure;
import hotline.flight.life.FlightFact;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.SigningContext;
import hotline.node.service.notice.NoticeService;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/** Stores and signs the option that an officer has chosen after a take-off check. */
public final class TakeOffAmendments {
  private final SigningContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;

  public TakeOffAmendments(
      SigningContext context, PrivateStore store, NoticeService notices, PlanningService planning) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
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
   * Applies an option. This method must be called from within {@code AmendmentTurns.amendNotice}.
   * An amendment that is refused as stale is not resubmitted, so that it can be checked again.
   *
   * <p>An exact flight that is amended for a take-off now is not activated, because its amendment
   * must first be recorded and checked; see {@link #activate}.
   *
   * @param waitUs the time from a take-off now to that of the option
   */
  public Reply apply(
      Notice flight, Departure departure, Departure.Option option, long waitUs, Terms terms) {
    boolean activates = waitUs == 0 && !departure.airspace().isBroad();
    if (activates && !option.amends()) {
      return activate(flight, option);
    }
    NoticeRef next = option.amends() ? PlanningService.nextVersionRef(flight) : flight.versionRef();
    long nowUs = Micros.fromInstant(context.clock().instant());
    try {
      Reply reply =
          notices
              .lives()
              .applyAndSign(
                  flight.entity(),
                  waitUs > 0
                      ? new FlightFact.WaitAccepted(nowUs, next.version(), option.takeOffUs())
                      : new FlightFact.ReleaseAccepted(nowUs, next.version(), option.takeOffUs()),
                  () ->
                      option.amends()
                          ? amend(flight, option, waitUs, terms)
                          : shiftLocally(next, departure, option));
      if (reply.done() && waitUs == 0 && !activates) {
        notices.lives().apply(flight.entity(), takeOffOf(option));
      }
      return reply;
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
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
   * Stores the take-off of an exact flight, and activates it unless the record has it as flying.
   */
  public Reply activate(Notice flight, Departure.Option option) {
    try {
      notices.lives().apply(flight.entity(), takeOffOf(option));
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
    return flight.state() == NoticeState.ACCEPTED
        ? notices.submit(
            new NoticeBody.ChangeState(flight.entity(), flight.version(), NoticeState.ACTIVATED))
        : Reply.ok(Sentence.of("take-off.corrected", Micros.toInstant(option.takeOffUs())));
  }

  private FlightFact takeOffOf(Departure.Option option) {
    return new FlightFact.TookOff(
        Micros.fromInstant(context.clock().instant()),
        option.takeOffUs(),
        option.airspace().flown().origin(),
        true);
  }
}
