package hotline.node.base;

import hotline.api.RefusedException;
import hotline.line.rule.Refusal;

/** Converts a refusal by the line's rules into the API's {@link RefusedException}. */
public final class RuleRefusals {
  private RuleRefusals() {}

  /**
   * Returns an exception that has the refusal's code and message. The details fill the placeholders
   * of the message.
   */
  public static RefusedException toException(Refusal refusal, Object... details) {
    return new RefusedException(refusal.code(), refusal.formatMessage(details));
  }
}
