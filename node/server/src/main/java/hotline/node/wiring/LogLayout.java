package hotline.node.wiring;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Formats each log event as one line of {@code key=value} pairs or JSON. Values are escaped, so
 * that logged text cannot be mistaken for another key or another line.
 */
final class LogLayout extends LayoutBase<ILoggingEvent> {
  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);
  private static final Pattern UNQUOTED_VALUE_PATTERN = Pattern.compile("[\\w.:/-]+");

  /**
   * Matches the tickets and bearer tokens that are masked in the log. An exception from a library
   * may quote a request that contains them.
   */
  private static final Pattern SECRET_PATTERN =
      Pattern.compile("(?i)(ticket=|Bearer +|hlt_)[\\w-]{16,}");

  private final boolean useJson;

  LogLayout(boolean useJson) {
    this.useJson = useJson;
  }

  @Override
  public String doLayout(ILoggingEvent event) {
    StringJoiner line =
        useJson ? new StringJoiner(",", "{", "}\n") : new StringJoiner(" ", "", "\n");
    line.add(formatField("time", TIME_FORMAT.format(event.getInstant())));
    line.add(formatField("level", event.getLevel()));
    line.add(formatField("logger", event.getLoggerName()));
    line.add(formatField("msg", event.getFormattedMessage()));
    if (event.getKeyValuePairs() != null) {
      event.getKeyValuePairs().forEach(pair -> line.add(formatField(pair.key, pair.value)));
    }
    if (event.getThrowableProxy() != null) {
      line.add(
          formatField("exception", ThrowableProxyUtil.asString(event.getThrowableProxy()).strip()));
    }
    return line.toString();
  }

  private String formatField(String key, @Nullable Object value) {
    String text = SECRET_PATTERN.matcher(String.valueOf(value)).replaceAll("$1[hidden]");
    if (useJson) {
      boolean isJsonLiteral =
          value instanceof Long || value instanceof Integer || value instanceof Boolean;
      return quoteAsJsonString(key) + ":" + (isJsonLiteral ? text : quoteAsJsonString(text));
    }
    return key
        + "="
        + (UNQUOTED_VALUE_PATTERN.matcher(text).matches() ? text : quoteAsJsonString(text));
  }

  private static String quoteAsJsonString(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    JsonStringEncoder.getInstance().quoteAsString(text, quoted);
    return quoted.append('"').toString();
  }
}
