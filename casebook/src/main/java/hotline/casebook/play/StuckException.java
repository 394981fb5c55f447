package hotline.casebook.play;

/** A play cannot go on; the message says at which step. */
public final class StuckException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public StuckException(String step) {
    super(step);
  }
}
