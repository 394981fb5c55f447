package hotline.demo.chapter;

import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.RoomElements;
import java.util.Optional;

/** The chapter in which South sends a STOP, and North answers it. */
public final class StopChapter implements Chapter {
  private Optional<TimedStop> sentStop = Optional.empty();

  @Override
  public String title() {
    return "STOP: one key press";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.show(
        Caption.of("South's officer sees a danger, and needs North to stop.", "It takes one key.")
            .showing(DemoNames.SOUTH, "/")
            .pointingAt(DemoNames.SOUTH, RoomElements.STOP_BUTTON, "STOP"));
    demo.showPress(demo.south(), RoomElements.STOP_BUTTON, "STOP");
    TimedStop stop = TimedStop.sendAndAwaitAlarm(demo, demo.south(), null);
    sentStop = Optional.of(stop);
    demo.show(
        Caption.of(
                "South's STOP sounds in North's room after %s.".formatted(stop.formatTimeToAlarm()),
                "It sounds until an officer acknowledges it.")
            .showing(DemoNames.SOUTH, "/messages/" + stop.id())
            .pointingAt(DemoNames.NORTH, RoomElements.ALARM_BANNER, "STOP"));
    stop.pressAcknowledge();
    stop.pressWilco();
    stop.awaitAtSender("STOP is confirmed", each -> each.delivery().confirmed() != null);
    stop.printDeliveryTimes();
    String answer =
        String.valueOf(stop.awaitAtSender("the message", any -> true).delivery().answer());
    demo.show(
        Caption.of(
                "South sees that North has answered %s.".formatted(answer),
                "Every stage has its time, so silence never passes for consent.")
            .showing(DemoNames.SOUTH, "/messages/" + stop.id())
            .pointingAt(DemoNames.SOUTH, RoomElements.MESSAGE_PANE, answer));
    stop.pressLift();
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    TimedStop stop = sentStop.orElseThrow();
    checks.recordCheck(
        stop.hasReachedAllStates(),
        "the STOP was sent, delivered, displayed, acknowledged by a person and answered, in that"
            + " order");
    checks.recordCheck(
        stop.isRecordedOnce(), "the STOP appears exactly once in the record of both sides");
  }
}
