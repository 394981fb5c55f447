package hotline.record.statement;

import java.util.Arrays;
import java.util.Optional;

/** Distinguishes statements about real operations from exercises and tests. */
public enum Mode {
  /** Real operations. */
  LIVE(0),
  /** Part of an exercise. */
  EXERCISE(1),
  /** A technical test. */
  TEST(2);

  private final int code;

  Mode(int code) {
    this.code = code;
  }

  /** Returns the number that represents this mode in an encoded header. */
  public int code() {
    return code;
  }

  /** Returns the mode with the given code, or empty if there is none. */
  public static Optional<Mode> ofCode(long code) {
    return Arrays.stream(values()).filter(each -> each.code == code).findFirst();
  }
}
