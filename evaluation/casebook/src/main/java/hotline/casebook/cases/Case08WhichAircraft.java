package hotline.casebook.cases;

import hotline.airspace.Position;
import hotline.api.request.AlertRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.traffic.TrafficViews;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import hotline.casebook.play.SimulatedAircraft;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

final class Case08WhichAircraft implements Scenario {
  /**
   * Matches an aircraft's description: bearing and distance from Zurich, flight level and track.
   */
  private static final Pattern AIRCRAFT_DESCRIPTION_PATTERN =
      Pattern.compile("(\\d+)° ([\\d.]+) NM from Zurich, FL(\\d+), track (\\d+)");

  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "Which aircraft?",
        """
        Iran Air 655: the challenges did not say which aircraft was meant. Seven went on a
        frequency that it could not receive.
        """,
        List.of("en.wikisource.org, IR655, pp. 113–114, 149", "upi.com, 1988-12-08"),
        """
        An airliner closes on a patrol aircraft. Three others resemble the airliner: one in level
        and track, one in place and track, one in place and nearly in level. North warns South.
        """,
        """
        An officer still has to find the aircraft and reach its crew. The description ages by
        several miles a minute.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("North's radar shows five aircraft. Two of them are on opposite tracks at FL120.");
    SimulatedAircraft airliner =
        new SimulatedAircraft("4b0001", SimulatedAircraft.positionFromZurich(20, 0), 120, 180, 300);
    SimulatedAircraft patrol =
        new SimulatedAircraft("4b0002", SimulatedAircraft.positionFromZurich(2, 0), 120, 360, 300);
    SimulatedAircraft otherPlace =
        new SimulatedAircraft(
            "4b0003", SimulatedAircraft.positionFromZurich(22, 25), 120, 180, 300);
    SimulatedAircraft otherLevel =
        new SimulatedAircraft("4b0004", airliner.position(), 140, 180, 300);
    SimulatedAircraft otherTrack =
        new SimulatedAircraft("4b0005", airliner.position(), 110, 270, 300);
    TrafficViews.Alert alert =
        north.radar().reportUntilAlert(airliner, patrol, otherPlace, otherLevel, otherTrack);

    run.narrate("North's officer presses “Warn South”.");
    run.injectFaultBeforeMessageTo(south);
    List<SimulatedAircraft> allAircraft = north.radar().currentAircraft();
    String warning =
        north.submit(
            new AlertRequest.Warn(alert.number(), DutyRoom.DUTY_POST, DutyRoom.OFFICER_NAME));
    String text = Objects.requireNonNull(south.awaitMessage(warning).text());
    List<String> matchingAddresses =
        AIRCRAFT_DESCRIPTION_PATTERN
            .matcher(text)
            .results()
            .flatMap(description ->
                allAircraft.stream().filter(aircraft -> matchesDescription(aircraft, description)))
            .map(SimulatedAircraft::address)
            .sorted()
            .toList();
    run.check(
        "The text that South receives matches the airliner and the patrol, and no other aircraft.",
        matchingAddresses.equals(List.of(airliner.address(), patrol.address())));
    run.check("The warning names the agreed frequency.", text.contains("121.5"));
    south.answer(warning, AnswerWord.WILCO);
    return "Place, level and track in the warning fit %d of %d aircraft: the pair in danger."
        .formatted(matchingAddresses.size(), allAircraft.size());
  }

  @Override
  public boolean hasTraffic() {
    return true;
  }

  /**
   * Returns whether a crew could take a description to mean its aircraft: within 3 NM, 1,000 ft and
   * 20 degrees.
   */
  private static boolean matchesDescription(SimulatedAircraft aircraft, MatchResult description) {
    Position place =
        SimulatedAircraft.positionFromZurich(
            Double.parseDouble(description.group(2)), Integer.parseInt(description.group(1)));
    int turn = Math.floorMod(aircraft.trackDegrees() - Integer.parseInt(description.group(4)), 360);
    return aircraft.distanceNmFrom(place) <= 3
        && Math.abs(aircraft.flightLevel() - Integer.parseInt(description.group(3))) <= 10
        && Math.min(turn, 360 - turn) <= 20;
  }
}
