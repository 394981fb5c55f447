package hotline.connectors.tak;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.connectors.picture.Precision;
import hotline.connectors.spi.Connector;
import hotline.connectors.spi.ConnectorContext;
import hotline.connectors.spi.ConnectorSettings;
import hotline.connectors.spi.SettingsTable;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;

/**
 * The settings of a connection to a TAK server.
 *
 * @param serverName the name that the server's certificate must have
 * @param position where an emergency without a position is shown
 * @param ahead how long before its start time a flight's airspace volume appears on the TAK clients
 */
public record TakSettings(
    String host,
    int port,
    String serverName,
    TakCredentials credentials,
    Position position,
    Precision precision,
    Duration ahead)
    implements ConnectorSettings {
  /** The value of the setting {@code kind}. */
  public static final String KIND = "tak";

  private static final int DEFAULT_PORT = 8089;
  private static final Duration DEFAULT_FLIGHT_LOOKAHEAD = Duration.ofMinutes(30);

  /** Validates the settings, and reads the files that they name. */
  public static TakSettings parse(SettingsTable table) {
    URI server = parseServer(table.requiredString("server", "\"tak.example.org:8089\""));
    String host = server.getHost().replaceAll("[\\[\\]]", "");
    return new TakSettings(
        host,
        server.getPort() < 0 ? DEFAULT_PORT : server.getPort(),
        table.string("server-name").orElse(host),
        TakCredentials.parse(table),
        parsePosition(table.string("position").orElse("")),
        switch (table.string("exact").orElse("own")) {
          case "none" -> Precision.NONE;
          case "own" -> Precision.OWN;
          case "all" -> Precision.ALL;
          default -> throw SettingsTable.invalid("exact", "give \"own\", \"all\" or \"none\"");
        },
        table
            .duration("ahead", Duration.ZERO, Duration.ofDays(1))
            .orElse(DEFAULT_FLIGHT_LOOKAHEAD));
  }

  private static URI parseServer(String text) {
    try {
      URI server = new URI("tls://" + text);
      if (server.getHost() != null
          && text.equals(server.getRawAuthority())
          && server.getUserInfo() == null
          && server.getPort() != 0
          && server.getPort() <= 65_535) {
        return server;
      }
    } catch (URISyntaxException _) {
      // A syntax error is reported below, like any other invalid address.
    }
    throw SettingsTable.invalid(
        "server", "give only the host and the TLS port, as in \"tak.example.org:8089\"");
  }

  private static Position parsePosition(String text) {
    try {
      Position position = TypedPosition.position(text);
      if (!position.equals(new Position(0, 0))) {
        return position;
      }
    } catch (IllegalArgumentException _) {
      // A missing or malformed position is reported below.
    }
    throw SettingsTable.invalid(
        "position",
        "give the place at which a STOP without a position is shown, such as your operations"
            + " room, as in position = \"46.95 N 7.45 E\"");
  }

  @Override
  public String destination() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  @Override
  public Connector create(ConnectorContext context) {
    return new TakConnector(this, context, TakConnection.Timeouts.DEFAULT);
  }
}
