package hotline.node.peer;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * Formats and parses the {@code Date} header (RFC 9110 §6.6.1), which gives the time at which a
 * call was sent according to the caller's clock, in whole seconds.
 */
public final class HttpDate {
  /** The name of the header. */
  public static final String HEADER_NAME = "Date";

  private static final DateTimeFormatter IMF_FIXDATE_FORMAT =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private HttpDate() {}

  /** Formats an instant as the header's value. */
  public static String format(Instant instant) {
    return IMF_FIXDATE_FORMAT.format(instant);
  }

  /** Parses the header's value, or returns empty if it is not a valid date. */
  public static Optional<Instant> parse(String header) {
    try {
      return Optional.of(IMF_FIXDATE_FORMAT.parse(header, Instant::from));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
