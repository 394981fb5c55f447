package hotline.demo.chapter;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.RoomElements;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which South suspends the line, sends a keep-out, and restores the line on a
 * condition.
 */
public final class SuspensionChapter implements Chapter {
  /** A position inside the zone to which South's condition applies. */
  public static final String POSITION_INSIDE_ZONE = "46°50'N 009°55'E";

  private static final String REASON = "Suspended until we have reviewed today's flights.";

  /** The legs of a flight that North ends during the suspension. */
  private static final String SPARE_LEGS = "Bern [FL110, 200 kt] to Basel";

  private final KeepOutScene keepOut;
  private String spareFlight = "";
  private @Nullable Reply replyToNewNotice;
  private @Nullable Reply replyToEndingNotice;
  private boolean wasNorthStillInForce;

  public SuspensionChapter(DemoSky sky) {
    this.keepOut = new KeepOutScene(sky);
  }

  @Override
  public String title() {
    return "Suspension: what still works";
  }

  @Override
  public void perform(DemoContext demo) {
    try {
      showSuspension(
          demo,
          () -> {
            keepOut.launchFlights(demo);
            spareFlight =
                Sorties.declare(
                    demo, demo.north(), Sorties.of("NOR5", DemoDay.END_MIN, SPARE_LEGS));
          },
          () -> tryWhileSuspended(demo));
      TimedStop answered = keepOut.play(demo);
      Restoration.play(demo, answered);
    } finally {
      keepOut.endFlights(demo);
    }
  }

  /**
   * Shows South suspending the line.
   *
   * @param before work that is done while the line is still open
   * @param after work that is done while the visitor reads that the line is suspended
   */
  static void showSuspension(DemoContext demo, Runnable before, Runnable after) {
    demo.showWhile(
        Caption.of("Relations break down, and South decides to suspend the line.", "")
            .showing(DemoNames.NORTH, "/")
            .showing(DemoNames.SOUTH, "/status")
            .pointingAt(DemoNames.SOUTH, RoomElements.SUSPEND_BUTTON, "Suspend"),
        before);
    demo.showPressInForm(
        demo.south(), Map.of("words", REASON), RoomElements.SUSPEND_NOW_BUTTON, "Suspend now");
    suspendLine(demo);
    demo.showWhile(
        Caption.of("South has suspended the line.", "No new flight can be declared.")
            .showing(DemoNames.SOUTH, "/")
            .pointingAt(DemoNames.NORTH, RoomElements.CARD, "South has suspended the line"),
        after);
  }

  static void suspendLine(DemoContext demo) {
    demo.south()
        .submitOrFail("suspend", new StatusRequest.State(PartyState.SUSPENDED, null, null, REASON));
    Views.PartyStatus south =
        demo.north()
            .await(
                "North sees South's suspension",
                () -> findStatus(demo.north(), DemoNames.SOUTH, "SUSPENDED"));
    demo.narrate(
        "South's status: suspended since "
            + QuantityText.formatTime(south.effective())
            + ". North's status is still: in force. Both are shown side by side.",
        Tone.CARE);
  }

  static Optional<Views.PartyStatus> findStatus(DemoParty observer, String party, String state) {
    return observer.client().line().parties().stream()
        .filter(each -> each.party().equals(party) && each.state().name().equals(state))
        .findFirst();
  }

  private void tryWhileSuspended(DemoContext demo) {
    DemoParty north = demo.north();
    wasNorthStillInForce = findStatus(north, DemoNames.NORTH, "IN_FORCE").isPresent();
    replyToNewNotice =
        north
            .client()
            .submit(circularNoticeRequest(DemoNames.TRANSIT_CATEGORY, POSITION_INSIDE_ZONE, 120));
    narrateReply(demo, "North declares a new flight", replyToNewNotice);
    replyToEndingNotice =
        north.client().submit(new NoticeRequest.ChangeState(spareFlight, NoticeStatus.ENDED));
    narrateReply(demo, "North ends a notice", replyToEndingNotice);
    Reply check =
        north.client().submit(MessageRequest.Send.toAll(MessageKind.LINE_CHECK, null, null));
    narrateReply(demo, "North asks for a line check", check);
    String checkId = Optional.ofNullable(check.id()).orElseThrow();
    demo.south().awaitMessage("the line check arrives", checkId, _ -> true);
    demo.south().answer(checkId, AnswerWord.ROGER, "");
  }

  private static void narrateReply(DemoContext demo, String description, Reply reply) {
    String outcome =
        reply.done() ? "accepted." : "refused (" + reply.code() + "): " + reply.sentence();
    demo.narrate(description + ": " + outcome, reply.done() ? Tone.GOOD : Tone.CARE);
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
    return NoticeRequest.Declare.builder(category)
        .label(category + " of today")
        .volumes(List.of(volume))
        .build();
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
    keepOut.checkResult(checks);
    checks.recordCheck(
        Restoration.isInForceOnCondition(demo),
        "both nodes show the line restored on the condition");
  }
}
