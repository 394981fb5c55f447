package hotline.demo.chapter;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.DisputeGround;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which South suspends the line and offers to restore it on a condition. A flight
 * that the condition does not cover is marked as such and disputed.
 */
public final class SuspensionChapter implements Chapter {
  /** A position inside the zone to which South's condition applies. */
  public static final String POSITION_INSIDE_ZONE = "46°50'N 009°55'E";

  private static final String POSITION_OUTSIDE_ZONE = "46°30'N 006°40'E";
  private static final long OFFER_VALIDITY_S = 600;
  private static final String CONDITION_TEXT = "Only patrol flights, only in the east.";

  private @Nullable Reply replyToNewNotice;
  private @Nullable Reply replyToEndingNotice;
  private @Nullable TimedStop stopDuringSuspension;
  private @Nullable TimedStop stopAfterRestoration;
  private @Nullable String coveredNoticeId;
  private @Nullable String uncoveredNoticeId;
  private boolean wasNorthStillInForce;

  @Override
  public String title() {
    return "Suspension, and restoration on a condition";
  }

  @Override
  public void perform(DemoContext demo) {
    suspendLine(demo);
    tryWhileSuspended(demo);
    demo.show(
        Caption.of(
                "South suspends the line. New flights are refused, but STOP still works.",
                "North has not suspended it. Both rooms show the two statements side by side, so"
                    + " neither side can mistake the other's position.")
            .showing(DemoNames.NORTH, "/status")
            .showing(DemoNames.SOUTH, "/status"));
    restoreLine(demo);
    declareUnderCondition(demo);
    TimedStop stop = TimedStop.sendAndAwaitAlarm(demo, demo.south(), "Condition or none: stop.");
    stopAfterRestoration = stop;
    stop.acknowledgeAndAnswer("WILCO", "Stopped.");
    stop.lift();
    demo.show(
        Caption.of(
                "South offers to reopen the line for patrols in the east. North refuses, then accepts.",
                "Both nodes now check every flight against that condition, and South disputes one"
                    + " that it does not cover. Later, both sides drop the condition.")
            .showing(DemoNames.NORTH, "/status")
            .showing(DemoNames.SOUTH, "/status")
            .acknowledging());
  }

  private void suspendLine(DemoContext demo) {
    demo.south()
        .submitOrFail(
            "suspend",
            new StatusRequest.State(
                PartyState.SUSPENDED,
                null,
                null,
                "Suspended until we have reviewed today's flights."));
    Views.PartyStatus south =
        demo.north()
            .await(
                "North sees South's suspension",
                () -> findStatus(demo.north(), DemoNames.SOUTH, "SUSPENDED"));
    wasNorthStillInForce = findStatus(demo.north(), DemoNames.NORTH, "IN_FORCE").isPresent();
    demo.narrate(
        "South's status: suspended since "
            + QuantityText.formatTime(south.effective())
            + ". North's status is still: in force. Both are shown side by side.",
        Tone.CARE);
  }

  private static Optional<Views.PartyStatus> findStatus(
      DemoParty observer, String party, String state) {
    return observer.client().line().parties().stream()
        .filter(each -> each.party().equals(party) && each.state().name().equals(state))
        .findFirst();
  }

  private void tryWhileSuspended(DemoContext demo) {
    DemoParty north = demo.north();
    replyToNewNotice =
        north
            .client()
            .submit(circularNoticeRequest(DemoNames.TRANSIT_CATEGORY, POSITION_INSIDE_ZONE, 120));
    narrateReply(demo, "North declares a new flight", replyToNewNotice);
    String one =
        north.client().notices().notices(false).stream()
            .filter(notice -> notice.own() && notice.conflicts() == 0)
            .filter(notice -> notice.category().equals(DemoNames.TRANSIT_CATEGORY))
            .map(FlightViews.Notice::entity)
            .findFirst()
            .orElseThrow(() -> new DemoException("North has no flight to end."));
    replyToEndingNotice =
        north.client().submit(new NoticeRequest.ChangeState(one, NoticeStatus.ENDED));
    narrateReply(demo, "North ends a notice", replyToEndingNotice);
    Reply check =
        north.client().submit(MessageRequest.Send.toAll(MessageKind.LINE_CHECK, null, null));
    narrateReply(demo, "North asks for a line check", check);
    String checkId = Optional.ofNullable(check.id()).orElseThrow();
    demo.south().awaitMessage("the line check arrives", checkId, _ -> true);
    demo.south().answer(checkId, AnswerWord.ROGER, "");
    TimedStop stop = TimedStop.sendAndAwaitAlarm(demo, demo.north(), null);
    stopDuringSuspension = stop;
    stop.acknowledgeAndAnswer("WILCO", "Stopped, suspended or not.");
    stop.lift();
  }

  private static void narrateReply(DemoContext demo, String description, Reply reply) {
    String outcome =
        reply.done() ? "accepted." : "refused (" + reply.code() + "): " + reply.sentence();
    demo.narrate(description + ": " + outcome, reply.done() ? Tone.GOOD : Tone.CARE);
  }

  private void restoreLine(DemoContext demo) {
    String firstOffer = submitOffer(demo);
    demo.north()
        .submitOrFail(
            "refuse the offer",
            new StatusRequest.Decide(
                firstOffer, StatusRequest.Verb.REFUSE, "We want to read it with our interpreter."));
    awaitOffer(demo.south(), firstOffer, "REFUSED");
    demo.narrate("North refuses it: \"We want to read it with our interpreter.\"");
    String secondOffer = submitOffer(demo);
    demo.north()
        .submitOrFail(
            "accept the offer",
            new StatusRequest.Decide(secondOffer, StatusRequest.Verb.ACCEPT, ""));
    awaitOffer(demo.south(), secondOffer, "ACCEPTED");
    for (String party : List.of(DemoNames.NORTH, DemoNames.SOUTH)) {
      demo.north()
          .await(
              "both see " + party + " in force on the condition",
              () ->
                  demo.parties().stream()
                      .allMatch(side ->
                          findStatus(side, party, "IN_FORCE")
                              .filter(each -> each.condition() != null)
                              .isPresent()));
    }
    demo.narrate("North accepts: both are in force again, on that condition.", Tone.GOOD);
  }

  private static String submitOffer(DemoContext demo) {
    Views.Condition condition =
        new Views.Condition(
            CONDITION_TEXT,
            List.of(new Views.Condition.Rule(DemoNames.PATROL_CATEGORY, DemoNames.CONDITION_ZONE)));
    Reply reply =
        demo.south()
            .submitOrFail(
                "offer to restore",
                new StatusRequest.Offer(condition, CONDITION_TEXT, OFFER_VALIDITY_S));
    String id = Optional.ofNullable(reply.id()).orElseThrow();
    Views.Offer offer = awaitOffer(demo.north(), id, "OPEN");
    demo.narrate(
        "South offers to restore: \"%s\" (category %s in zone %s; lapses %s)"
            .formatted(
                offer.words(),
                DemoNames.PATROL_CATEGORY,
                DemoNames.CONDITION_ZONE,
                QuantityText.formatTime(offer.lapses())));
    return id;
  }

  private static Views.Offer awaitOffer(DemoParty observer, String id, String state) {
    return observer.await(
        observer.displayName() + " sees the offer " + state.toLowerCase(Locale.ROOT),
        () ->
            observer.client().restorationOffers().offers().stream()
                .filter(each -> each.id().equals(id) && each.state().name().equalsIgnoreCase(state))
                .findFirst());
  }

  private void declareUnderCondition(DemoContext demo) {
    coveredNoticeId = declare(demo, DemoNames.PATROL_CATEGORY, POSITION_INSIDE_ZONE);
    String outside = declare(demo, DemoNames.TRANSIT_CATEGORY, POSITION_OUTSIDE_ZONE);
    uncoveredNoticeId = outside;
    demo.south()
        .submitOrFail(
            "dispute a notice",
            new NoticeRequest.Dispute(
                outside, DisputeGround.CONDITION, "Outside what was agreed today."));
    demo.north()
        .await(
            "North sees the dispute",
            () ->
                demo.north().client().notices().notice(outside).stream()
                    .anyMatch(notice -> !notice.disputes().isEmpty()));
    demo.narrate("South disputes the second notice on the record, and North sees the dispute.");
  }

  private static String declare(DemoContext demo, String category, String place) {
    DemoParty north = demo.north();
    NoticeRequest.Declare notice = circularNoticeRequest(category, place, 240);
    north.submitOrFail("declare a notice", notice);
    String entity = north.awaitNoticeId(String.valueOf(notice.label()));
    FlightViews.Notice noticeAtSouth =
        demo.south()
            .await("South sees the notice", () -> demo.south().client().notices().notice(entity));
    demo.narrate(
        "North declares %s at %s, %s:".formatted(category, place, noticeAtSouth.reference()));
    noticeAtSouth.covered().forEach(each -> demo.addDetail(describeCoverage(each)));
    return entity;
  }

  private static String describeCoverage(FlightViews.Covered covered) {
    return "%s's condition: %s (%s)"
        .formatted(
            DemoNames.capitalise(covered.party()),
            covered.covered() ? "covered" : "NOT covered",
            covered.why());
  }

  public static NoticeRequest.Declare circularNoticeRequest(
      String category, String place, long inMinutes) {
    Instant start =
        Instant.now().plus(Duration.ofMinutes(inMinutes)).truncatedTo(ChronoUnit.MINUTES);
    NoticeRequest.Volume volume =
        new NoticeRequest.Volume(
            List.of(place),
            "5 NM",
            "FL410",
            "FL430",
            start.toString(),
            start.plus(Duration.ofMinutes(20)).toString(),
            null);
    return new NoticeRequest.Declare(null, category, category + " of today", List.of(volume), null);
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        wasNorthStillInForce
            && replyToNewNotice != null
            && !replyToNewNotice.done()
            && replyToEndingNotice != null
            && replyToEndingNotice.done(),
        "during the suspension, a new notice was refused, but ending one and a line check were"
            + " accepted");
    checks.recordCheck(
        stopDuringSuspension != null
            && stopDuringSuspension.hasReachedAllStates()
            && stopAfterRestoration != null
            && stopAfterRestoration.hasReachedAllStates(),
        "STOP was delivered and answered both during and after the suspension");
    checks.recordCheck(
        isCovered(demo, coveredNoticeId) && !isCovered(demo, uncoveredNoticeId),
        "both nodes show one later notice as covered by the condition, and the other as not"
            + " covered");
    boolean disputed =
        demo
            .north()
            .client()
            .notices()
            .notice(Optional.ofNullable(uncoveredNoticeId).orElse(""))
            .stream()
            .flatMap(notice -> notice.disputes().stream())
            .anyMatch(each -> each.party().equals(DemoNames.SOUTH));
    checks.recordCheck(disputed, "North's node shows South's dispute with the notice");
  }

  /** Returns whether both nodes show a notice as covered by both parties' conditions. */
  private static boolean isCovered(DemoContext demo, @Nullable String entity) {
    boolean covered = entity != null;
    for (DemoParty side : demo.parties()) {
      Optional<FlightViews.Notice> notice =
          side.client().notices().notice(entity == null ? "" : entity);
      covered &=
          notice.isPresent()
              && !notice.get().covered().isEmpty()
              && notice.get().covered().stream().allMatch(FlightViews.Covered::covered);
    }
    return covered;
  }
}
