package hotline.simulator.world;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Injects power, disk, clock and network faults at times that the seed determines, and restarts
 * machines that have lost power.
 */
public final class FaultSchedule {
  private static final Duration REBOOT_DELAY_MAX = Duration.ofSeconds(20);
  private static final int DISK_OPERATIONS_BEFORE_POWER_CUT_MAX = 60;
  private static final int DISK_OPERATIONS_BEFORE_REQUIRED_POWER_CUT_MAX = 10;
  private static final Duration REQUIRED_FAULT_INTERVAL_MAX = Duration.ofSeconds(3);

  private final World world;
  private final Seed.RandomStream random;
  private boolean stopped;
  private boolean allowSlowDisks = true;

  /**
   * The groups of faults, such as power cuts or disk errors, that are enabled for random injection
   * in this simulation.
   */
  private final Set<FaultGroup> enabledFaultGroups = EnumSet.noneOf(FaultGroup.class);

  /**
   * The groups of faults that can be enabled separately. Do not reorder the constants, because that
   * would change the faults that each seed produces.
   */
  private enum FaultGroup {
    POWER,
    WRITES,
    DISKS,
    CLOCKS,
    LINKS,
    CALLS
  }

  private FaultSchedule(World world) {
    this.world = world;
    this.random = world.seed().stream("weather");
  }

  /**
   * Returns a schedule of random faults. Each group of faults is disabled for one seed in three, so
   * that the other groups are also tested without it.
   */
  public static FaultSchedule random(World world) {
    FaultSchedule schedule = new FaultSchedule(world);
    for (FaultGroup each : FaultGroup.values()) {
      if (schedule.random.nextIntBelow(3) > 0) {
        schedule.enabledFaultGroups.add(each);
      }
    }
    return schedule;
  }

  /**
   * Returns a schedule of random faults like {@link #random}, but without slow disks. All nodes
   * share one thread, so a flood of slow writes at one node would block the others for longer than
   * their time limits.
   */
  public static FaultSchedule randomWithFastDisks(World world) {
    FaultSchedule schedule = random(world);
    schedule.allowSlowDisks = false;
    return schedule;
  }

  /** Returns a schedule without random faults. */
  public static FaultSchedule withoutRandomFaults(World world) {
    return new FaultSchedule(world);
  }

  /** Starts injecting faults and restarting machines. */
  public void startInjecting() {
    world.addPowerLossListener(machine ->
        world
            .eventQueue()
            .schedule(
                randomDelay(REBOOT_DELAY_MAX),
                machine.party() + " boots",
                () -> rebootMachine(machine)));
    scheduleNextFault();
    if (enabledFaultGroups.contains(FaultGroup.CALLS)) {
      randomiseCallFaultRatesPeriodically();
    }
  }

  /**
   * Injects each kind of power, disk, clock and network fault in turn, and repeats it until the
   * simulation has recorded that it occurred.
   */
  public void injectEachFaultKindUntilObserved() {
    world.network().setFaultRates(100, 100, 100, 100);
    injectNextRequiredFault();
  }

  private void injectNextRequiredFault() {
    if (stopped) {
      return;
    }
    Machine machine = randomMachine();
    if (machine.isUp()) {
      injectFaultNotYetObserved(machine);
    }
    world
        .eventQueue()
        .schedule(
            randomDelay(REQUIRED_FAULT_INTERVAL_MAX),
            "scheduled fault",
            this::injectNextRequiredFault);
  }

  private void injectFaultNotYetObserved(Machine machine) {
    if (isAnyFaultStillMissing(Fault.DISK_SLOW)) {
      slowDownDisk(machine, REQUIRED_FAULT_INTERVAL_MAX);
    } else if (isAnyFaultStillMissing(Fault.CLOCK_JUMP)) {
      jumpClock(machine);
    } else if (isAnyFaultStillMissing(Fault.DISK_FULL)) {
      fillDisk(machine, REQUIRED_FAULT_INTERVAL_MAX);
    } else if (isAnyFaultStillMissing(Fault.SYNC_FAILED)) {
      failSyncs(machine, REQUIRED_FAULT_INTERVAL_MAX);
    } else if (isAnyFaultStillMissing(
        Fault.POWER_CUT_WRITING, Fault.UNFORCED_LOST, Fault.WRITE_TORN)) {
      machine
          .disk()
          .schedulePowerCutAfter(
              random.nextIntBelow(DISK_OPERATIONS_BEFORE_REQUIRED_POWER_CUT_MAX));
    } else if (isAnyFaultStillMissing(Fault.POWER_CUT)) {
      cutPower(machine);
    } else if (isAnyFaultStillMissing(Fault.LINK_CUT)) {
      cutRandomLink(machine);
    }
  }

  private boolean isAnyFaultStillMissing(Fault... faults) {
    return !world.faultTally().haveAllOccurred(Set.of(faults));
  }

  private Machine randomMachine() {
    return world.machinesByParty().get(random.nextIntBelow(world.machinesByParty().size()));
  }

  private Duration randomDelay(Duration maxDelay) {
    return Duration.ofMillis(random.nextLongBetween(1, maxDelay.toMillis()));
  }

  private void rebootMachine(Machine machine) {
    if (machine.isUp()) {
      return;
    }
    machine.disk().recoverFromPowerCut();
    machine
        .boot()
        .ifPresent(reason -> {
          world.eventQueue().appendToTrace(machine.party() + " does not start");
          world.reportStartFailure(machine, reason);
          world
              .eventQueue()
              .schedule(
                  randomDelay(REBOOT_DELAY_MAX),
                  machine.party() + " boots",
                  () -> rebootMachine(machine));
        });
  }

  private void scheduleNextFault() {
    world
        .eventQueue()
        .schedule(
            randomDelay(Duration.ofSeconds(12)),
            "weather",
            () -> {
              if (!stopped) {
                injectFault(random.nextIntBelow(6), randomMachine());
                scheduleNextFault();
              }
            });
  }

  private void injectFault(int faultChoice, Machine machine) {
    switch (faultChoice) {
      case 0 -> {
        if (enabledFaultGroups.contains(FaultGroup.POWER) && machine.isUp()) {
          cutPower(machine);
        }
      }
      case 1 -> {
        if (enabledFaultGroups.contains(FaultGroup.WRITES) && machine.isUp()) {
          machine
              .disk()
              .schedulePowerCutAfter(random.nextIntBelow(DISK_OPERATIONS_BEFORE_POWER_CUT_MAX));
        }
      }
      case 2 -> {
        if (enabledFaultGroups.contains(FaultGroup.DISKS)) {
          injectDiskFault(machine);
        }
      }
      case 3 -> {
        if (enabledFaultGroups.contains(FaultGroup.CLOCKS)) {
          jumpClock(machine);
        }
      }
      default -> {
        if (enabledFaultGroups.contains(FaultGroup.LINKS)) {
          cutRandomLink(machine);
        }
      }
    }
  }

  private void cutPower(Machine machine) {
    world.faultTally().recordFault(Fault.POWER_CUT);
    machine.cutPower();
  }

  private void jumpClock(Machine machine) {
    world.faultTally().recordFault(Fault.CLOCK_JUMP);
    long maxJumpMs = random.nextIntBelow(4) == 0 ? 900_000 : 5_000;
    machine.clock().jumpByNs(random.nextLongBetween(-maxJumpMs, maxJumpMs) * 1_000_000);
  }

  private void injectDiskFault(Machine machine) {
    Duration duration = randomDelay(Duration.ofSeconds(15));
    switch (random.nextIntBelow(allowSlowDisks ? 3 : 2)) {
      case 0 -> fillDisk(machine, duration);
      case 1 -> failSyncs(machine, duration);
      default -> slowDownDisk(machine, duration);
    }
  }

  private void fillDisk(Machine machine, Duration duration) {
    machine.disk().setFull(true);
    world.eventQueue().schedule(duration, "room again", () -> machine.disk().setFull(false));
  }

  private void failSyncs(Machine machine, Duration duration) {
    machine.disk().setFailing(true);
    world.eventQueue().schedule(duration, "syncs again", () -> machine.disk().setFailing(false));
  }

  private void slowDownDisk(Machine machine, Duration duration) {
    machine.setSlowSyncs(true);
    world.eventQueue().schedule(duration, "fast again", () -> machine.setSlowSyncs(false));
  }

  private void cutRandomLink(Machine machine) {
    List<String> others =
        world.parties().stream().filter(each -> !each.equals(machine.party())).toList();
    String other = others.get(random.nextIntBelow(others.size()));
    boolean cutBothDirections = random.nextIntBelow(2) == 0;
    world.network().cutLink(machine.party(), other);
    if (cutBothDirections) {
      world.network().cutLink(other, machine.party());
    }
    world
        .eventQueue()
        .schedule(
            randomDelay(Duration.ofSeconds(30)),
            "mended",
            () -> {
              world.network().repairLink(machine.party(), other);
              world.network().repairLink(other, machine.party());
            });
  }

  /**
   * Switches the network at random between two modes. In one, calls may be lost, delayed or
   * duplicated; in the other, they may only be duplicated.
   */
  private void randomiseCallFaultRatesPeriodically() {
    if (stopped) {
      return;
    }
    if (random.nextIntBelow(2) == 0) {
      world
          .network()
          .setFaultRates(
              random.nextIntBelow(150),
              random.nextIntBelow(150),
              random.nextIntBelow(100),
              random.nextIntBelow(150));
    } else {
      world.network().setFaultRates(0, 0, 0, random.nextIntBelow(100));
    }
    world
        .eventQueue()
        .schedule(
            randomDelay(Duration.ofSeconds(40)), "wind", this::randomiseCallFaultRatesPeriodically);
  }

  /**
   * Stops injecting faults, repairs all links and disks, and restarts the machines that are down.
   */
  public void stopAndRepair() {
    stopped = true;
    world.network().setFaultRates(0, 0, 0, 0);
    world.network().repairAllLinks();
    for (Machine each : world.machinesByParty()) {
      each.disk().setFull(false);
      each.disk().setFailing(false);
      each.disk().schedulePowerCutAfter(-1);
      each.setSlowSyncs(false);
      if (!each.isUp()) {
        rebootMachine(each);
      }
    }
  }
}
