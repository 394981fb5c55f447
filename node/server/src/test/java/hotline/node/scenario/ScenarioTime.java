package hotline.node.scenario;

import hotline.node.base.StepThreads;
import hotline.node.base.Threads;
import hotline.node.config.TrafficConfig;
import hotline.node.order.BlockingSequencer;
import hotline.node.order.Sequencer;
import hotline.node.watch.feed.FeedDriver;
import hotline.node.wiring.Node;
import hotline.testkit.TestClock;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The clock, threads and randomness of a test line, which are all simulated or all real. */
record ScenarioTime(InstantSource clock, Threads threads, SecureRandom random) {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  /** Returns a simulation that begins at {@link TwoNodes#START}. The seed selects the keys. */
  static ScenarioTime simulated(long seed) {
    StepThreads simulation = new StepThreads(TwoNodes.START);
    try {
      SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
      random.setSeed(seed);
      return new ScenarioTime(simulation, simulation, random);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  static ScenarioTime real() {
    TestClock.requireRealTime("A line on real threads");
    return new ScenarioTime(InstantSource.system(), Threads.system(), new SecureRandom());
  }

  boolean isSimulated() {
    return threads instanceof StepThreads;
  }

  /** Adapts a sequencer, which has threads of its own, to this kind of time. */
  Sequencer.Factory adapt(Sequencer.Factory factory) {
    return isSimulated()
        ? (folder, machine) -> new BlockingSequencer(factory.create(folder, machine))
        : factory;
  }

  /** Returns the driver of the feeds of a node that has the given settings. */
  FeedDriver feedDriver(Supplier<TrafficConfig> settings) {
    return threads instanceof StepThreads simulation
        ? new SimulatedFeeds(simulation, settings)
        : FeedDriver.OWN_THREAD;
  }

  /** Lets time pass until the condition is true, and describes the nodes on timeout. */
  void waitUntil(BooleanSupplier condition, String description, Map<String, Node> nodes) {
    waitUntil(condition, description, WAIT_TIMEOUT, nodes);
  }

  void waitUntil(
      BooleanSupplier condition, String description, Duration timeout, Map<String, Node> nodes) {
    if (!(threads instanceof StepThreads simulation)) {
      Waiting.until(condition, description, timeout, nodes);
    } else if (!simulation.advanceUntil(condition, timeout)) {
      throw new AssertionError(
          "timed out waiting for: " + Waiting.describeNodes(description, nodes));
    }
  }
}
