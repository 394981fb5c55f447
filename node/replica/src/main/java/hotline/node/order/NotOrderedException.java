package hotline.node.order;

import org.jspecify.annotations.Nullable;

/** Thrown when the sequencer did not order an entry, or may not have. */
public final class NotOrderedException extends Exception {
  private static final long serialVersionUID = 1;

  private final Reason reason;

  /** Creates an exception with a message that is suitable for users. */
  public NotOrderedException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  /** The reasons why an entry was not ordered, each with a stable code. */
  public enum Reason {
    /** The entry was rejected because too many entries are in progress. */
    BUSY("busy"),
    /** The entry was rejected because the sequencer is not running. */
    STOPPED("sequencer-stopped"),
    /**
     * The result is unknown. The entry may already have been ordered, or may still be ordered after
     * a restart, so the caller should resubmit it.
     */
    UNKNOWN("sequencer-failed");

    private final String code;

    Reason(String code) {
      this.code = code;
    }

    /** Returns the stable code of this reason. */
    public String code() {
      return code;
    }
  }
}
