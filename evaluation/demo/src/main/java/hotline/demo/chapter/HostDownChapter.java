package hotline.demo.chapter;

import hotline.api.request.RecordRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.SequencerState;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.RoomElements;
import java.util.Locale;
import java.util.Optional;

/** The chapter in which South sends a STOP while the host's sequencer is stopped. */
public final class HostDownChapter implements Chapter {
  private Optional<TimedStop> sentStop = Optional.empty();
  private boolean sequencerWasStopped;
  private boolean answeredBeforeRecorded;

  @Override
  public String title() {
    return "STOP without the record";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.north().submitOrFail("stop its sequencer", new RecordRequest.Sequencer(false));
    sequencerWasStopped =
        demo.north().client().line().record().sequencer() == SequencerState.STOPPED;
    demo.narrate(
        "North's sequencer is stopped, so nothing can be recorded. Its node is still running.");
    TimedStop stop = TimedStop.sendAndAwaitAlarm(demo, demo.south(), "Traffic ahead of you.");
    sentStop = Optional.of(stop);
    demo.show(
        Caption.of(
                "The shared record is switched off. South's next STOP still sounds, after %s."
                    .formatted(stop.formatTimeToAlarm()),
                "Urgent messages travel directly from node to node. This one enters the record as"
                    + " soon as the record is back.")
            .showing(DemoNames.NORTH, "/record")
            .showing(DemoNames.SOUTH, "/messages/" + stop.id())
            .pointingAt(DemoNames.NORTH, RoomElements.ALARM_BANNER, "STOP"));
    stop.acknowledgeAndAnswer("ROGER", "Heard.");
    MessagingViews.Message beforeRecording = stop.awaitAtSender("the message", any -> true);
    answeredBeforeRecorded = beforeRecording.delivery().recorded() == null;
    demo.narrate(
        "The STOP arrived by the "
            + beforeRecording.way().name().toLowerCase(Locale.ROOT)
            + " route, from node to node. It is not in the record yet.");
    demo.north().submitOrFail("start its sequencer", new RecordRequest.Sequencer(true));
    stop.awaitAtSender("the STOP is confirmed", each -> each.delivery().confirmed() != null);
    demo.narrate("The sequencer is running again, and the STOP is in the record.");
    stop.printDeliveryTimes();
    stop.lift();
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    TimedStop stop = sentStop.orElseThrow();
    checks.recordCheck(
        sequencerWasStopped && answeredBeforeRecorded && stop.hasReachedAllStates(),
        "a STOP was answered while the sequencer was stopped, before it was recorded");
    checks.recordCheck(
        stop.isRecordedOnce(), "that STOP appears exactly once in the record of both sides");
  }
}
