package hotline.casebook.cases;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.util.List;

final class Case05Denial implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.unpreventable(
        "Denial",
        """
        Khasham, 2018: one side said that it had no forces there. The force attacked.
        """,
        List.of(
            "https://www.defense.gov/Newsroom/Transcripts/Transcript/Article/1436590/media-availability-with-secretary-mattis/source/GovDelivery/"),
        """
        North asks whether a force is South's. South says no, and later tries to change that
        answer.
        """,
        """
        No software can make an answer true.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("North asks: is the force at Zurich yours?");
    run.injectFaultBeforeMessageTo(south);
    String query =
        north.submit(
            MessageRequest.Send.toAll(MessageKind.QUERY, "Is the force at Zurich yours?", "en"));
    south.answer(query, AnswerWord.NEGATIVE);
    MessagingViews.PartyAnswer denial = north.awaitAnswer(query);

    run.narrate("The force attacks. South tries to change its answer to AFFIRM.");
    Reply changed = south.api().submit(new MessageRequest.Answer(query, AnswerWord.AFFIRM, null));
    run.check(
        "South's node refuses a second answer.",
        changed.code().equals(RefusalCodes.ANSWERED_OTHERWISE));
    Views.Entry answer =
        north.recordEntries().stream()
            .filter(each -> each.kind().equals("ANSWER"))
            .findAny()
            .orElseThrow();
    north.awaitConfirmed(answer.id());
    run.check(
        "North can export a proof of South's signed NEGATIVE.",
        denial.word() == AnswerWord.NEGATIVE
            && answer.party().equals("south")
            && north.api().record().inclusionProof(answer.id()).isPresent());
    return "The signed %s stays in both records; a change is %s."
        .formatted(denial.word(), changed.done() ? "sent" : "refused");
  }
}
