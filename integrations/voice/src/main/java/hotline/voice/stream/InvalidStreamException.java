package hotline.voice.stream;

/**
 * Signals that an audio stream or a call's proof file is malformed, or has no valid signature from
 * its sender.
 */
public final class InvalidStreamException extends Exception {
  private static final long serialVersionUID = 1;

  public InvalidStreamException(String message) {
    super(message);
  }
}
