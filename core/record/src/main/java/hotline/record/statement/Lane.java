package hotline.record.statement;

import java.util.Arrays;
import java.util.Optional;

/** The delivery class of a statement, which determines how it is routed and ordered. */
public enum Lane {
  /**
   * Alarms, line checks and their replies. They are sent immediately, both directly and through the
   * host.
   */
  URGENT(0),
  /** All other statements. They are sent in order, through the host. */
  ROUTINE(1);

  private final int code;

  Lane(int code) {
    this.code = code;
  }

  /** Returns the number that represents this lane in an encoded header. */
  public int code() {
    return code;
  }

  /** Returns the lane with the given code, or empty if there is none. */
  public static Optional<Lane> ofCode(long code) {
    return Arrays.stream(values()).filter(each -> each.code == code).findFirst();
  }
}
