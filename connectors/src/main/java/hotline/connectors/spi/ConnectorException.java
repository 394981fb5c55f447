package hotline.connectors.spi;

import hotline.text.Sentence;

/**
 * Signals that a destination could not be reached, or refused a message. The exception has no
 * cause, because the messages of other exceptions can contain URLs and credentials.
 */
public final class ConnectorException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Sentence problem;

  /** Creates an exception whose problem is shown and logged, and so must not contain a secret. */
  public ConnectorException(Sentence problem) {
    super(problem.toString());
    this.problem = problem;
  }

  /** Returns what failed and what to do. */
  public Sentence problem() {
    return problem;
  }
}
