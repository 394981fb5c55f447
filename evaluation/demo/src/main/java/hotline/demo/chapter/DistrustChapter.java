package hotline.demo.chapter;

import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.RoomElements;
import java.util.Optional;

/**
 * The chapter in which South suspends the line, and North's STOP still reaches South. The line is
 * left suspended, and {@link Housekeeping#reopenLine} opens it before the next part.
 */
public final class DistrustChapter implements Chapter {
  private boolean wasFlightRefused;
  private boolean wasSuspendedThroughout;
  private Optional<TimedStop> sentStop = Optional.empty();

  @Override
  public String title() {
    return "Distrust: South suspends the line, and a STOP still arrives";
  }

  @Override
  public void perform(DemoContext demo) {
    SuspensionChapter.showSuspension(demo, () -> {}, () -> tryNewFlight(demo));
    demo.showBriefly(
        Caption.of("But North sees a danger, and needs South to stop.", "")
            .pressing(DemoNames.NORTH, RoomElements.STOP_BUTTON, "STOP"));
    TimedStop stop = TimedStop.sendAndAwaitAlarm(demo, demo.north(), null);
    sentStop = Optional.of(stop);
    demo.show(
        Caption.of(
                "The STOP still sounds in South's room, after %s."
                    .formatted(stop.formatTimeToAlarm()),
                "A suspension never blocks urgent messages.")
            .showing(DemoNames.NORTH, "/messages/" + stop.id())
            .pointingAt(DemoNames.SOUTH, RoomElements.ALARM_BANNER, "STOP"));
    stop.pressAcknowledge();
    stop.pressWilco();
    wasSuspendedThroughout =
        demo.parties().stream()
            .allMatch(side ->
                SuspensionChapter.findStatus(side, DemoNames.SOUTH, "SUSPENDED").isPresent());
    demo.show(
        Caption.of("North sees South's answer, WILCO.", "Afterwards, South opens the line again.")
            .pointingAt(DemoNames.NORTH, RoomElements.MESSAGE_PANE, "WILCO"));
    stop.lift();
  }

  private void tryNewFlight(DemoContext demo) {
    var flight =
        SuspensionChapter.circularNoticeRequest(
            DemoNames.TRANSIT_CATEGORY, SuspensionChapter.POSITION_INSIDE_ZONE, DemoDay.END_MIN);
    wasFlightRefused = demo.north().client().submit(flight).code().equals("suspended");
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    TimedStop stop = sentStop.orElseThrow();
    checks.recordCheck(wasFlightRefused, "the suspension kept a new flight out of the record");
    checks.recordCheck(
        wasSuspendedThroughout && stop.hasReachedAllStates() && stop.isRecordedOnce(),
        "a STOP was delivered, answered and recorded, although its recipient had suspended the line");
  }
}
