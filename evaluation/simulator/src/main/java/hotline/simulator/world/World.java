package hotline.simulator.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The environment of one simulated line: the parties' machines, the network between them, and the
 * simulated time. Everything runs in one thread, and is determined by one seed.
 *
 * <p>This class is not thread-safe.
 */
public final class World implements AutoCloseable {
  /** The names of the parties. The first one is the host. */
  private static final List<String> PARTY_NAMES = List.of("north", "south", "east", "west");

  private final Seed seed;
  private final EventQueue eventQueue;
  private final FaultTally faultTally = new FaultTally();
  private final Network network;
  private final List<String> parties;
  private final Map<String, Machine> machinesByParty = new LinkedHashMap<>();
  private final Set<Machine> machinesInCurrentEvent = new LinkedHashSet<>();
  private final List<String> violations = new ArrayList<>();
  private final List<Consumer<Machine>> powerLossListeners = new ArrayList<>();

  /**
   * Creates a simulation with one machine for each party. All machines are switched off and have
   * empty disks.
   */
  public World(Seed seed, int partyCount) {
    this.seed = seed;
    this.eventQueue = new EventQueue(seed);
    this.network = new Network(this);
    this.parties = PARTY_NAMES.subList(0, partyCount);
    for (String name : this.parties) {
      machinesByParty.put(name, new Machine(this, name));
    }
  }

  /** Returns the source of all randomness in this simulation. */
  public Seed seed() {
    return seed;
  }

  /** Returns the event queue, which is also the simulation's clock. */
  public EventQueue eventQueue() {
    return eventQueue;
  }

  /** Returns how often each kind of fault has occurred so far. */
  public FaultTally faultTally() {
    return faultTally;
  }

  public Network network() {
    return network;
  }

  /** Returns the names of the parties. */
  public List<String> parties() {
    return parties;
  }

  /** Returns the name of the host's party. */
  public String hostParty() {
    return PARTY_NAMES.getFirst();
  }

  /** Returns the simulated machine that runs the given party's node. */
  public Machine machine(String party) {
    return Objects.requireNonNull(machinesByParty.get(party));
  }

  /** Returns all machines, in the order of their parties. */
  public List<Machine> machinesByParty() {
    return List.copyOf(machinesByParty.values());
  }

  /**
   * Marks a machine as involved in the current simulation event, so that its invariants are checked
   * after the event.
   */
  void markInvolvedInCurrentEvent(Machine machine) {
    machinesInCurrentEvent.add(machine);
  }

  /** Reports the violation of an invariant. */
  public void reportViolation(String description) {
    eventQueue.appendToTrace("VIOLATION " + description);
    violations.add(description + " (after " + Duration.ofNanos(eventQueue.nowNs()) + ")");
  }

  /**
   * Reports a violation because a node refused to start, unless the machine's disk is faulty and so
   * explains the failure.
   */
  void reportStartFailure(Machine machine, String reason) {
    if (machine.disk().isHealthy()) {
      reportViolation(machine.party() + " does not start: " + reason);
    }
  }

  void reportViolation(String description, Throwable cause) {
    if (Boolean.getBoolean("hotline.simulator.trace")) {
      cause.printStackTrace();
    }
    StackTraceElement[] stackTrace = cause.getStackTrace();
    reportViolation(stackTrace.length == 0 ? description : description + " at " + stackTrace[0]);
  }

  /** Returns the invariant violations that have been reported, oldest first. */
  public List<String> violations() {
    return List.copyOf(violations);
  }

  /** Adds a listener that is called when a machine loses power. */
  void addPowerLossListener(Consumer<Machine> listener) {
    powerLossListeners.add(listener);
  }

  void notifyPowerLoss(Machine machine) {
    powerLossListeners.forEach(each -> each.accept(machine));
  }

  /**
   * Runs events until {@code stopCondition} is true, a violation occurs, or the time has elapsed.
   *
   * @param afterEventCheck is called after each event, for each running machine that took part in
   *     it
   * @return true if {@code stopCondition} became true in time and without a violation
   */
  public boolean runUntil(
      Duration timeout, BooleanSupplier stopCondition, Consumer<Machine> afterEventCheck) {
    long deadlineNs = eventQueue.nowNs() + timeout.toNanos();
    while (violations.isEmpty() && !stopCondition.getAsBoolean()) {
      machinesInCurrentEvent.clear();
      if (!eventQueue.runNextEvent(deadlineNs)) {
        return false;
      }
      for (Machine each : List.copyOf(machinesInCurrentEvent)) {
        if (each.isUp()) {
          each.runAndHandleFailures("checking " + each.party(), () -> afterEventCheck.accept(each));
        }
      }
    }
    return violations.isEmpty();
  }

  @Override
  public void close() {
    machinesByParty.values().forEach(Machine::close);
  }
}
