package hotline.api;

import hotline.api.query.LineApi;
import hotline.text.Sentence;

/**
 * Thrown when a feature of {@link LineApi} needs the record, but the node has not opened it.
 * Returning an empty result instead would mislead callers, who would conclude that no matching data
 * exists.
 */
public final class RecordUnavailableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Sentence reason;

  public RecordUnavailableException(Sentence reason) {
    super(reason.toString());
    this.reason = reason;
  }

  /**
   * Returns a message that explains why the node's record is unavailable, and which functions still
   * work.
   */
  public Sentence reason() {
    return reason;
  }
}
