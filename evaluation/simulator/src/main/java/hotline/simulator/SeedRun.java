package hotline.simulator;

import hotline.api.request.RecordRequest;
import hotline.api.view.SequencerState;
import hotline.record.merkle.Merkle;
import hotline.simulator.check.InvariantChecks;
import hotline.simulator.duty.DutyRoomCheck;
import hotline.simulator.greedy.AbuseRun;
import hotline.simulator.world.FaultTally;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Runs the simulation of one seed through its phases: creating the line, injecting faults,
 * recovering from them, and running the final checks.
 */
public final class SeedRun {
  private static final Duration FAULT_PHASE_DURATION_MIN = Duration.ofSeconds(60);
  private static final int FAULT_PHASE_EXTRA_SECONDS_MAX = 180;

  /**
   * The first part of the recovery phase, during which the simulator checks after every event
   * whether all nodes have caught up.
   */
  private static final Duration INITIAL_RECOVERY_PHASE_DURATION = Duration.ofMinutes(1);

  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(15);
  private static final Duration RECOVERY_POLL_INTERVAL = Duration.ofSeconds(1);

  private SeedRun() {}

  /**
   * The result of the simulations that were run with one seed.
   *
   * @param simulatedTime the simulated time that passed
   * @param entryCount the total number of entries in the simulated records
   * @param violations the invariant violations, in order
   * @param traceDigest a digest of the event trace, which is the same whenever the seed is run
   */
  public record Result(
      long seed,
      Duration simulatedTime,
      int entryCount,
      FaultTally tally,
      List<String> violations,
      String traceDigest) {
    /**
     * Returns this result combined with the result of the same seed's {@link AbuseRun}, in which
     * one party abuses the rules.
     */
    Result withAbuseRun(AbuseRun.Result abuseResult) {
      return new Result(
          seed,
          simulatedTime,
          entryCount + abuseResult.statementCount(),
          tally,
          Stream.concat(violations.stream(), abuseResult.violations().stream()).toList(),
          traceDigest);
    }

    /** Returns this result combined with the result of a later simulation with the same seed. */
    Result plus(Result laterResult) {
      FaultTally combinedTally = new FaultTally();
      combinedTally.add(tally);
      combinedTally.add(laterResult.tally);
      return new Result(
          seed,
          simulatedTime.plus(laterResult.simulatedTime),
          entryCount + laterResult.entryCount,
          combinedTally,
          Stream.concat(violations.stream(), laterResult.violations.stream()).toList(),
          Merkle.plain((traceDigest + laterResult.traceDigest).getBytes(StandardCharsets.US_ASCII))
              .hex());
    }
  }

  /**
   * Runs a random simulation with the given seed. The seed also determines for how long faults are
   * injected.
   */
  public static Result run(long seedNumber) {
    int extraSeconds =
        new Seed(seedNumber).stream("storm").nextIntBelow(FAULT_PHASE_EXTRA_SECONDS_MAX);
    return run(seedNumber, FAULT_PHASE_DURATION_MIN.plusSeconds(extraSeconds));
  }

  /**
   * Runs a random simulation with the given seed, and injects faults for the given simulated time.
   */
  static Result run(long seedNumber, Duration faultPhaseDuration) {
    Seed seed = new Seed(seedNumber);
    World world = new World(seed, 2 + seed.stream("world").nextIntBelow(3));
    return run(
        seedNumber,
        world,
        (lineSetup, checks) -> {
          Actors actors = Actors.random(world, lineSetup, checks);
          actors.startAllActors();
          boolean _ = world.runUntil(faultPhaseDuration, () -> false, checks::runChecksAfterEvent);
          actors.stopAllActorsAndRepair();
        });
  }

  /**
   * Creates a line in the simulated {@code world}, runs the fault phase, waits for the line to
   * recover, runs the final checks and closes the simulation.
   *
   * @param seedNumber the seed that reproduces the run
   */
  static Result run(
      long seedNumber, World world, BiConsumer<LineSetup, InvariantChecks> faultPhase) {
    return run(seedNumber, world, (lineSetup, _) -> lineSetup.createLine(), faultPhase);
  }

  /** Runs a simulation through all its phases, using the given action to create the line. */
  static Result run(
      long seedNumber,
      World world,
      BiConsumer<LineSetup, InvariantChecks> createLine,
      BiConsumer<LineSetup, InvariantChecks> faultPhase) {
    try (world) {
      LineSetup lineSetup = new LineSetup(world);
      InvariantChecks checks = new InvariantChecks(world, lineSetup);
      try {
        createLine.accept(lineSetup, checks);
        checks.dutyRoomCheck().scheduleNextTick();
        faultPhase.accept(lineSetup, checks);
        awaitRecoveryAndCheck(world, checks);
      } catch (LineSetup.SetupFailedException e) {
        world.reportViolation(String.valueOf(e.getMessage()));
      }
      return new Result(
          seedNumber,
          Duration.ofNanos(world.eventQueue().nowNs()),
          checks.recordSize(),
          world.faultTally(),
          world.violations(),
          world.eventQueue().traceDigestHex());
    }
  }

  private static void awaitRecoveryAndCheck(World world, InvariantChecks checks) {
    long deadlineNs = world.eventQueue().nowNs() + RECOVERY_TIMEOUT.toNanos();
    boolean settled =
        world.runUntil(
            INITIAL_RECOVERY_PHASE_DURATION,
            () -> !checks.isHostDishonest() && restartSequencerAndCheckSettled(world, checks),
            checks::runChecksAfterEvent);
    // From here on, poll once per simulated second. Querying every node after every event would
    // take minutes of real time.
    while (!settled
        && !checks.isHostDishonest()
        && world.violations().isEmpty()
        && world.eventQueue().nowNs() < deadlineNs) {
      boolean _ = world.runUntil(RECOVERY_POLL_INTERVAL, () -> false, checks::runChecksAfterEvent);
      settled = restartSequencerAndCheckSettled(world, checks);
    }
    if (!settled && !checks.isHostDishonest() && world.violations().isEmpty()) {
      world.reportViolation(
          "the line does not settle after recovery: " + checks.describeNodeStates());
    }
    if (world.violations().isEmpty()) {
      checks.runFinalChecks();
      boolean _ = world.runUntil(DutyRoomCheck.TODO_LIST_SETTLING_TIME, () -> false, _ -> {});
    }
  }

  /**
   * Restarts the host's sequencer if it has stopped. Returns whether the line has settled, which
   * means that all nodes have the same record and empty outboxes.
   */
  private static boolean restartSequencerAndCheckSettled(World world, InvariantChecks checks) {
    Machine host = world.machine(world.hostParty());
    if (host.isUp() && host.api().line().record().sequencer() == SequencerState.STOPPED) {
      var _ = host.api().submit(new RecordRequest.Sequencer(true));
    }
    return checks.isLineSettled();
  }
}
