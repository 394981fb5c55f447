package hotline.cli.keys;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.setup.PartyFolder;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which addresses a node uses for a host whose party file lists more addresses than the
 * settings do.
 */
@GateTest
class PeerAddressesTest {
  private static final String FIRST_HOST_URL = "https://192.0.2.7:8501";
  private static final String SECOND_HOST_URL = "https://192.0.2.17:8501";
  private static final String TUNNEL_URL = "https://127.0.0.1:9501";

  @TempDir private Path temp;

  @Test
  void partyFileAddsAddressesOnlyIfItContainsTheConfiguredOne() throws IOException {
    Path file = temp.resolve("north.party");
    Path south = temp.resolve("south");
    runSuccessfully(
        "party export --disclosure exact --party north --url "
            + FIRST_HOST_URL
            + " --url "
            + SECOND_HOST_URL
            + " --data",
        temp.resolve("north"),
        "--out",
        file);
    runSuccessfully("party add --disclosure exact --party south --data", south, file);

    assertThat(resolveHostAddresses(south, FIRST_HOST_URL))
        .containsExactly(FIRST_HOST_URL, SECOND_HOST_URL);
    assertThat(resolveHostAddresses(south, SECOND_HOST_URL))
        .containsExactly(SECOND_HOST_URL, FIRST_HOST_URL);
    assertThat(resolveHostAddresses(south, TUNNEL_URL)).containsExactly(TUNNEL_URL);
  }

  private static List<String> resolveHostAddresses(Path data, String follow) throws IOException {
    NodeConfig config =
        NodeConfigFile.parse("party = 'south'\nhost = 'north'\nfollow = '" + follow + "'")
            .toNodeConfig(data);
    return PartyFolder.withPeerAddresses(config).peers().getOrDefault("north", List.of()).stream()
        .map(URI::toString)
        .toList();
  }
}
