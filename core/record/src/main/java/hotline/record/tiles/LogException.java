package hotline.record.tiles;

import java.io.IOException;

/** Thrown when a log cannot be opened, appended to or read. The message says what to do. */
public sealed class LogException extends IOException permits LogDamage {
  private static final long serialVersionUID = 1L;

  private final String code;

  LogException(String code, String sentence) {
    super(sentence);
    this.code = code;
  }

  /** Returns a stable error code, which begins with {@code log.}. */
  public String code() {
    return code;
  }
}
