package hotline.connectors.paging;

import hotline.connectors.spi.SettingsTable;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The settings of a mail server and of the recipients who are paged through it. */
record MailReceiver(
    ReceiverEndpoint endpoint,
    Security security,
    HttpReceiver.@Nullable Login login,
    String from,
    List<String> to)
    implements PagerChannel.Receiver {
  private static final int RECIPIENTS_MAX = 20;

  /**
   * Matches an ASCII email address without a display name. Such an address needs no quoting in a
   * header or an SMTP command.
   */
  private static final Pattern ADDRESS_PATTERN =
      Pattern.compile(
          "[\\w!#$%&'*+/=?^`{|}~-]+(\\.[\\w!#$%&'*+/=?^`{|}~-]+)*@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*");

  enum Security {
    /** The connection must be upgraded to TLS before anything is sent. */
    STARTTLS,
    /** The connection uses TLS from its beginning. */
    TLS,
    NONE
  }

  static MailReceiver parse(SettingsTable table) {
    ReceiverEndpoint endpoint = parseServer(table);
    Security security =
        switch (table.string("security").orElse(endpoint.port() == 465 ? "tls" : "starttls")) {
          case "starttls" -> Security.STARTTLS;
          case "tls" -> Security.TLS;
          case "none" -> Security.NONE;
          default -> throw SettingsTable.invalid("security", "give one of starttls, tls, none");
        };
    if (security == Security.NONE && !endpoint.isLoopback()) {
      throw SettingsTable.invalid(
          "security", "without TLS only this machine may be called; give starttls or tls");
    }
    if (security == Security.NONE) {
      endpoint.requireNoProxy();
    }
    String from = table.requiredString("from", "\"hotline@example.org\"");
    if (!isValidEmailAddress(from)) {
      throw SettingsTable.invalid("from", "give a bare address like \"hotline@example.org\"");
    }
    List<String> to = table.strings("to").orElse(List.of());
    if (to.isEmpty()
        || to.size() > RECIPIENTS_MAX
        || !to.stream().allMatch(MailReceiver::isValidEmailAddress)) {
      throw SettingsTable.invalid(
          "to", "list 1 to " + RECIPIENTS_MAX + " bare addresses, like [\"duty@example.org\"]");
    }
    return new MailReceiver(
        endpoint, security, HttpReceiver.Login.parse(table).orElse(null), from, to);
  }

  private static boolean isValidEmailAddress(String text) {
    return text.length() <= 254 && ADDRESS_PATTERN.matcher(text).matches();
  }

  private static ReceiverEndpoint parseServer(SettingsTable table) {
    String example = "\"mail.example.org:587\"";
    String server = table.requiredString("server", example);
    try {
      URI uri = new URI("smtp://" + server);
      if (server.equals(uri.getHost() + ":" + uri.getPort())
          && uri.getPort() > 0
          && uri.getPort() <= 65_535) {
        return ReceiverEndpoint.of(uri.getHost(), uri.getPort(), table);
      }
    } catch (URISyntaxException _) {
      // A malformed address is reported below, with the same message as a missing port.
    }
    throw SettingsTable.invalid("server", "give a host and a port, like " + example);
  }

  String senderDomain() {
    return from.substring(from.indexOf('@') + 1);
  }

  @Override
  public PagerChannel open(PagerText text) {
    return new MailChannel(this, text, MailChannel.REPLY_TIMEOUT);
  }
}
