package hotline.casebook.cases;

import hotline.api.request.MessageRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

final class Case03TooLate implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "Too late",
        """
        Il-20, 2018: one side says it had under a minute of notice, the other says much longer. A
        third party fired.
        """,
        List.of(
            "https://wtop.com/middle-east/2018/09/israel-russia-to-review-syria-hotline-after-plane-downed/"),
        """
        North declares a flight 50 s before it starts, and warns South. Afterwards each side reads
        the lead time from its own copy of the record.
        """,
        """
        Late notice is proved, not prevented. A wrong clock shifts its side's figure; the nodes
        only warn of it. The third party that fired is not on the line.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    // The record rounds the start of a flight down to a whole minute.
    run.waitUntil(
        "50 s were left of a minute", () -> north.currentTime().getEpochSecond() % 60 == 10);
    run.narrate("North declares a flight that starts in 50 s, and sends a WARNING of it.");
    FlightViews.Notice flight =
        north.declare(north.buildFlightRequest("Zurich", Duration.ofSeconds(50), List.of()));
    Duration sending = run.elapsedTime();
    run.injectFaultBeforeMessageTo(south);
    String warning =
        north.submit(
            new MessageRequest.Send(
                MessageKind.WARNING,
                List.of(),
                "Keep clear.",
                "en",
                null,
                null,
                null,
                List.of(flight.entity()),
                null));
    south.acknowledge(warning);
    Duration toAccept = run.elapsedSince(sending);

    run.narrate("Afterwards the two sides disagree on the lead time. Each reads its own record.");
    run.waitUntil(
        "the acknowledgement was recorded",
        () -> findEntry(north, "south", "ACCEPTED").isPresent());
    Views.Entry sent = north.awaitConfirmed(warning);
    Views.Entry accepted =
        north.awaitConfirmed(findEntry(north, "south", "ACCEPTED").orElseThrow().id());
    run.check(
        "Both copies hold North's signed WARNING and South's signed acknowledgement, with equal"
            + " times.",
        south.recordEntries().containsAll(List.of(sent, accepted)));
    Duration byClocks = Duration.between(sent.signed(), accepted.signed());
    run.check(
        "The time between the two signatures is accurate to 5 s, or both screens warn of a wrong"
            + " clock.",
        byClocks.minus(toAccept).abs().toSeconds() < 5
            || run.rooms().stream()
                .allMatch(room -> room.renderPageText("/todo").contains("The clock of")));
    for (DutyRoom room : run.rooms()) {
      run.check(
          room.name() + "'s screen marks the flight as declared late.",
          room.renderPageText("/notices/" + flight.entity()).contains("declared late"));
      run.check(
          room.name() + " can export a proof of each signature.",
          room.api().record().inclusionProof(sent.id()).isPresent()
              && room.api().record().inclusionProof(accepted.id()).isPresent());
    }
    return "Both records prove the lead time: %s by the sender's signature, %s by the receiver's."
        .formatted(
            ScenarioRun.formatSeconds(Duration.between(sent.signed(), flight.start())),
            ScenarioRun.formatSeconds(Duration.between(accepted.signed(), flight.start())));
  }

  private static Optional<Views.Entry> findEntry(DutyRoom room, String party, String kind) {
    return room.recordEntries().stream()
        .filter(each -> each.party().equals(party) && each.kind().equals(kind))
        .findFirst();
  }
}
