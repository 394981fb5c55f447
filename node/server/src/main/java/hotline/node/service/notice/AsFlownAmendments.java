package hotline.node.service.notice;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.service.common.StatementService;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Makes the amendments that change what is declared for a flight, but nothing for its pilot. */
public final class AsFlownAmendments {
  private final ViewContext context;
  private final NoticeService notices;
  private final PlanningService planning;

  public AsFlownAmendments(ViewContext context, NoticeService notices, PlanningService planning) {
    this.context = context;
    this.notices = notices;
    this.planning = planning;
  }

  /** Declares the route of a broad flight as its next version. */
  public Reply makeExact(NoticeRequest.MakeExact request) {
    return amend(
        new NoticeRequest.Shift(request.entity(), 0L, 0L, request.answers(), request.version()),
        airspace -> airspace.privateRoute().map(FlightAirspace::exact),
        Reply.refused(RefusalCodes.VOLUMES_MISSING, Sentence.of("broad.exact.no-route")));
  }

  /** Gives a flight the times at which its aircraft is flying. */
  public Reply retime(NoticeRequest.Retime request) {
    long shiftUs = TimeUnit.SECONDS.toMicros(request.seconds());
    if (shiftUs == 0 || shiftUs > FlightDelay.DELAY_MAX_US || shiftUs < -FlightDelay.DELAY_MAX_US) {
      return Reply.refused(RefusalCodes.SHIFT_NOT_ALLOWED, Sentence.of("notice.retime-limits"));
    }
    return amend(
        new NoticeRequest.Shift(request.entity(), 0L, request.seconds(), null, request.version()),
        airspace -> airspace.retimed(shiftUs),
        Reply.refused(RefusalCodes.VOLUMES_MISSING, Sentence.of("notice.volumes-missing")));
  }

  /**
   * Stores the amendment as the given shift, so that the flight keeps its entered text and its
   * earlier moves.
   */
  private Reply amend(
      NoticeRequest.Shift shift,
      Function<FlightAirspace, Optional<FlightAirspace>> change,
      Reply ifImpossible) {
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    return planning.amendNotice(
        shift.entity(),
        shift.version(),
        current -> {
          FlightAirspace earlier = notices.ownAirspace(current.versionRef());
          FlightAirspace next = change.apply(earlier).orElse(null);
          if (next == null) {
            return ifImpossible;
          }
          ObjectNode stored = JsonMapper.shared().valueToTree(shift);
          if (earlier.isBroad() && !next.isBroad()) {
            stored.put("broad", false);
          }
          return planning.declare(
              PlanningService.nextVersionRef(current),
              current.category(),
              null,
              stored.toString(),
              next,
              shift.answers(),
              current.release(),
              terms,
              notices::submit);
        });
  }
}
