package hotline.casebook.cases;

import hotline.api.access.Rights;
import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.request.CaseRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.util.List;

final class Case14WrongLevel implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "The wrong level",
        """
        A 48-hour ultimatum came at night over the air-safety line. A junior interpreter had to
        take it.
        """,
        List.of("https://riskreduction.stanleycenter.org/hamilton-syria-deconfliction/"),
        """
        North sends an ultimatum as a text. South's interpreter may not answer it. The duty
        officer hands it to the working group.
        """,
        """
        The line does not read the words. A sender can still put an ultimatum into a WARNING,
        which sounds.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("North sends an ultimatum over the line.");
    run.injectFaultBeforeMessageTo(south);
    String ultimatum =
        north.submitAndConfirm(
            MessageRequest.Send.toAll(MessageKind.TEXT, "Withdraw within 48 hours.", "en"));
    int alarms = south.api().line().unacceptedAlarms();
    run.check("The text sounds no alarm.", alarms == 0);
    run.check(
        "An officer may answer for South; an interpreter may not.",
        mayAnswer(south, Role.OFFICER, ultimatum)
            && !mayAnswer(south, Role.INTERPRETER, ultimatum));

    run.performOfficerTask(
        new OfficerTask(
            "Open the text, and hand it to the working group",
            DutyRoom.ASSUMED_FORM_ENTRY_TIME,
            () -> !south.api().workingGroup().handedOff().isEmpty()),
        () ->
            south.submitAndConfirm(
                new CaseRequest.HandOff(ultimatum, null, "No matter of air safety.")));
    run.waitUntil(
        "North saw the hand-off", () -> !north.api().workingGroup().handedOff().isEmpty());
    run.check(
        "North sees that the text is with the working group, and has no answer.",
        north.api().workingGroup().handedOff().getFirst().message().equals(ultimatum)
            && north.awaitMessage(ultimatum).answers().isEmpty());
    return "%d alarms. An interpreter cannot answer; both sides see the text go to the working group."
        .formatted(alarms);
  }

  private static boolean mayAnswer(DutyRoom room, Role role, String message) {
    Rights.AttemptedAction answer =
        new Rights.AttemptedAction(List.of("messages", message, "answer"), _ -> "");
    return Rights.findDenial(Visitor.of(role.displayName(), role, false), answer, room.api())
        .isEmpty();
  }
}
