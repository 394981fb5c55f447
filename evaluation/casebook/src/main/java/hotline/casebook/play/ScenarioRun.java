package hotline.casebook.play;

import hotline.airspace.Position;
import hotline.api.request.WatchRequest;
import hotline.line.party.ThirdParty;
import hotline.line.terms.Frequency;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.simulator.Simulator;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * One run of a case on a new simulated line between North and South. Simulated time advances only
 * while the case waits.
 */
public final class ScenarioRun {
  /** The position of Zurich, the named place in the terms. */
  public static final Position ZURICH = Position.ofDegrees(47.458, 8.548);

  /** The resolution of all measured times. */
  private static final Duration TIME_STEP = Duration.ofMillis(100);

  /** The longest simulated time that a scenario waits for an event before it fails. */
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(3);

  private final World world;
  private final Variation variation;
  private final ScenarioListener listener;
  private final Seed.RandomStream random;
  private final DutyRoom north;
  private final DutyRoom south;
  private final List<String> failures = new ArrayList<>();
  private int checkCount;
  private boolean faultInjected;

  private ScenarioRun(World world, Variation variation, ScenarioListener listener) {
    this.world = world;
    this.variation = variation;
    this.listener = listener;
    random = world.seed().stream("casebook");
    north = new DutyRoom(this, world.machine("north"), "North");
    south = new DutyRoom(this, world.machine("south"), "South");
  }

  /** Founds a simulated line, runs the scenario on it, and returns the result. */
  public static ScenarioResult runScenario(
      Scenario scenario, Variation variation, long seed, ScenarioListener listener) {
    return Simulator.withLoggingDisabled(() -> {
      try (World world = new World(new Seed(seed), 2)) {
        return new ScenarioRun(world, variation, listener).run(scenario);
      }
    });
  }

  private ScenarioResult run(Scenario scenario) {
    try {
      String measured = "";
      try {
        foundLine(scenario);
        listener.onStart(this);
        measured = scenario.runAndSummarise(this);
        if (variation != Variation.NONE && !faultInjected) {
          failures.add("The case never injected this fault: " + variation.description() + ".");
        }
      } catch (ScenarioAbortedException | LineSetup.SetupFailedException e) {
        failures.add("The scenario stopped: " + e.getMessage());
      }
      ScenarioResult outcome = new ScenarioResult(variation, measured, checkCount, failures);
      listener.onEnd(outcome);
      return outcome;
    } finally {
      listener.onClose();
      rooms().forEach(DutyRoom::close);
    }
  }

  private void foundLine(Scenario scenario) {
    for (Machine each : world.machinesByParty()) {
      each.setConfigValue("posts", List.of(DutyRoom.DUTY_POST, DutyRoom.LIAISON_POST));
      each.setConfigValue("mode", listener.isExercise() ? "exercise" : "live");
    }
    if (scenario.hasTraffic()) {
      rooms().forEach(DutyRoom::installRadar);
    }
    if (variation == Variation.CLOCK_WRONG) {
      Duration clockOffset = Duration.ofSeconds(random.occursWithPermille(500) ? 90 : -90);
      world.machinesByParty().get(random.nextIntBelow(2)).clock().jumpByNs(clockOffset.toNanos());
      faultInjected = true;
    }
    new LineSetup(world).createLine(ScenarioRun::buildTerms);
    rooms()
        .forEach(room ->
            room.submitAndConfirm(
                new WatchRequest.Take(DutyRoom.DUTY_POST, DutyRoom.OFFICER_NAME)));
  }

  /** Returns the default terms with a radio frequency and two third parties added. */
  private static Terms buildTerms(Terms defaults) {
    return defaults
        .toDraft()
        .set(Frequency.CLAUSE, List.of(new Frequency("guard", 121_500)))
        .set(
            PartyClauses.THIRD_PARTIES,
            List.of(new ThirdParty("allies", "Allies"), new ThirdParty("militia", "Militia")))
        .build();
  }

  /** Returns North, the party that hosts the record. */
  public DutyRoom north() {
    return north;
  }

  /** Returns South. In a drill, a person acts as this party's officer. */
  public DutyRoom south() {
    return south;
  }

  public List<DutyRoom> rooms() {
    return List.of(north, south);
  }

  /** Passes a sentence of the narration to the listener. */
  public void narrate(String sentence) {
    listener.onNarration(sentence);
  }

  /** Records the result of a check. The case passes only if every check does. */
  public void check(String claim, boolean held) {
    checkCount++;
    if (!held) {
      failures.add(claim);
    }
    listener.onCheck(claim, held);
  }

  /**
   * Returns the simulated time since the machines were switched on, independent of any node's
   * clock.
   */
  public Duration elapsedTime() {
    return Duration.ofNanos(world.eventQueue().nowNs());
  }

  public Duration elapsedSince(Duration earlier) {
    return elapsedTime().minus(earlier);
  }

  /** Runs both nodes for the given simulated time. */
  public void advanceTime(Duration time) {
    boolean _ = world.runUntil(time, () -> false, _ -> {});
    if (!world.violations().isEmpty()) {
      throw new ScenarioAbortedException(world.violations().getFirst());
    }
  }

  /**
   * Runs both nodes until an event has happened.
   *
   * @throws ScenarioAbortedException if it does not happen within three simulated minutes
   */
  public void waitUntil(String event, BooleanSupplier happened) {
    Duration start = elapsedTime();
    while (!happened.getAsBoolean()) {
      if (elapsedSince(start).compareTo(WAIT_TIMEOUT) > 0) {
        throw new ScenarioAbortedException("it timed out waiting until " + event + ".");
      }
      advanceTime(TIME_STEP);
    }
  }

  /**
   * Has South's officer perform a task. In a drill a person does it; otherwise the given action
   * runs after the assumed reaction time.
   */
  public void performOfficerTask(OfficerTask officerTask, Runnable simulatedAction) {
    if (listener.performTask(officerTask)) {
      return;
    }
    if (variation == Variation.OFFICER_ASLEEP && !faultInjected) {
      faultInjected = true;
      advanceTime(Duration.ofSeconds(random.nextLongBetween(60, 120)));
    }
    advanceTime(officerTask.assumedReactionTime());
    simulatedAction.run();
    waitUntil("this was done: " + officerTask.instruction(), officerTask.isDone());
  }

  /**
   * Injects the variation's fault just before the message on which the case depends. It cuts the
   * line or powers off the receiver, and schedules the recovery. Does nothing for other variations.
   */
  public void injectFaultBeforeMessageTo(DutyRoom receiver) {
    if (variation == Variation.MESSAGE_LOST) {
      cutLine();
      schedule(Duration.ofSeconds(random.nextLongBetween(2, 10)), this::restoreLine);
      faultInjected = true;
    } else if (variation == Variation.NODE_DOWN) {
      receiver.powerOffNode();
      schedule(Duration.ofSeconds(random.nextLongBetween(20, 40)), receiver::powerOnNode);
      faultInjected = true;
    }
  }

  /**
   * Returns whether this run injects a fault that delays a message: a cut line or a node outage.
   */
  public boolean isMessageDelayed() {
    return variation == Variation.MESSAGE_LOST || variation == Variation.NODE_DOWN;
  }

  public void cutLine() {
    world.network().cutLink("north", "south");
    world.network().cutLink("south", "north");
  }

  public void restoreLine() {
    world.network().repairLink("north", "south");
    world.network().repairLink("south", "north");
  }

  /**
   * Schedules an event after the given simulated delay, regardless of what the case does in the
   * meantime.
   */
  public void schedule(Duration delay, Runnable event) {
    world.eventQueue().schedule(delay, "casebook", event);
  }

  /** Formats a duration in seconds, with one decimal place below ten seconds and none otherwise. */
  public static String formatSeconds(Duration time) {
    double seconds = time.toMillis() / 1_000.0;
    return String.format(Locale.ROOT, Math.abs(seconds) < 10 ? "%.1f s" : "%.0f s", seconds);
  }
}
