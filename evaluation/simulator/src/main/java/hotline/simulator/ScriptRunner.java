package hotline.simulator;

import hotline.api.Reply;
import hotline.api.request.Request;
import hotline.api.view.PartyState;
import hotline.simulator.check.InvariantChecks;
import hotline.simulator.duty.PlannedFlight;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Performs the steps of a scripted incident, while the simulation runs with all its invariant
 * checks. Random faults can interrupt any step, so a script must not rely on the success of an
 * earlier one.
 */
final class ScriptRunner {
  /**
   * The maximum simulated time to wait for a machine to restart. A restart takes up to 20 s, but
   * can be delayed while the disk is faulty.
   */
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(1);

  private final World world;
  private final InvariantChecks checks;

  ScriptRunner(World world, InvariantChecks checks) {
    this.world = world;
    this.checks = checks;
  }

  void pause(Duration duration) {
    boolean _ = world.runUntil(duration, () -> false, checks::runChecksAfterEvent);
  }

  void pauseSeconds(int seconds) {
    pause(Duration.ofSeconds(seconds));
  }

  /**
   * Submits an officer's request to a node. Returns the id of the resulting statement, or empty if
   * the officer received no id.
   */
  Optional<String> submitRequest(Machine machine, Request request) {
    return runOfficerActionAndGetStatementId(
        machine, () -> checks.dutyRoomCheck().submit(machine, request));
  }

  /** Sets the status of the machine's party for the whole line. */
  void submitStatus(Machine machine, PartyState state) {
    var _ = runOfficerActionAndGetStatementId(machine, () -> checks.submitStatus(machine, state));
  }

  Optional<String> declareFlight(Machine machine, PlannedFlight flight) {
    return runOfficerActionAndGetStatementId(
        machine, () -> checks.dutyRoomCheck().declareFlight(machine, flight));
  }

  /**
   * Runs the simulation until the machine's node is up. Returns false if it is still down after the
   * restart timeout.
   */
  boolean awaitNodeRunning(Machine machine) {
    return world.runUntil(RESTART_TIMEOUT, machine::isUp, checks::runChecksAfterEvent);
  }

  private Optional<String> runOfficerActionAndGetStatementId(
      Machine machine, Supplier<Reply> action) {
    List<Reply> replies = new ArrayList<>();
    if (awaitNodeRunning(machine)) {
      machine.runAndHandleFailures(machine.party() + "'s officer", () -> replies.add(action.get()));
    }
    replies.forEach(reply -> checks.onReplyToOfficer(machine, reply, false));
    return replies.stream().findFirst().map(Reply::id);
  }
}
