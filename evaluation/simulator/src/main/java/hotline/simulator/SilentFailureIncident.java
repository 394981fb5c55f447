package hotline.simulator;

import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.simulator.duty.PlannedFlight;
import hotline.simulator.world.Fault;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.SimReceiver;
import hotline.simulator.world.World;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Simulates failures that officers could easily miss, on a line of three parties. A party joins
 * while a STOP is in effect, a flight deviates from its plan, a traffic feed falls silent, the host
 * stops recording, and a link fails in one direction.
 */
final class SilentFailureIncident {
  private final World world;
  private final ScriptRunner script;
  private final Machine north;
  private final Machine south;
  private final Machine east;

  SilentFailureIncident(World world, ScriptRunner script) {
    this.world = world;
    this.script = script;
    north = world.machine("north");
    south = world.machine("south");
    east = world.machine("east");
  }

  /**
   * Creates the line without East, and then admits East while a STOP addressed to all parties is in
   * effect.
   */
  void createLineAndAdmitEast(LineSetup lineSetup) {
    var _ = south.installReceiver();
    lineSetup.createLineWithout(east.party());
    Optional<String> stop =
        script.submitRequest(north, MessageRequest.Send.toAll(MessageKind.STOP, null, null));
    script.pauseSeconds(1);
    var _ =
        script.submitRequest(
            south, new MessageRequest.Answer(stop.orElse(""), AnswerWord.WILCO, null));
    script.pauseSeconds(1);
    lineSetup.admitParty(east.party());
    world.faultTally().recordFault(Fault.PARTY_JOINS);
  }

  void run(Officers officers) {
    SimReceiver adsbReceiver = south.receiver().orElseThrow();
    script.pauseSeconds(6);
    adsbReceiver.setSilent(true);
    simulateFlightDeviation();
    officers.setRestartsSequencer(false);
    stallHost();
    officers.setRestartsSequencer(true);
    adsbReceiver.setSilent(false);
    var _ = script.declareFlight(south, plannedFlight(south, "LATER", 4_500));
    world.network().cutLink(north.party(), east.party());
    world.faultTally().recordFault(Fault.ONE_WAY_LINK);
    script.pauseSeconds(25);
  }

  private void simulateFlightDeviation() {
    var _ = script.declareFlight(north, plannedFlight(north, "NEAR", 4_605));
    script.pauseSeconds(3);
    var _ = script.declareFlight(south, plannedFlight(south, "STRAY", 4_600));
    script.pauseSeconds(3);
    changeDeviatingFlightState(NoticeStatus.ACTIVATED);
    script.pauseSeconds(2);
    changeDeviatingFlightState(NoticeStatus.NONCONFORMING);
    script.pauseSeconds(16);
    changeDeviatingFlightState(NoticeStatus.CONTINGENT);
    script.pauseSeconds(2);
  }

  private void changeDeviatingFlightState(NoticeStatus state) {
    if (script.awaitNodeRunning(south)) {
      south.api().notices().notices(false).stream()
          .filter(each -> "STRAY".equals(each.label()))
          .map(FlightViews.Notice::entity)
          .findAny()
          .flatMap(
              entity -> script.submitRequest(south, new NoticeRequest.ChangeState(entity, state)))
          .filter(_ -> state != NoticeStatus.ACTIVATED)
          .ifPresent(_ -> world.faultTally().recordFault(Fault.OFF_PLAN));
    }
  }

  /**
   * Stops the host's sequencer for more than a minute, so that South's node gives up on a flight
   * that is waiting to be recorded and withdraws it.
   */
  private void stallHost() {
    var _ = script.submitRequest(north, new RecordRequest.Sequencer(false));
    world.faultTally().recordFault(Fault.HOST_STALLS);
    var _ = script.declareFlight(south, plannedFlight(south, "LOST", 4_550));
    var _ =
        script.submitRequest(south, MessageRequest.Send.toAll(MessageKind.QUERY, "stalled?", "en"));
    var _ =
        script.submitRequest(
            east, new StatusRequest.State(PartyState.SUSPENDED, null, null, "stalled"));
    script
        .submitRequest(
            south,
            new MessageRequest.Stop(List.of("nroth"), null, null, null, null, null, null, null)
                .toSendRequest())
        .ifPresent(_ -> world.faultTally().recordFault(Fault.MISADDRESSED));
    script.pauseSeconds(64);
    var _ = script.submitRequest(north, new RecordRequest.Sequencer(true));
    script.pauseSeconds(6);
  }

  private static PlannedFlight plannedFlight(
      Machine machine, String label, long latitudeCentidegrees) {
    Instant now = machine.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    return new PlannedFlight(label, latitudeCentidegrees, 650, 31_000, now.plusSeconds(60));
  }
}
