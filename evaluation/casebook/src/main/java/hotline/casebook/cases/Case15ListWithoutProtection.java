package hotline.casebook.cases;

import hotline.api.request.MessageRequest;
import hotline.api.request.ThirdPartyRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.casefile.RelayState;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.List;

final class Case15ListWithoutProtection implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.unpreventable(
        "Listed, not protected",
        """
        Humanitarian notification had wrong coordinates, unclear recipients and weak records. Listed
        facilities were reported to have been hit.
        """,
        List.of("law.stanford.edu", "United Nations, S/2020/278"),
        """
        North notifies a relief flight and releases it to two third parties. South can reach only
        one of them.
        """,
        """
        No software can make a force spare a place that it was told about.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate(
        "North declares a relief flight. South may hand it on to the allies and the militia.");
    run.injectFaultBeforeMessageTo(south);
    List<String> recipients = List.of("allies", "militia");
    String flight =
        north.declare(north.buildFlightRequest("Zurich", Duration.ofHours(1), recipients)).entity();

    run.narrate("South reads the position back, and North confirms it.");
    String readBack =
        south.submitAndConfirm(MessageRequest.Send.readBack(flight, "Zurich", "FL100", "FL120"));
    north.submitAndConfirm(new MessageRequest.Answer(readBack, AnswerWord.AFFIRM, null));
    run.check(
        "South's screen says that the position is agreed.",
        south.renderPageText("/notices/" + flight).contains("Agreed"));

    run.narrate("The allies confirm the flight to South. The militia does not answer.");
    south.submitAndConfirm(
        new ThirdPartyRequest.Relay(null, flight, "allies", RelayState.CONFIRMED, "Read back."));
    run.performOfficerTask(
        new OfficerTask(
            "Under “Third parties”, tell North that the militia was not reached",
            DutyRoom.ASSUMED_FORM_ENTRY_TIME,
            () -> describeRelays(south).size() > 1),
        () ->
            south.submitAndConfirm(
                new ThirdPartyRequest.Relay(
                    null, flight, "militia", RelayState.COULD_NOT, "No answer.")));
    run.waitUntil("North had both reports", () -> describeRelays(north).size() > 1);
    List<String> relays = describeRelays(north);
    run.check(
        "North has South's signed report on each recipient.",
        relays.equals(List.of("allies CONFIRMED", "militia COULD_NOT")));
    return "The position is read back. The sender holds %d signed reports: who was told, and who was not."
        .formatted(relays.size());
  }

  private static List<String> describeRelays(DutyRoom room) {
    return room.api().thirdPartiesAndObservers().relays(100).stream()
        .map(each -> each.to() + " " + each.state())
        .sorted()
        .toList();
  }
}
