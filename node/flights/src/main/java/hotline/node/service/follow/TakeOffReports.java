package hotline.node.service.follow;

import hotline.airspace.Position;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffWords;
import hotline.api.view.NoticeStatus;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.life.FlightFact;
import hotline.flight.life.FlightFact.DidNotTakeOff;
import hotline.flight.life.FlightFact.Press;
import hotline.flight.life.FlightFact.Retracted;
import hotline.flight.life.FlightFact.TimeUnknown;
import hotline.flight.life.FlightFact.TookOff;
import hotline.flight.life.FlightLife;
import hotline.flight.life.FlightPhase;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.FlownFlights;
import hotline.node.service.flown.MeasuredDelays;
import hotline.node.service.life.Activations;
import hotline.node.service.life.FlightLives;
import hotline.node.service.notice.NoticeService;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the first report that a flight is flying, and any correction of its time, into a press. An
 * exact flight is then amended to that time. This class is thread-safe.
 */
public final class TakeOffReports {
  private static final Logger LOG = LoggerFactory.getLogger(TakeOffReports.class);

  /** An activation this soon after a track has left confirms that track. */
  private static final long CONFIRMING_US = 60_000_000;

  private final ViewContext context;
  private final NoticeService notices;
  private final FlightLives lives;
  private final FlownFlights flown;
  private final FlightFollower follower;
  private final TakeOffList list;

  public TakeOffReports(
      ViewContext context,
      NoticeService notices,
      FlownFlights flown,
      FlightFollower follower,
      TakeOffList list) {
    this.context = context;
    this.notices = notices;
    this.flown = flown;
    this.follower = follower;
    this.list = list;
    lives = notices.lives();
  }

  /**
   * Reports a state. A broad flight is activated with its blocks, so that is never its take-off.
   */
  public Reply changeState(NoticeRequest.ChangeState request) {
    return notices
        .findLiveNotice(request.entity())
        .filter(each -> request.state() == NoticeStatus.ACTIVATED && isActivatedByTrack(each))
        .map(each -> confirm(each, request))
        .orElseGet(() -> report(request));
  }

  private boolean isActivatedByTrack(Notice flight) {
    FlightLife life = lives.lifeOf(flight.entity());
    return flight.state() == NoticeState.ACTIVATED
        && life.seen() != null
        && !(life.press() instanceof TookOff || life.press() instanceof TimeUnknown)
        && !notices.ownAirspace(flight.versionRef()).isBroad();
  }

  /**
   * Accepts the activation of a flight that the node has already activated, whichever version the
   * request names. If it comes long after the track has left, the time of the take-off is unknown,
   * because either the track or the request may be right.
   */
  private Reply confirm(Notice flight, NoticeRequest.ChangeState request) {
    FlightFact.Seen seen = Objects.requireNonNull(lives.lifeOf(flight.entity()).seen());
    String time =
        nowUs() - seen.sinceUs() <= CONFIRMING_US
            ? Micros.toInstant(Math.min(seen.sinceUs(), nowUs())).toString()
            : TakeOffWords.UNKNOWN;
    return correct(
        new NoticeRequest.CorrectTakeOff(
            request.entity(), Objects.requireNonNullElse(request.tookOff(), time)));
  }

  private Reply report(NoticeRequest.ChangeState request) {
    Notice flight =
        notices
            .findLiveNotice(request.entity())
            .filter(each -> each.party().equals(context.party()))
            .filter(each ->
                each.state() == NoticeState.ACCEPTED && request.state() != NoticeStatus.ENDED)
            .orElse(null);
    FlightAirspace airspace =
        flight == null ? FlightAirspace.UNKNOWN : notices.ownAirspace(flight.versionRef());
    if (flight == null || airspace.isBroad() || airspace.declared().isEmpty()) {
      return notices.changeState(request);
    }
    Optional<Reply> outdated = NoticeText.refusalIfOutdated(flight, request.version());
    if (outdated.isPresent() && request.state() == NoticeStatus.ACTIVATED) {
      return outdated.get();
    }
    Optional<Press> press;
    try {
      press = pressOf(request, flight, airspace);
    } catch (BadInput input) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, input.sentence());
    }
    press.ifPresent(each -> store(flight, each));
    Reply reply = notices.changeState(request);
    if (reply.done()) {
      return withAmendment(reply, flight);
    }
    // An aircraft whose activation is refused may or may not leave.
    if (request.tookOff() == null
        && press.orElse(null) instanceof TookOff(long madeUs, long atUs, Position origin, _)) {
      store(flight, new TookOff(madeUs, atUs, origin, false));
    }
    return reply;
  }

  /**
   * Stores a press, and only logs a failure. The report must still be sent, and the other parties
   * protect a late flight even if it is not amended.
   */
  private void store(Notice flight, Press press) {
    try {
      lives.apply(flight.entity(), press);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot store the time of a take-off");
    }
  }

  private boolean isDeclaredAfterItsStart(Notice flight, FlightAirspace airspace) {
    try {
      return lives.activations().reportsOf(flight).isDeclaredAfter(airspace.flown().startUs());
    } catch (IOException _) {
      return true;
    }
  }

  /** Returns what a first report says about the take-off, or empty if it says nothing. */
  private Optional<Press> pressOf(
      NoticeRequest.ChangeState request, Notice flight, FlightAirspace airspace) {
    String stated = Objects.requireNonNullElse(request.tookOff(), "").strip();
    FlightLife life = lives.lifeOf(flight.entity());
    if (stated.equals(TakeOffWords.COPIED)) {
      return Optional.empty();
    }
    if (stated.isEmpty() && life.press() instanceof TookOff known && known.isCertain()) {
      return Optional.of(known);
    }
    if (stated.equals(TakeOffWords.NOT_YET)) {
      throw new BadInput("take-off.time.contradiction");
    }
    if (!stated.isEmpty()) {
      return Optional.of(parse(stated, flight, airspace));
    }
    long nowUs = nowUs();
    if (request.state() != NoticeStatus.ACTIVATED) {
      // A deviation can be reported at any time after the take-off, so the flight keeps its times.
      return Optional.of(new TookOff(nowUs, nowUs, airspace.flown().origin(), false));
    }
    long plannedUs = lives.plannedUs(flight, airspace);
    MeasuredDelays.Delay delay = flown.measurements().byFlight().get(flight.entity());
    if (delay != null && delay.isSeen() && lives.phaseOf(flight) instanceof FlightPhase.Airborne) {
      return Optional.of(
          new TookOff(
              nowUs, plannedUs + delay.progress().measuredUs(), airspace.flown().origin(), true));
    }
    // Nobody has said that this aircraft was still on the ground, so it may have left at any time.
    if (life.press() instanceof TookOff) {
      return Optional.of(new TimeUnknown(nowUs));
    }
    if (life.press() == null && isDeclaredAfterItsStart(flight, airspace)) {
      return Activations.isDeclaredInAir(flight, nowUs)
          ? Optional.empty()
          : Optional.of(new TimeUnknown(nowUs));
    }
    return Optional.of(new TookOff(nowUs, nowUs, airspace.flown().origin(), nowUs >= plannedUs));
  }

  private Press parse(String stated, Notice flight, FlightAirspace airspace) {
    long nowUs = nowUs();
    long plannedUs = lives.plannedUs(flight, airspace);
    Position origin = airspace.flown().origin();
    return switch (stated) {
      case TakeOffWords.UNKNOWN -> new TimeUnknown(nowUs);
      case TakeOffWords.NOT_YET -> new DidNotTakeOff(nowUs);
      case TakeOffWords.NOW -> new TookOff(nowUs, nowUs, origin, true);
      case TakeOffWords.PLANNED -> new TookOff(nowUs, plannedUs, origin, true);
      default -> {
        // A time of day that has not come yet would be read as one of yesterday.
        long atUs = context.inputReader().pastUs(stated);
        if (atUs < plannedUs - FlightDelay.DELAY_MAX_US) {
          throw new BadInput("take-off.impossible-time", Micros.toInstant(plannedUs));
        }
        yield new TookOff(nowUs, atUs, origin, true);
      }
    };
  }

  /** Corrects or retracts the time at which a flight has taken off. */
  public Reply correct(NoticeRequest.CorrectTakeOff request) {
    try {
      Notice flight = notices.requireOwn(request.entity());
      FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
      if (airspace.declared().isEmpty()) {
        return Reply.refused(RefusalCodes.VOLUMES_MISSING, Sentence.of("notice.volumes-missing"));
      }
      String at = request.at();
      Press press = at == null ? new Retracted(nowUs()) : parse(at.strip(), flight, airspace);
      lives.apply(flight.entity(), press);
      list.removeAnswer(flight.versionRef());
      return withAmendment(
          Reply.ok(
              press instanceof TookOff takeOff
                  ? Sentence.of("take-off.corrected", Micros.toInstant(takeOff.atUs()))
                  : press instanceof TimeUnknown
                      ? Sentence.of("take-off.time.unknown")
                      : Sentence.of("take-off.retracted", list.nameOf(flight.entity()))),
          flight);
    } catch (RefusedException refused) {
      return refused.reply();
    } catch (BadInput input) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, input.sentence());
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
  }

  private Reply withAmendment(Reply reply, Notice flight) {
    Sentence amendment = follower.declarePress(flight.entity());
    return amendment.isEmpty()
        ? reply
        : reply.withState(reply.state(), reply.sentence().followedBy(amendment));
  }

  private long nowUs() {
    return Micros.fromInstant(context.clock().instant());
  }
}
