package hotline.alarms;

import java.util.Locale;

/** Formats the names that appear in the titles of items. */
public final class TitleNames {
  private TitleNames() {}

  /** A call sign or a reference. A page isolates it from the direction of the surrounding text. */
  public record Identifier(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  /** The name of a feed, a setting or a task. A page shows it as code. */
  public record Code(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  /** Returns a party's name as it is displayed, with a capital letter. */
  public static String party(String name) {
    return name.isEmpty() ? "?" : name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
  }

  /**
   * Returns a flight's reference without its prefix {@code N-}, which an officer can take for the
   * initial of a party.
   */
  public static String flightCode(String reference) {
    return reference.startsWith("N-") ? reference.substring(2) : reference;
  }

  /** Names a flight of another party, as in {@code South F4VTB}. */
  public static String flightOf(String party, String reference) {
    return party(party) + " " + flightCode(reference);
  }
}
