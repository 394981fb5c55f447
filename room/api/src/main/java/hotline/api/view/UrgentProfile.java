package hotline.api.view;

import hotline.text.Sentence;
import java.util.Locale;

/**
 * States that the other party implements only the urgent profile: it exchanges urgent messages and
 * signs terms, but neither reads nor confirms the record. Only this node's settings can say so.
 * This is not the fault {@code urgent-only}, in which this node cannot use its own record.
 *
 * @param sentence what is missing on such a line, for display
 */
public record UrgentProfile(String party, Sentence sentence) {
  /** Returns the profile of the given party. */
  public static UrgentProfile of(String party) {
    return new UrgentProfile(party, Sentence.of("profile.urgent", capitalise(party)));
  }

  /** Returns the party's name as it is displayed. */
  public String displayName() {
    return capitalise(party);
  }

  private static String capitalise(String name) {
    return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
  }
}
