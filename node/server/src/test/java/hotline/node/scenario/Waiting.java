package hotline.node.scenario;

import hotline.node.wiring.Node;
import hotline.testkit.Await;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Lets a test wait until a condition becomes true, by polling it. */
public final class Waiting {
  private Waiting() {}

  /**
   * Waits until the condition is true. On timeout, throws an error that includes the state of each
   * of the given nodes.
   */
  public static void until(
      BooleanSupplier condition, String description, Duration timeout, Map<String, Node> nodes) {
    Await.atMost(timeout).until(condition::getAsBoolean, () -> describeNodes(description, nodes));
  }

  static String describeNodes(String description, Map<String, Node> nodes) {
    StringBuilder message = new StringBuilder(description);
    nodes.forEach(
        (party, node) -> message.append("\n").append(party).append(": ").append(node.api().line()));
    return message.toString();
  }
}
