package hotline.line.terms;

import hotline.line.base.Coded;
import java.util.Locale;

/**
 * The types of decision for which the terms may require the consent of only some parties. Terms,
 * facts and findings always need the consent of all parties.
 */
public enum ConsentSubject implements Coded {
  /** The acceptance of an offer to restore a suspended line. */
  OFFER(1),
  /** The adoption of a proposal in the working group. */
  PROPOSAL(2),
  /** The approval of the minutes of a working group meeting. */
  MINUTES(3);

  private final int code;

  ConsentSubject(int code) {
    this.code = code;
  }

  @Override
  public int code() {
    return code;
  }

  /**
   * Returns the name of the editable field of the terms that lists the parties whose consent this
   * decision needs, such as {@code agree-offer}.
   */
  String sheetFieldName() {
    return "agree-" + name().toLowerCase(Locale.ROOT);
  }
}
