package hotline.casebook.cases;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

final class Case02WrongPlace implements Scenario {
  /** The wrong position that is passed by voice, 9 km north of Zurich. */
  private static final String WRONG_POSITION = "47.539 N 8.548 E";

  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "The wrong place",
        """
        Deir ez-Zor, 2016: the position that was passed was 9 km off.
        """,
        List.of("thehill.com, article 307841"),
        """
        North declares a flight over Zurich, but passes by voice a position 9 km to the north.
        South reads that position back.
        """,
        """
        If the declared flight itself is wrong, the read-back agrees with it. Only the distance
        from the named place can then warn a reader.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("North declares a flight within 1 km of Zurich.");
    FlightViews.Notice flight =
        north.declare(north.buildFlightRequest("Zurich", Duration.ofMinutes(30), List.of()));

    run.narrate(
        "North says by voice: %s over Zurich, at %s, FL100 to FL120."
            .formatted(flight.reference(), WRONG_POSITION));
    run.injectFaultBeforeMessageTo(north);
    run.performOfficerTask(
        new OfficerTask(
            "Open that flight, and read back what you heard",
            DutyRoom.ASSUMED_FORM_ENTRY_TIME,
            () -> findReadBack(south).isPresent()),
        () ->
            south.submit(
                MessageRequest.Send.readBack(flight.entity(), WRONG_POSITION, "FL100", "FL120")));
    MessagingViews.Message readBack = findReadBack(south).orElseThrow();
    FlightViews.Place place = Objects.requireNonNull(readBack.place());
    double km = Objects.requireNonNull(place.distanceMm()) / 1e6;
    run.check("South's node puts the position 9 km from Zurich.", Math.abs(km - 9) < 0.1);
    run.check(
        "South's screen says: " + place.text() + ".",
        south.renderPageText("/messages/" + readBack.id()).contains(place.text()));

    run.narrate("North's officer does not look, and answers AFFIRM.");
    north.awaitConfirmed(readBack.id());
    run.check(
        "North's screen says ANOTHER PLACE.",
        north.renderPageText("/messages/" + readBack.id()).contains("ANOTHER PLACE"));
    Reply affirm =
        north.api().submit(new MessageRequest.Answer(readBack.id(), AnswerWord.AFFIRM, null));
    run.check("North's node refuses AFFIRM.", affirm.code().equals(RefusalCodes.READ_BACK_DIFFERS));
    north.submitAndConfirm(
        new MessageRequest.Answer(readBack.id(), AnswerWord.NEGATIVE, "Over Zurich."));
    run.check(
        "South's screen says that the position is not agreed.",
        south.renderPageText("/messages/" + readBack.id()).contains("Not agreed"));
    return "The receiver reads “%s”. AFFIRM is %s."
        .formatted(place.text(), affirm.done() ? "sent" : "refused");
  }

  private static Optional<MessagingViews.Message> findReadBack(DutyRoom room) {
    return room.api().messages().messages(100).stream()
        .filter(each -> each.understood().readBack() != null && each.place() != null)
        .findFirst();
  }
}
