package hotline.node.site;

/**
 * An address to listen on.
 *
 * @param host a host name or IP address; {@code 0.0.0.0} means all interfaces
 * @param port the port, or 0 to choose a free one
 */
public record ListenAddress(String host, int port) {
  /** Rejects a port number outside the range 0 to 65,535. */
  public ListenAddress {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("no such port: " + port);
    }
  }

  /**
   * Parses {@code host:port}. The port defaults to 0.
   *
   * @throws IllegalArgumentException if the text is invalid; the message names {@code settingKey}
   */
  public static ListenAddress parse(String settingKey, String text) {
    int colon = text.lastIndexOf(':');
    String host = colon < 0 ? text : text.substring(0, colon);
    try {
      return new ListenAddress(
          stripBrackets(host), colon < 0 ? 0 : Integer.parseInt(text.substring(colon + 1)));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          settingKey + ": expected host:port, but found: " + text, e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(settingKey + ": " + e.getMessage(), e);
    }
  }

  /** Removes the brackets around an IPv6 address. */
  private static String stripBrackets(String host) {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }
}
