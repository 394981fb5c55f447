package hotline.cli.demo;

/** The play cannot go on; the message is one sentence for a person. */
final class DemoException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DemoException(String sentence) {
    super(sentence);
  }

  DemoException(String sentence, Throwable cause) {
    super(sentence, cause);
  }
}
