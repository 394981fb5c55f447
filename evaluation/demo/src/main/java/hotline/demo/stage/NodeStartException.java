package hotline.demo.stage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Thrown when a node of the demo exits before it is ready. The message names the node's log. */
public final class NodeStartException extends DemoException {
  private static final long serialVersionUID = 1L;

  NodeStartException(String party, Path log) {
    super("The node of %s did not start; its log is in %s".formatted(party, preserve(log)));
  }

  /** Returns a private copy of the log, because the demo deletes its temporary folders. */
  private static Path preserve(Path log) {
    try {
      return Files.write(Files.createTempFile("hotline-node-", ".log"), Files.readAllBytes(log));
    } catch (IOException e) {
      return log;
    }
  }
}
