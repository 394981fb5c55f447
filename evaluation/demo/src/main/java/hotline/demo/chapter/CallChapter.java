package hotline.demo.chapter;

import hotline.api.Reply;
import hotline.api.request.CallRequest;
import hotline.api.view.CallViews;
import hotline.api.view.CallViews.CallState;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;

/**
 * The chapter in which North calls South. Nobody joins the call with a microphone, because the
 * browser would have to ask the visitor's permission.
 */
public final class CallChapter implements Chapter {
  private String callId = "";

  @Override
  public String title() {
    return "A call: the duty officers talk, and both sides record it";
  }

  @Override
  public void perform(DemoContext demo) {
    DemoParty north = demo.north();
    DemoParty south = demo.south();
    demo.show(
        Caption.of("North's officer wants to call South.", "It takes one key, F7.")
            .showing(DemoNames.NORTH, "/")
            .showing(DemoNames.SOUTH, "/")
            .pointingAt(DemoNames.NORTH, RoomElements.CALL_BUTTON, "F7"));
    demo.showPress(north, RoomElements.CALL_BUTTON, "F7");
    ring(demo);
    demo.showPassing(
        Caption.of(
                "The call from North rings at every post of South.",
                "It needs no telephone, and works while the line is suspended.")
            .pointingAt(DemoNames.SOUTH, RoomElements.CALL_CARD, "call from North"),
        () -> callAt(south).state() == CallState.RINGING);
    if (!isAnswered(south) && callAt(south).state() != CallState.RINGING) {
      ring(demo); // The visitor has declined the call, or paused until it stopped ringing.
    }
    demo.showPress(south, RoomElements.CARD_BUTTON, "Answer");
    south.submitUnlessDone(
        "answer the call",
        new CallRequest.AnswerCall(callId, DemoNames.DUTY_POST, south.officerName()),
        () -> isAnswered(south));
    north.await("North's call is answered", () -> isAnswered(north));
    demo.narrate("South's officer answers.", Tone.GOOD);
    demo.show(
        Caption.of(
                "South's officer answers. Both parties record this call.",
                "Each node signs what its side says.")
            .pointingAt(DemoNames.NORTH, RoomElements.CALL_CARD, "both parties record this call"));
    // No browser has joined this call, so the card has no button to hang up with.
    north.submitUnlessDone("hang up", new CallRequest.HangUp(callId), () -> hasEnded(north));
    for (DemoParty side : demo.parties()) {
      side.await(side.displayName() + ": the call has ended", () -> hasEnded(side));
    }
    demo.narrate("North's officer hangs up.");
  }

  private void ring(DemoContext demo) {
    DemoParty north = demo.north();
    for (CallViews.VoiceCall open : north.client().calls().currentCalls()) {
      // This ends a call of the visitor's. It is refused if the call has already ended.
      Reply _ = north.client().submit(new CallRequest.HangUp(open.id()));
    }
    callId =
        north.submitAndGetId(
            "call South",
            new CallRequest.RingParty(DemoNames.SOUTH, DemoNames.DUTY_POST, north.officerName()));
    demo.south().await("the call rings at South", () -> demo.south().client().calls().call(callId));
    demo.narrate("North's officer calls South.");
  }

  private CallViews.VoiceCall callAt(DemoParty side) {
    return side.client().calls().call(callId).orElseThrow();
  }

  private boolean isAnswered(DemoParty side) {
    return callAt(side).answered() != null;
  }

  private boolean hasEnded(DemoParty side) {
    return callAt(side).state() == CallState.ENDED;
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        demo.parties().stream()
            .map(this::callAt)
            .allMatch(call ->
                call.from().equals(DemoNames.NORTH)
                    && String.valueOf(call.answeredBy()).contains(demo.south().officerName())),
        "both nodes show North's call, and which of South's officers answered it");
  }
}
