package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.DisputeGround;
import hotline.api.view.FlightViews;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which South offers to restore a suspended line on a condition. A flight that the
 * condition does not cover is marked as such and disputed.
 */
public final class ConditionsChapter implements Chapter {
  private static final String POSITION_OUTSIDE_ZONE = "46°30'N 006°40'E";
  private static final String DISPUTE_REASON = "Outside what was agreed today.";

  private @Nullable TimedStop stopDuringSuspension;
  private @Nullable TimedStop stopAfterRestoration;
  private @Nullable String coveredNoticeId;
  private @Nullable String uncoveredNoticeId;

  @Override
  public String title() {
    return "Restoration on a condition";
  }

  @Override
  public void perform(DemoContext demo) {
    SuspensionChapter.suspendLine(demo);
    TimedStop earlier = TimedStop.sendAndAwaitAlarm(demo, demo.north(), null);
    stopDuringSuspension = earlier;
    earlier.acknowledgeAndAnswer("WILCO", "Holding, suspended or not.");
    earlier.lift();
    restoreLine(demo);
    declareUnderCondition(demo);
    TimedStop stop = TimedStop.sendAndAwaitAlarm(demo, demo.south(), "Condition or none: stop.");
    stopAfterRestoration = stop;
    stop.acknowledgeAndAnswer("WILCO", "Holding.");
    stop.lift();
    demo.show(
        Caption.of(
                "South suspends the line, and reopens it on a condition that North accepts.",
                "The condition is: %s Both nodes check every flight against it."
                    .formatted(Restoration.CONDITION_TEXT))
            .showing(DemoNames.NORTH, "/status")
            .showing(DemoNames.SOUTH, "/status")
            .pointingAt(
                DemoNames.NORTH,
                RoomElements.statusOf(DemoNames.SOUTH),
                Restoration.CONDITION_TEXT));
    String disputed = Objects.requireNonNull(uncoveredNoticeId);
    demo.show(
        Caption.of(
                "North declares a flight that the condition does not cover, and South disputes it.",
                "North reads: %s Afterwards, both sides drop the condition."
                    .formatted(DISPUTE_REASON))
            .showing(DemoNames.NORTH, "/notices/" + disputed)
            .pointingAt(DemoNames.NORTH, "#main :is(p, li, dd, td, blockquote)", DISPUTE_REASON));
  }

  private void restoreLine(DemoContext demo) {
    String firstOffer = Restoration.submitOffer(demo);
    demo.north()
        .submitOrFail(
            "refuse the offer",
            new StatusRequest.Decide(
                firstOffer, StatusRequest.Verb.REFUSE, "We want to read it with our interpreter."));
    Restoration.awaitOffer(demo.south(), firstOffer, "REFUSED");
    demo.narrate("North refuses it: \"We want to read it with our interpreter.\"");
    String secondOffer = Restoration.submitOffer(demo);
    Restoration.accept(demo, secondOffer);
  }

  private void declareUnderCondition(DemoContext demo) {
    coveredNoticeId =
        declare(demo, DemoNames.PATROL_CATEGORY, SuspensionChapter.POSITION_INSIDE_ZONE);
    String outside = declare(demo, DemoNames.TRANSIT_CATEGORY, POSITION_OUTSIDE_ZONE);
    uncoveredNoticeId = outside;
    demo.south()
        .submitOrFail(
            "dispute a notice",
            new NoticeRequest.Dispute(outside, DisputeGround.CONDITION, DISPUTE_REASON));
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
    NoticeRequest.Declare notice = SuspensionChapter.circularNoticeRequest(category, place, 240);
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

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        stopDuringSuspension != null && stopDuringSuspension.hasReachedAllStates(),
        "STOP was delivered and answered during the suspension");
    checks.recordCheck(
        stopAfterRestoration != null && stopAfterRestoration.hasReachedAllStates(),
        "STOP was delivered and answered under the condition");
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
