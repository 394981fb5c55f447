package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.NodeQueries;
import hotline.api.query.PermissionApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.flight.Departure;
import hotline.flight.TakeOffCheck;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.base.RuleRefusals;
import hotline.node.own.TakeOffStore;
import hotline.node.service.common.RecordGaps;
import hotline.node.service.common.SigningContext;
import hotline.node.service.notice.AmendmentTurns;
import hotline.node.service.notice.AmendmentTurns.Turn;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.PlanningService;
import hotline.node.service.notice.TakeOffAmendments;
import hotline.node.service.notice.TakeOffList;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks a flight that is ready to take off, and applies the option that an officer then chooses.
 * An option is applied only if an answer has shown it, with its cautions, and if a second check
 * confirms it. This class is thread-safe.
 */
public final class TakeOffService {
  /** A check this shortly before the end of a wait makes the reminder needless. */
  private static final long REMINDER_LEAD_US = 60_000_000;

  private final TrafficSurvey.Factory node;
  private final SigningContext context;
  private final NoticeService notices;
  private final PlanningService planning;
  private final NodeQueries.LineSummaryQueries lineSummary;
  private final TakeOffList list;
  private final TakeOffAmendments amendments;
  private final TakeOffAnswers answers;

  public TakeOffService(
      FlightAdvisor advisor,
      NoticeService notices,
      PlanningService planning,
      PermissionApi permissions,
      NodeQueries.LineSummaryQueries lineSummary,
      TakeOffList list) {
    node = advisor.surveyFactory();
    context = node.context();
    this.notices = notices;
    this.planning = planning;
    this.lineSummary = lineSummary;
    this.list = list;
    amendments = new TakeOffAmendments(context, node.store(), notices, planning, list);
    answers = new TakeOffAnswers(context, notices, permissions, amendments);
  }

  /** Checks a flight, lists the answer, and returns it in words. */
  public Reply check(NoticeRequest.Ready request) {
    try {
      Notice flight =
          notices
              .findLiveNotice(request.entity())
              .orElseThrow(
                  () -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, request.entity()));
      if (!flight.party().equals(context.party())) {
        throw RuleRefusals.toException(Refusals.NOT_OWNER, flight.party());
      }
      TakeOffAnswer answer = answer(surveyOf(flight));
      return Reply.ok(
          Sentence.join(
              " ",
              Stream.of(
                      List.of(Sentence.of("take-off.headline", answer.headline())),
                      answer.reasons(),
                      answer.cautions())
                  .flatMap(List::stream)
                  .toList()));
    } catch (RefusedException refused) {
      return refused.reply();
    }
  }

  private TakeOffAnswer answer(TakeOffSurvey survey) {
    NoticeRef flight = survey.flight.versionRef();
    removeReminderIfDue(survey);
    try {
      if (!survey.now.airspace().isBroad()) {
        list.show(flight, answers.preliminary(survey));
      }
      survey.enquire();
      TakeOffAnswer answer = answers.complete(survey, survey.newCheck());
      list.show(flight, answer);
      return answer;
    } catch (RuntimeException e) {
      list.removeAnswer(flight);
      throw e;
    }
  }

  private void removeReminderIfDue(TakeOffSurvey survey) {
    TakeOffStore stored = node.store().takeOffs();
    long soonUs = survey.departure.nowUs() + REMINDER_LEAD_US;
    try {
      if (stored
          .find(survey.flight.entity())
          .filter(each -> each.waits() && each.takeOffUs() <= soonUs)
          .isPresent()) {
        stored.remove(survey.flight.entity());
      }
    } catch (IOException e) {
      throw MovableFlight.diskFailureException(e);
    }
  }

  private TakeOffSurvey surveyOf(Notice flight) {
    Terms terms = context.terms().orElseThrow(() -> RuleRefusals.toException(Refusals.NO_TERMS));
    Departure departure = list.departureOf(flight, terms).orElseThrow(() -> notOnGround(flight));
    Departure.Option now =
        departure
            .now(terms.separation())
            .orElseThrow(() ->
                new RefusedException(
                    RefusalCodes.SHIFT_NOT_ALLOWED,
                    Sentence.of("take-off.too-far", Micros.toInstant(departure.plannedUs()))));
    return new TakeOffSurvey(
        node, flight, departure, now, RecordGaps.blindSpotsOf(lineSummary.line(), context));
  }

  private RefusedException notOnGround(Notice flight) {
    return flight.state() == NoticeState.ACCEPTED
            || notices.ownAirspace(flight.versionRef()).hasLostRoute()
        ? MovableFlight.volumesMissingException()
        : new RefusedException(
            RefusalCodes.MOVE_NOT_ALLOWED,
            Sentence.of("take-off.airborne", list.nameOf(flight.entity())));
  }

  /** Applies an option, and checks it again if its amendment is refused as stale. */
  public Reply accept(NoticeRequest.AcceptTakeOff request) {
    try {
      return planning
          .turns()
          .moveNotice(request.entity(), null, (each, turn) -> accept(each, request, turn));
    } catch (RefusedException refused) {
      return refused.reply();
    }
  }

  private Reply accept(Notice flight, NoticeRequest.AcceptTakeOff request, Turn turn) {
    TakeOffAnswer shown =
        list.recentAnswer(flight.versionRef())
            .filter(each -> request.answer() == null || request.answer() == each.id())
            .orElseThrow(TakeOffService::notOffered);
    TakeOffOption chosen =
        shown.options().stream()
            .filter(each -> each.choice() == request.choice())
            .findFirst()
            .orElseThrow(TakeOffService::notOffered);
    TakeOffSurvey survey = surveyOf(flight);
    survey.enquire();
    TakeOffCheck<NoticeRef> check = survey.newCheck();
    Departure.Option option = confirm(shown, chosen, survey, check).orElse(null);
    if (option == null) {
      list.show(flight.versionRef(), answers.complete(survey, check));
      return Reply.refused(RefusalCodes.MOVE_CONFLICTS, Sentence.of("take-off.changed"));
    }
    long waitUs = option.takeOffUs() - survey.now.takeOffUs();
    return turn.submit(() -> {
      Reply reply = amendments.apply(flight, survey.departure, option, waitUs, survey.terms);
      if (!AmendmentTurns.isRefusedAsStale(reply)) {
        list.removeAnswer(flight.versionRef());
      }
      return reply;
    });
  }

  /** Returns a chosen option as it stands now, or empty if it no longer holds as it was shown. */
  private static Optional<Departure.Option> confirm(
      TakeOffAnswer shown,
      TakeOffOption chosen,
      TakeOffSurvey survey,
      TakeOffCheck<NoticeRef> check) {
    Optional<Departure.Option> option;
    if (chosen.choice() == TakeOffChoice.WAIT) {
      option =
          (shown.result() == TakeOffResult.NO_MOVE ? check.behind(survey::isFlying) : check)
              .freeOption(Micros.fromInstant(chosen.at()), 0)
              .filter(each -> each.takeOffUs() > survey.now.takeOffUs());
    } else if (chosen.choice() == TakeOffChoice.NOW
        && shown.result() != TakeOffResult.NO_KNOWN_CONFLICT) {
      option = Optional.of(survey.now);
    } else {
      option = check.freeOption(survey.now.takeOffUs(), chosen.feet());
    }
    // The officer must have been warned before blocks change, and linked flights move together.
    boolean mayAmend =
        chosen.amends() || (!survey.now.airspace().isBroad() && survey.followers.isEmpty());
    return option.filter(each -> mayAmend || !each.amends());
  }

  private static RefusedException notOffered() {
    return new RefusedException(RefusalCodes.VERSION_OUTDATED, Sentence.of("take-off.no-answer"));
  }
}
