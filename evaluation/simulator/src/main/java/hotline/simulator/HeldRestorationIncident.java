package hotline.simulator;

import hotline.api.view.PartyState;
import hotline.simulator.check.InvariantChecks;
import hotline.simulator.hostile.WithholdingHost;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Simulates a host that holds back South's "Line open" while South restarts and suspends the line,
 * and then records it. In half of the runs South also loses its outbox, so that the suspension
 * overtakes the held statement.
 */
final class HeldRestorationIncident {
  private HeldRestorationIncident() {}

  static void run(World world, InvariantChecks checks, WithholdingHost host) {
    ScriptRunner script = new ScriptRunner(world, checks);
    Machine south = world.machine("south");
    script.submitStatus(south, PartyState.IN_FORCE);
    script.pauseSeconds(2);
    host.holdNextStatusOf(south.party());
    script.submitStatus(south, PartyState.IN_FORCE);
    script.pauseSeconds(2);
    if (world.seed().stream("lost outbox").nextIntBelow(2) == 0) {
      deleteOutbox(south);
    }
    south.cutPower();
    south.disk().recoverFromPowerCut();
    Optional<String> refusal = south.boot();
    if (!south.isUp()) {
      world.reportViolation("south does not start: " + refusal.orElse("it has no power"));
    }
    script.pauseSeconds(1);
    script.submitStatus(south, PartyState.SUSPENDED);
    for (int second = 0; second < 40; second++) {
      script.pauseSeconds(1);
      checks.checkSuspensionsAreShown();
    }
  }

  private static void deleteOutbox(Machine machine) {
    try {
      Files.delete(machine.dataFolder().resolve("outbox"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    machine.disk().syncAll();
  }
}
