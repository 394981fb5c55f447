package hotline.cli;

import hotline.cli.client.CommandEnvironment;
import hotline.console.Console;
import hotline.node.config.NodeConfig;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.testkit.Await;
import hotline.testkit.TestClock;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs the nodes of a test line in the test's process, in simulated or in real time. */
public interface LineNodes {
  /** Returns real nodes if the running test is marked for them, and simulated ones otherwise. */
  static LineNodes forRunningTest() {
    return TestClock.isRealTime() ? new RealNodes() : new SimulatedNodes();
  }

  /** Returns simulated nodes whose time begins at {@code start}, and whose host uses Ratis. */
  static LineNodes simulatedWithRatis(Instant start) {
    return SimulatedNodes.withRatis(start);
  }

  /** Returns the simulated nodes that are running, or else the means to wait for real ones. */
  static LineNodes running() {
    return SimulatedNodes.active().map(LineNodes.class::cast).orElseGet(RealNodes::new);
  }

  InstantSource clock();

  /** Returns the environment in which commands call these nodes. */
  CommandEnvironment commandEnvironment();

  /** Starts a node whose wall clock is {@code clock}, which may differ from {@link #clock}. */
  Node start(NodeConfig config, InstantSource clock) throws IOException;

  void stop(Node node) throws IOException;

  /** Lets time pass until the condition holds, and fails after two minutes. */
  void waitUntil(BooleanSupplier condition, Supplier<String> description);

  /** Works like {@link #waitUntil}, but evaluates an expensive condition only at an interval. */
  void pollUntil(Duration interval, BooleanSupplier condition, Supplier<String> description);

  /** Nodes with threads, ports and Ratis, as {@code hotline up} starts them. */
  record RealNodes() implements LineNodes {
    @Override
    public InstantSource clock() {
      return InstantSource.system();
    }

    @Override
    public CommandEnvironment commandEnvironment() {
      return CommandEnvironment.current();
    }

    @Override
    public Node start(NodeConfig config, InstantSource clock) throws IOException {
      return Node.start(
          config,
          Console::new,
          new Environment(clock, new SecureRandom(), HttpPeerTransport::new, true));
    }

    @Override
    public void stop(Node node) throws IOException {
      node.close();
    }

    @Override
    public void waitUntil(BooleanSupplier condition, Supplier<String> description) {
      pollUntil(Duration.ofMillis(50), condition, description);
    }

    @Override
    public void pollUntil(
        Duration interval, BooleanSupplier condition, Supplier<String> description) {
      Await.atMost(Duration.ofMinutes(2))
          .pollingEvery(interval)
          .until(condition::getAsBoolean, description);
    }
  }
}
