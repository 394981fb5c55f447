package hotline.simulator;

import hotline.line.base.RulesVersion;
import hotline.simulator.check.InvariantChecks;
import hotline.simulator.hostile.DishonestParty;
import hotline.simulator.hostile.HostLieKind;
import hotline.simulator.hostile.WithholdingHost;
import hotline.simulator.world.Fault;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A short simulation that runs until a given set of faults has occurred. The scenarios together
 * contain every {@link Fault}, and any {@value #SEEDS_TO_COVER_ALL_SCENARIOS} consecutive seeds run
 * all scenarios. A test run therefore exercises every kind of fault, whatever its first seed and
 * the speed of the machine.
 *
 * <p>A scenario depends only on its seed, and is subject to the same invariant checks as a fully
 * random simulation.
 */
enum FaultScenario {
  MACHINE_FAULTS,
  LYING_PARTY,
  KEY_CHANGES,
  FALSE_OUTCOMES,
  FALSE_HISTORIES,
  FALSE_ENTRIES,
  FLOODS,
  SILENT_DANGERS,
  HELD_STATEMENTS;

  /** The number of consecutive seeds that are needed to run every fault scenario once. */
  static final int SEEDS_TO_COVER_ALL_SCENARIOS = 2;

  /**
   * The simulated time after which a simulation stops waiting for a required fault that has not
   * occurred.
   */
  private static final Duration FAULT_PHASE_DURATION_MAX = Duration.ofMinutes(2);

  /**
   * The simulated time for which a scenario keeps running after its last required fault, so that
   * the fault can take effect.
   */
  private static final Duration AFTERMATH_DURATION = Duration.ofSeconds(5);

  /**
   * The maximum number of simulations that a scenario runs. A required fault that occurs in none of
   * them is reported as missing.
   */
  private static final int SIMULATION_ATTEMPTS_MAX = 20;

  /**
   * Returns the fault scenarios that are run with the given seed. Odd and even seeds each run half
   * of them.
   */
  static List<FaultScenario> forSeed(long seed) {
    return Math.floorMod(seed, SEEDS_TO_COVER_ALL_SCENARIOS) == 0
        ? List.of(MACHINE_FAULTS, KEY_CHANGES, FALSE_HISTORIES, FLOODS, HELD_STATEMENTS)
        : List.of(LYING_PARTY, FALSE_OUTCOMES, FALSE_ENTRIES, SILENT_DANGERS);
  }

  /** Returns the kinds of fault that must occur before this scenario ends. */
  Set<Fault> requiredFaults() {
    return switch (this) {
      case MACHINE_FAULTS -> EnumSet.range(Fault.CALL_LOST, Fault.DISK_SLOW);
      case LYING_PARTY ->
          EnumSet.of(
              Fault.FORGED_STATEMENT,
              Fault.REPLAYED,
              Fault.REPEATED,
              Fault.DOUBLE_USED,
              Fault.FALSE_OPENING,
              Fault.FALSE_ANSWER,
              Fault.NO_COSIGNATURE,
              Fault.SILENCE,
              Fault.DELAY,
              Fault.GARBAGE);
      case KEY_CHANGES -> EnumSet.range(Fault.KEY_CHANGED, Fault.OFFICER_KEY_ENDED);
      case FALSE_OUTCOMES -> EnumSet.of(Fault.WRONG_OUTCOME);
      case FALSE_HISTORIES -> EnumSet.of(Fault.TWO_HISTORIES, Fault.REWRITTEN_HISTORY);
      case FALSE_ENTRIES -> EnumSet.of(Fault.BROKEN_PROMISE, Fault.INVALID_ENTRY);
      case HELD_STATEMENTS -> EnumSet.range(Fault.FALSE_REFUSAL, Fault.OMITTED_VOLUME);
      case FLOODS -> EnumSet.range(Fault.STOP_FLOOD, Fault.LIFTING_OVERTAKES);
      case SILENT_DANGERS -> EnumSet.range(Fault.PARTY_JOINS, Fault.ONE_WAY_LINK);
    };
  }

  /**
   * Runs the scenario until all its required faults have occurred. If one does not occur, for
   * example because a follower has stopped after detecting an earlier lie, a new simulation is
   * started for the faults that are still missing.
   */
  SeedRun.Result run(long seed) {
    Seed.RandomStream worldSeeds = new Seed(seed).stream("scenario " + name());
    SeedRun.Result result = runOneSimulation(seed, worldSeeds, requiredFaults());
    for (int count = 1; count < SIMULATION_ATTEMPTS_MAX && result.violations().isEmpty(); count++) {
      Set<Fault> missing = EnumSet.copyOf(requiredFaults());
      missing.removeIf(result.tally()::hasOccurred);
      if (missing.isEmpty()) {
        break;
      }
      result = result.plus(runOneSimulation(seed, worldSeeds, missing));
    }
    return result;
  }

  private SeedRun.Result runOneSimulation(
      long seed, Seed.RandomStream worldSeeds, Set<Fault> awaitedFaults) {
    World world =
        new World(
            new Seed(worldSeeds.nextLong()),
            this == SILENT_DANGERS || this == HELD_STATEMENTS ? 3 : 2);
    return SeedRun.run(
        seed,
        world,
        (lineSetup, checks) -> {
          if (this == SILENT_DANGERS) {
            new SilentFailureIncident(world, new ScriptRunner(world, checks))
                .createLineAndAdmitEast(lineSetup);
          } else if (this == HELD_STATEMENTS && world.seed().stream("rules").nextIntBelow(2) == 0) {
            // These rules accept an overtaken statement, so only the nodes protect a suspension.
            lineSetup.createLineWithRules(RulesVersion.TWO);
          } else {
            lineSetup.createLine();
          }
        },
        (lineSetup, checks) -> {
          Actors actors = createActors(world, lineSetup, checks);
          ScriptRunner script = new ScriptRunner(world, checks);
          if (actors.liar().orElse(null) instanceof WithholdingHost host) {
            // The script comes first, so that no random officer lifts its suspension.
            host.startMisbehaving();
            HeldRestorationIncident.run(world, checks, host);
            actors.officers().scheduleNextAction();
          } else {
            actors.startAllActors();
          }
          switch (this) {
            case FLOODS -> new FloodIncident(world, script).run();
            case SILENT_DANGERS -> new SilentFailureIncident(world, script).run(actors.officers());
            default -> {
              boolean _ =
                  world.runUntil(
                      FAULT_PHASE_DURATION_MAX,
                      () -> world.faultTally().haveAllOccurred(awaitedFaults),
                      checks::runChecksAfterEvent);
            }
          }
          script.pause(AFTERMATH_DURATION);
          actors.stopAllActorsAndRepair();
        });
  }

  private Actors createActors(World world, LineSetup lineSetup, InvariantChecks checks) {
    return switch (this) {
      case MACHINE_FAULTS -> {
        Actors actors = Actors.withOfficersOnly(world, checks);
        actors.faults().injectEachFaultKindUntilObserved();
        yield actors;
      }
      case LYING_PARTY -> {
        DishonestParty liar =
            DishonestParty.lyingFollower(world, lineSetup, world.parties().getLast());
        Actors actors = Actors.withLiar(world, checks, liar);
        actors.officers().forceOverlappingFlights();
        yield actors;
      }
      case KEY_CHANGES -> Actors.withKeyChanges(world, lineSetup, checks);
      case FALSE_OUTCOMES ->
          Actors.withLiar(
              world, checks, DishonestParty.lyingHost(world, lineSetup, HostLieKind.OUTCOMES));
      case FALSE_HISTORIES ->
          Actors.withLiar(
              world, checks, DishonestParty.lyingHost(world, lineSetup, HostLieKind.HISTORIES));
      case FALSE_ENTRIES ->
          Actors.withLiar(
              world, checks, DishonestParty.lyingHost(world, lineSetup, HostLieKind.ALL));
      case HELD_STATEMENTS -> {
        Actors actors = Actors.withLiar(world, checks, new WithholdingHost(world, lineSetup));
        actors.officers().forceOverlappingFlights();
        yield actors;
      }
      case FLOODS, SILENT_DANGERS -> Actors.forScriptedIncident(world, checks);
    };
  }
}
