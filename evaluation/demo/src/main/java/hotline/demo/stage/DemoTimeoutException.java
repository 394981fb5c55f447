package hotline.demo.stage;

/** Thrown when the demo gives up waiting for a node. */
public final class DemoTimeoutException extends DemoException {
  private static final long serialVersionUID = 1L;

  DemoTimeoutException(String sentence) {
    super(sentence);
  }
}
