package hotline.node.service.notice;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.flight.Departure;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.own.TakeOffStore.AcceptedTakeOff;
import hotline.node.service.common.SigningContext;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
   * <p>An exact flight that is amended for a take-off now is not activated, because its amendment
   * must first be recorded and checked; see {@link #activate}.
   *
   * @param waitUs the time from a take-off now to that of the option
   */
  public Reply apply(
      Notice flight, Departure departure, Departure.Option option, long waitUs, Terms terms) {
    boolean activates = waitUs == 0 && !departure.airspace().isBroad();
    if (activates && !option.amends()) {
      return activate(flight.versionRef(), option);
    }
    NoticeRef next = option.amends() ? PlanningService.nextVersionRef(flight) : flight.versionRef();
    Optional<AcceptedTakeOff> earlier = store.takeOffs().find(flight.entity());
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
      if (reply.done()
          && (waitUs > 0 ? notices.takeOffTimes().find(flight).isPresent() : !activates)) {
        OptionalLong atUs = waitUs > 0 ? OptionalLong.empty() : OptionalLong.of(option.takeOffUs());
        notices.takeOffTimes().state(flight.entity(), option.airspace().flown(), atUs);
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

  /** Stores the take-off of an exact flight, and activates the given version. */
  public Reply activate(NoticeRef flight, Departure.Option option) {
    try {
      notices
          .takeOffTimes()
          .state(flight.entity(), option.airspace().flown(), OptionalLong.of(option.takeOffUs()));
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
    return notices.submit(
        new NoticeBody.ChangeState(flight.entity(), flight.version(), NoticeState.ACTIVATED));
  }

  /** Corrects or retracts the time at which a flight has taken off. */
  public Reply correct(Notice flight, NoticeRequest.CorrectTakeOff request) {
    FlownRoute route = notices.ownAirspace(flight.versionRef()).flown();
    if (route.volumes().isEmpty()) {
      return Reply.refused(RefusalCodes.VOLUMES_MISSING, Sentence.of("notice.volumes-missing"));
    }
    String name = list.nameOf(flight.entity());
    try {
      if (request.at() == null) {
        notices.takeOffTimes().state(flight.entity(), route, OptionalLong.empty());
        store.takeOffs().remove(flight.entity());
        return Reply.ok(Sentence.of("take-off.retracted", name));
      }
      long atUs = context.inputReader().pastUs(request.at());
      if (Math.abs(atUs - route.startUs()) > FlightDelay.DELAY_MAX_US) {
        return Reply.refused(
            RefusalCodes.NOT_UNDERSTOOD,
            Sentence.of("take-off.impossible-time", Micros.toInstant(route.startUs())));
      }
      notices.takeOffTimes().state(flight.entity(), route, OptionalLong.of(atUs));
      return Reply.ok(Sentence.of("take-off.stored", Micros.toInstant(atUs)));
    } catch (BadInput input) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, input.sentence());
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    } finally {
      list.removeAnswer(flight.versionRef());
    }
  }
}
