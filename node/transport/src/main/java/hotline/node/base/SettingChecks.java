package hotline.node.base;

/** Validates the values of settings. */
public final class SettingChecks {
  private SettingChecks() {}

  /** Throws an {@link IllegalArgumentException} with the message unless the condition holds. */
  public static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
