package hotline.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Tests which host names a node accepts in the {@code Host} header, and which address it gives to
 * the command-line tool.
 */
class HostNamesTest {
  @Test
  void primaryHostIsListenAddress() throws UnknownHostException {
    assertThat(hostNames("127.0.0.1", "127.0.0.1").primaryHost()).isEqualTo("127.0.0.1");
    assertThat(hostNames("127.0.0.2", "127.0.0.2").primaryHost()).isEqualTo("127.0.0.2");
    assertThat(hostNames("::1", "::1").primaryHost()).isEqualTo("[::1]");
    assertThat(hostNames("desk.test", "127.0.0.3").primaryHost()).isEqualTo("127.0.0.3");
  }

  @Test
  void onlyOwnHostNamesAndPortAreAccepted() throws UnknownHostException {
    HostNames hostNames = hostNames("desk.test", "127.0.0.3");
    for (String host : new String[] {"desk.test", "127.0.0.3", "127.0.0.1", "localhost"}) {
      assertThat(hostNames.matchesHostHeader(host + ":8401", 8401)).as(host).isTrue();
    }
    assertThat(hostNames.matchesHostHeader("127.0.0.2:8401", 8401)).isFalse();
    assertThat(hostNames.matchesHostHeader("desk.test:8402", 8401)).isFalse();
  }

  private static HostNames hostNames(String host, String ipAddress) throws UnknownHostException {
    ServerConfig settings = new ServerConfig(host, 8401, Path.of("api.token"), "north", "a");
    return HostNames.of(settings, InetAddress.getByName(ipAddress));
  }
}
