package hotline.connectors.spi;

import hotline.text.Sentence;

/**
 * Signals that a destination could not be reached, or refused a message. The exception has no
 * cause, because the messages of other exceptions can contain URLs and credentials.
 */
public final class ConnectorException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Sentence problem;

  /**
   * Creates an exception with a description of the problem. The description is displayed and
   * logged, so it must not contain a secret.
   */
  public ConnectorException(Sentence problem) {
    super(problem.toString());
    this.problem = problem;
  }

  /** Returns a message for the user that describes the failure and how to correct it. */
  public Sentence problem() {
    return problem;
  }
}
