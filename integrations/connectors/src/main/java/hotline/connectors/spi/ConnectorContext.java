package hotline.connectors.spi;

import java.nio.file.Path;

/**
 * The services that are available to one connector.
 *
 * @param name the connector's name in the settings file
 * @param health receives the connector's successes and failures
 * @param messageCounts the counts of sent messages, which all connectors share
 */
public record ConnectorContext(
    String name, ConnectorHost host, ConnectorHealth health, MessageCounts messageCounts) {
  /**
   * Returns the file in which the connector may store what it needs to resume after a restart.
   * Neither the file nor its folder need exist.
   */
  public Path stateFile() {
    return host.stateFolder().resolve(name + ".json");
  }
}
