package hotline.simulator;

import hotline.simulator.check.InvariantChecks;
import hotline.simulator.hostile.DishonestParty;
import hotline.simulator.world.FaultSchedule;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.World;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The simulated officers, faults, dishonest parties and key changes of one simulation. They act
 * from the creation of the line until the final recovery phase.
 */
record Actors(
    Officers officers,
    FaultSchedule faults,
    Optional<DishonestParty> liar,
    Optional<NodeKeyChange> nodeKeyChange,
    Optional<OfficerKeyChange> officerKeyChange) {

  /**
   * Chooses the officers, faults, dishonest party and key changes for a simulation at random, as
   * determined by its seed.
   */
  static Actors random(World world, LineSetup lineSetup, InvariantChecks checks) {
    Optional<DishonestParty> liar =
        world.seed().stream("a liar").nextIntBelow(2) == 0
            ? Optional.of(DishonestParty.randomHostOrFollower(world, lineSetup))
            : DishonestParty.createGreedyFollowerForSomeSeeds(world, lineSetup);
    liar.ifPresent(checks::registerLiar);
    Predicate<String> isLiar =
        party -> liar.filter(dishonestParty -> dishonestParty.party().equals(party)).isPresent();
    Optional<NodeKeyChange> nodeKeyChange =
        NodeKeyChange.createForSomeSeeds(world, lineSetup, checks, isLiar);
    Optional<OfficerKeyChange> officerKeyChange =
        OfficerKeyChange.createForSomeSeeds(world, lineSetup, checks, isLiar);
    Officers officers = new Officers(world, checks, officerKeyChange);
    return new Actors(officers, FaultSchedule.random(world), liar, nodeKeyChange, officerKeyChange);
  }

  /**
   * Returns a set of actors that consists only of officers, without random faults, dishonest
   * parties or key changes.
   */
  static Actors withOfficersOnly(World world, InvariantChecks checks) {
    return withoutFaults(world, checks, Optional.empty());
  }

  /**
   * Returns the actors for a scripted incident. These are the simulated officers and, for half of
   * all seeds, random faults that are safe to combine with a message flood.
   */
  static Actors forScriptedIncident(World world, InvariantChecks checks) {
    FaultSchedule faults =
        world.seed().stream("faults beside the incident").nextIntBelow(2) == 0
            ? FaultSchedule.withoutRandomFaults(world)
            : FaultSchedule.randomWithFastDisks(world);
    Officers officers = new Officers(world, checks, Optional.empty());
    return new Actors(officers, faults, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * Returns a set of actors that consists of officers and the given dishonest party, without random
   * faults.
   */
  static Actors withLiar(World world, InvariantChecks checks, DishonestParty liar) {
    checks.registerLiar(liar);
    return withoutFaults(world, checks, Optional.of(liar));
  }

  /**
   * Returns a set of actors that consists of officers, the replacement of a node's key and the
   * replacement of an officer's key.
   */
  static Actors withKeyChanges(World world, LineSetup lineSetup, InvariantChecks checks) {
    Optional<OfficerKeyChange> officerKeyChange =
        Optional.of(
            OfficerKeyChange.createFor(
                world, lineSetup, checks, world.machinesByParty().getFirst()));
    return new Actors(
        new Officers(world, checks, officerKeyChange),
        FaultSchedule.withoutRandomFaults(world),
        Optional.empty(),
        Optional.of(
            NodeKeyChange.createFor(world, lineSetup, checks, world.machinesByParty().getLast())),
        officerKeyChange);
  }

  private static Actors withoutFaults(
      World world, InvariantChecks checks, Optional<DishonestParty> liar) {
    Officers officers = new Officers(world, checks, Optional.empty());
    return new Actors(
        officers,
        FaultSchedule.withoutRandomFaults(world),
        liar,
        Optional.empty(),
        Optional.empty());
  }

  void startAllActors() {
    officers.scheduleNextAction();
    faults.startInjecting();
    liar.ifPresent(DishonestParty::startMisbehaving);
    nodeKeyChange.ifPresent(NodeKeyChange::scheduleNextStep);
    officerKeyChange.ifPresent(OfficerKeyChange::scheduleNextStep);
  }

  /**
   * Stops the simulated officers, faults, lies and key changes, and repairs all machines and
   * network links.
   */
  void stopAllActorsAndRepair() {
    officers.stop();
    faults.stopAndRepair();
    liar.ifPresent(DishonestParty::stopMisbehaving);
    nodeKeyChange.ifPresent(NodeKeyChange::stop);
    officerKeyChange.ifPresent(OfficerKeyChange::stop);
  }
}
