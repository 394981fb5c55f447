package hotline.voice.stream;

/** Thrown for bytes that violate the format of a stream, or that their party has not signed. */
public final class InvalidStreamException extends Exception {
  private static final long serialVersionUID = 1;

  public InvalidStreamException(String message) {
    super(message);
  }
}
