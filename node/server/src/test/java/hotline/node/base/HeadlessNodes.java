package hotline.node.base;

import hotline.node.config.NodeConfig;
import hotline.node.wiring.Environment;
import hotline.node.wiring.NoPages;
import hotline.node.wiring.Node;
import java.io.IOException;

/** Starts nodes without web pages, in an environment that the test supplies. */
public final class HeadlessNodes {
  private HeadlessNodes() {}

  /** Starts a node with the given configuration and environment. */
  public static Node start(NodeConfig config, Environment environment) throws IOException {
    return Node.start(config, _ -> new NoPages(), environment);
  }
}
