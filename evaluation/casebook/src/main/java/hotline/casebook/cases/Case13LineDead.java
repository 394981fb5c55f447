package hotline.casebook.cases;

import hotline.api.query.OfflineTransferApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.StickOutcome;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.List;

final class Case13LineDead implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "The line is dead",
        """
        Panmunjom: messages were read out by megaphone while the other side filmed.
        """,
        List.of(
            "https://www.newser.com/story/255676/north-korea-changes-its-soundtrack-at-dmz.html"),
        """
        The line is cut. North sends STOP, prints it with the voice script, and writes it to a
        stick. A courier takes a minute. Then the line comes back.
        """,
        """
        Paper, voice and stick are as slow as the person who carries them. A STOP that is over ten
        minutes old is shown, but does not sound.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("The line is cut. North sends STOP.");
    run.cutLine();
    String stopText = "Stop all flights over Zurich.";
    String stop = north.submit(MessageRequest.Send.toAll(MessageKind.STOP, stopText, "en"));
    run.waitUntil(
        "North was told to call", () -> north.renderPageText("/").contains("STOP NOT DELIVERED"));

    run.narrate(
        "North prints the paper form, and exports the STOP to a USB stick. A courier carries"
            + " both.");
    String paper = north.renderPageText("/paper/" + stop);
    run.check(
        "The paper form has the kind, the number and the text of the signed STOP.",
        paper.contains("☒ STOP")
            && paper.contains(stop.substring(0, 8))
            && paper.contains(stopText));
    run.check("The voice script announces a STOP.", paper.contains("Message STOP."));
    byte[] stick = north.api().offlineTransfer().exportTransferFile(1).orElseThrow();
    run.advanceTime(Duration.ofMinutes(1));

    run.narrate("South imports the stick, and by mistake imports it a second time.");
    run.check(
        "Until then South does not have the STOP.", south.api().messages().message(stop).isEmpty());
    run.check(
        "The first import delivers the STOP.",
        importStickAndGetOutcome(south, stick, stop) == StickOutcome.TAKEN);
    run.check(
        "The second import recognises the STOP as a duplicate.",
        importStickAndGetOutcome(south, stick, stop) == StickOutcome.KNOWN);
    MessagingViews.Message carried = south.awaitMessage(stop);
    run.check(
        "The same statement sounds at South, with the same text.",
        carried.alarm() == MessageAlarm.UNACCEPTED && stopText.equals(carried.text()));
    south.acknowledge(stop);

    run.narrate("The line comes back.");
    run.restoreLine();
    run.injectFaultBeforeMessageTo(south);
    north.awaitConfirmed(stop);
    run.waitUntil("North saw the acknowledgement", () -> north.isAcknowledged(stop));
    long entries =
        south.recordEntries().stream().filter(each -> each.kind().equals("STOP")).count();
    run.check("The record has the STOP once.", entries == 1);
    run.check("The STOP does not sound again.", south.api().line().unacceptedAlarms() == 0);
    return "Paper, voice script and stick carry one signed STOP. The record then has %d entry for it."
        .formatted(entries);
  }

  private static StickOutcome importStickAndGetOutcome(DutyRoom room, byte[] stick, String id) {
    return room.api().offlineTransfer().importTransferFile(stick).items().stream()
        .filter(each -> each.id().equals(id))
        .map(OfflineTransferApi.Item::became)
        .findAny()
        .orElse(StickOutcome.REFUSED);
  }
}
