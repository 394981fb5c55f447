package hotline.console.traffic;

import hotline.api.request.Right;
import hotline.console.page.PageContext;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Builds and reads the addresses of the pages that ask about an aircraft, and that open an incident
 * from an event.
 */
public final class BoundaryLinks {
  private static final String TRACK_PREFIX = "track-";

  private BoundaryLinks() {}

  /**
   * Returns the page that asks about a track. Its ID is written in hexadecimal, because it may
   * contain a slash.
   */
  public static String askAbout(String trackId) {
    return "/ask/"
        + TRACK_PREFIX
        + HexFormat.of().formatHex(trackId.getBytes(StandardCharsets.UTF_8));
  }

  /** Converts the last segment of such an address to the key that the API takes. */
  public static String keyOf(String segment) {
    return segment.matches(TRACK_PREFIX + "(?:\\p{XDigit}{2}){1,200}")
        ? "track:"
            + new String(
                HexFormat.of().parseHex(segment.substring(TRACK_PREFIX.length())),
                StandardCharsets.UTF_8)
        : segment.replace('-', ':');
  }

  /** Returns whether the visitor can ask the other parties about an aircraft on this page. */
  public static boolean canAsk(PageContext page) {
    return !page.isReadOnly() && !page.isTrial() && page.offers(Right.SPEAK);
  }

  public static boolean canOpenIncident(PageContext page) {
    return !page.isReadOnly()
        && !page.isTrial()
        && !page.hasUrgentProfile()
        && page.offers(Right.REPORT);
  }
}
