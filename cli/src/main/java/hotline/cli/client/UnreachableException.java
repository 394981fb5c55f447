package hotline.cli.client;

/** Thrown when a node does not respond. The message is written for the user. */
public sealed class UnreachableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnreachableException(String sentence, Throwable cause) {
    super(sentence, cause);
  }

  /** Thrown when the connection breaks before the response, so that the outcome is unknown. */
  static final class ConnectionLostException extends UnreachableException {
    private static final long serialVersionUID = 1L;

    ConnectionLostException(String sentence, Throwable cause) {
      super(sentence, cause);
    }
  }
}
