package hotline.casebook.cases;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.util.ArrayList;
import java.util.List;

final class Case07NotHeard implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.unpreventable(
        "Not heard",
        """
        Su-24, 2015: one side reports ten warnings in five minutes. The recipients deny hearing
        any.
        """,
        List.of("http://in.reuters.com/article/mideast-crisis-syria-un-idINL1N13J1FZ20151124"),
        """
        North sends ten warnings to South's duty room. South's officer accepts each one.
        """,
        """
        No software in a duty room can show that a pilot heard the radio.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    List<String> warnings = new ArrayList<>();
    for (int count = 1; count <= 10; count++) {
      run.narrate("North sends warning " + count + " of 10.");
      if (count == 1) {
        run.injectFaultBeforeMessageTo(south);
      }
      String warning =
          north.submit(MessageRequest.Send.toAll(MessageKind.WARNING, "Turn away.", "en"));
      warnings.add(warning);
      south.acknowledge(warning);
    }

    run.narrate("Afterwards South denies that it heard a warning. North reads the record.");
    run.waitUntil(
        "the record had every acknowledgement",
        () -> countConfirmedAcknowledgements(north) >= warnings.size());
    long acceptedCount = warnings.stream().filter(north::isAcknowledged).count();
    run.check(
        "North sees each warning as acknowledged by a person.", acceptedCount == warnings.size());
    run.waitUntil(
        "South's copy had every acknowledgement",
        () -> countConfirmedAcknowledgements(south) >= warnings.size());
    run.check(
        "South's own copy holds one signed acknowledgement for each warning.",
        countConfirmedAcknowledgements(south) == acceptedCount);
    return "%d of %d warnings have the receiver's signed acknowledgement, in both records."
        .formatted(acceptedCount, warnings.size());
  }

  private static long countConfirmedAcknowledgements(DutyRoom room) {
    return room.recordEntries().stream()
        .filter(each -> each.party().equals("south") && each.kind().equals("ACCEPTED"))
        .filter(Views.Entry::confirmed)
        .count();
  }
}
