package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.PermissionApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.TakeOffChoice;
import hotline.flight.Departure;
import hotline.flight.TakeOffCheck;
import hotline.flight.life.FlightFact;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.message.StatementText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.declare.TakeOffAmendments;
import hotline.node.service.follow.TakeOffList;
import hotline.node.service.notice.NoticeService;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Clearance} of a flight that is ready to take off.
 *
 * <p>Two parties can accept the same airspace at the same moment. An amended flight is therefore
 * activated only once its amendment is recorded, and is found clear of every earlier entry.
 *
 * <p>This class is thread-safe.
 */
public final class TakeOffService implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(TakeOffService.class);

  private final TrafficSurvey.Factory node;
  private final SigningContext context;
  private final NoticeService notices;

  private final TakeOffList list;
  private final TakeOffAmendments amendments;
  private final TakeOffAnswers answers;
  private final PendingTakeOffs pending;

  public TakeOffService(
      FlightAdvisor advisor,
      NoticeService notices,
      PlanningService planning,
      PermissionApi permissions,
      TakeOffList list) {
    node = advisor.surveyFactory();
    context = node.context();
    this.notices = notices;

    this.list = list;
    amendments = new TakeOffAmendments(context, node.store(), notices, planning);
    answers =
        new TakeOffAnswers(context, notices, permissions, amendments, node.traffic().arranged());
    pending = new PendingTakeOffs(node.threads(), context.statements());
  }

  long nextAnswerId() {
    return answers.nextId();
  }

  private TakeOffAnswer answer(TakeOffSurvey survey) {
    NoticeRef flight = survey.flight.versionRef();
    try {
      notices.lives().apply(flight.entity(), new FlightFact.FoundReady(survey.departure.nowUs()));
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot store that a flight is on the ground");
    }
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

  private TakeOffSurvey surveyOf(Notice flight) {
    Terms terms = node.terms();
    Departure departure = list.departureOf(flight).orElseThrow(() -> notOnGround(flight));
    Departure.Option now =
        departure
            .now(terms.separation())
            .orElseThrow(() ->
                new RefusedException(
                    RefusalCodes.SHIFT_NOT_ALLOWED,
                    Sentence.of("take-off.too-far", Micros.toInstant(departure.plannedUs()))));
    return new TakeOffSurvey(node, flight, departure, now);
  }

  private RefusedException notOnGround(Notice flight) {
    return flight.state() == NoticeState.ACCEPTED
            || notices.ownAirspace(flight.versionRef()).hasLostRoute()
        ? MovableFlight.volumesMissingException()
        : new RefusedException(
            RefusalCodes.MOVE_NOT_ALLOWED,
            Sentence.of("take-off.airborne", list.nameOf(flight.entity())));
  }

  /** Returns the clearance for one request. */
  Clearance newClearance() {
    List<NoticeRef> amended = new ArrayList<>();
    return new Clearance() {
      @Override
      public TakeOffAnswer check(Notice flight) {
        return answer(surveyOf(flight));
      }

      @Override
      public Optional<Supplier<Reply>> confirm(
          Notice flight, TakeOffList.Shown listed, TakeOffOption chosen) {
        TakeOffAnswer shown = listed.answer();
        TakeOffSurvey survey = surveyOf(flight);
        survey.enquire();
        return findOption(shown, chosen, survey, survey.newCheck())
            .filter(_ -> shown.cautions().containsAll(survey.describeDangers()))
            .map(option -> () -> apply(survey, option, amended));
      }

      @Override
      public boolean mayQueue() {
        return false;
      }

      @Override
      public Reply finish(Reply applied) {
        return amended.isEmpty() ? applied : activateOnceRecorded(amended.getLast(), applied);
      }
    };
  }

  private Reply activateOnceRecorded(NoticeRef flight, Reply reply) {
    Optional<StatementId> queued =
        Optional.ofNullable(reply.state() == Reply.State.QUEUED ? reply.id() : null)
            .flatMap(StatementText::parseId);
    if (queued.isEmpty()) {
      return complete(flight, reply, list::show);
    }
    list.show(flight, answers.awaitingRecord());
    pending.add(
        queued.get(),
        outcome -> {
          Reply _ = complete(flight, outcome.orElse(null), list::showUnexpected);
        });
    return reply.withState(
        reply.state(), Sentence.of("take-off.queued").followedBy(reply.sentence()));
  }

  /**
   * Activates a flight whose amendment is recorded and still clear, or else shows a new answer.
   *
   * @param earlier the version that was amended
   * @param amendment the outcome of the amendment, or null if it has not been recorded in time
   */
  private Reply complete(
      NoticeRef earlier, @Nullable Reply amendment, BiConsumer<NoticeRef, TakeOffAnswer> display) {
    try {
      Notice flight = notices.requireOwn(earlier.entity().hex());
      boolean isRecorded =
          amendment != null && amendment.done() && flight.version() == earlier.version() + 1;
      if (list.departureOf(flight).isEmpty()) {
        // An officer has reported the flight as flying in the meantime.
        return amendment == null ? ClearanceService.notOffered().reply() : amendment;
      }
      // The aircraft is released only now, which on a slow link is well after its amended time.
      TakeOffSurvey survey = surveyOf(flight);
      survey.enquire();
      TakeOffCheck check = survey.newCheck();
      if (isRecorded && survey.isClearOfEarlierEntries(check)) {
        Reply activation = amendments.activate(flight, survey.now);
        return activation.done()
            ? activation
            : activation.withState(
                activation.state(),
                Sentence.of("take-off.not-activated").followedBy(activation.sentence()));
      }
      display.accept(flight.versionRef(), answers.complete(survey, check));
      return amendment != null && !amendment.done()
          ? amendment
          : Reply.refused(RefusalCodes.MOVE_CONFLICTS, Sentence.of("take-off.overtaken"));
    } catch (RefusedException refused) {
      return refused.reply();
    } finally {
      list.removeUnfinishedCheck(earlier);
      list.setActivating(earlier.entity(), false);
    }
  }

  @Override
  public void close() {
    pending.close();
  }

  /** Adds the flight to {@code amended} if it has yet to be activated. */
  private Reply apply(TakeOffSurvey survey, Departure.Option option, List<NoticeRef> amended) {
    Notice flight = survey.flight;
    long waitUs = option.takeOffUs() - survey.now.takeOffUs();
    boolean activatesLater = waitUs == 0 && option.amends() && !option.airspace().isBroad();
    list.setActivating(flight.entity(), activatesLater);
    Reply reply = null;
    try {
      reply = amendments.apply(flight, survey.departure, option, waitUs, survey.terms);
      return reply;
    } finally {
      if (activatesLater && reply != null && reply.done()) {
        amended.add(flight.versionRef());
      } else {
        list.setActivating(flight.entity(), false);
      }
    }
  }

  /** Returns a chosen option as it stands now, or empty if it no longer holds as it was shown. */
  private static Optional<Departure.Option> findOption(
      TakeOffAnswer shown, TakeOffOption chosen, TakeOffSurvey survey, TakeOffCheck check) {
    Optional<Departure.Option> option;
    Predicate<Departure.Option> wasAnnounced =
        each ->
            check.ownMeetingsOf(each).isEmpty()
                || shown.cautions().contains(survey.describeOwnMeetings(check, each));
    if (chosen.choice() == TakeOffChoice.WAIT) {
      long atUs = Micros.fromInstant(chosen.at());
      option =
          (shown.result() == TakeOffResult.NO_MOVE
                  ? check
                      .behind(survey::isFlying)
                      .freeOption(atUs, 0)
                      .filter(_ ->
                          shown
                              .cautions()
                              .contains(Sentence.of("take-off.caution.behind", chosen.words())))
                      .or(() -> survey.confirmLaterTime(atUs).filter(wasAnnounced))
                  : check.toleratingOwnFlights().freeOption(atUs, 0).filter(wasAnnounced))
              .filter(each -> each.takeOffUs() > survey.now.takeOffUs());
    } else if (shown.result() == TakeOffResult.ARRANGED) {
      option =
          Optional.of(survey.now)
              .filter(wasAnnounced)
              .filter(_ ->
                  survey.isArranged(check)
                      && shown.cautions().containsAll(survey.describeArrangements(check)));
    } else if (chosen.choice() == TakeOffChoice.NOW
        && chosen.words().key().equals(TakeOffAnswers.REGARDLESS_KEY)) {
      option = Optional.of(survey.now);
    } else {
      option =
          check
              .toleratingOwnFlights()
              .freeOption(survey.now.takeOffUs(), chosen.feet())
              .filter(wasAnnounced);
    }
    // The officer must have been warned before blocks change, and linked flights move together.
    boolean mayAmend =
        chosen.amends() || (!survey.now.airspace().isBroad() && survey.followers.isEmpty());
    return option.filter(each -> mayAmend || !each.amends());
  }
}
