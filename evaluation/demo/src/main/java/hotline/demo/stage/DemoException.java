package hotline.demo.stage;

/** Thrown when the demo cannot continue. The message is one sentence for the user. */
public sealed class DemoException extends RuntimeException
    permits DemoTimeoutException, NodeStartException {
  private static final long serialVersionUID = 1L;

  public DemoException(String sentence) {
    super(sentence);
  }

  public DemoException(String sentence, Throwable cause) {
    super(sentence, cause);
  }
}
