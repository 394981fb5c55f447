package hotline.console.incident;

import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Words the title of an incident for an officer. The title in the record names no aircraft. */
public final class IncidentTitle {
  private static final Pattern OF_ALERT = Pattern.compile("Traffic alert \\d+ of [-\\d]+ [\\d:]+Z");
  private static final Pattern FLIGHT_REFERENCE = Pattern.compile("\\bN-[0-9A-Z]{4,12}\\b");

  private IncidentTitle() {}

  /**
   * Returns the title, with the name of each flight that this party knows in place of its
   * reference.
   */
  public static Html of(PageContext page, String title) {
    return OF_ALERT.matcher(title).matches()
        ? page.text("incident.headline.alert")
        : Format.userText(
            FLIGHT_REFERENCE
                .matcher(title)
                .replaceAll(match ->
                    Matcher.quoteReplacement(
                        page.findNotice(match.group())
                            .map(FlightText::nameOf)
                            .orElse(match.group()))));
  }
}
