package hotline.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.site.TrustedProxies;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings for reverse proxies and for an organisation's certificate. */
class SiteConfigTest {
  private static NodeConfig parse(String toml) {
    return NodeConfigFile.parse("party = 'north'\n" + toml).toNodeConfig(Path.of("north"));
  }

  private static NodeConfig parseWithPeerPort(String toml) {
    return parse("peer-listen = '127.0.0.1:8501'\n" + toml);
  }

  @ParameterizedTest
  @CsvSource({
    "https://hotline.example, https://hotline.example",
    "HTTPS://Hotline.Example:443/, https://hotline.example",
    "https://[2001:db8::7]:8443/, https://[2001:db8::7]:8443",
    "http://localhost:80, http://localhost"
  })
  void publicUrlIsWrittenAsBrowsersWriteAnOrigin(String setting, String origin) {
    assertThat(parseWithPeerPort("public-url = '" + setting + "'").publicUrl())
        .map(URI::toString)
        .contains(origin);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          public-url = 'hotline.example'                | public-url:      | give a URL such as
          public-url = 'https://a:b@hotline.example'    | public-url:      | give a URL such as
          public-url = 'https://hotline.example/north'  | public-url:      | below a path
          public-url = 'http://hotline.example'         | public-url:      | use https://
          trusted-proxies = ['proxy.example']           | trusted-proxies: | IP address or network
          trusted-proxies = ['10.1']                    | trusted-proxies: | IP address or network
          trusted-proxies = ['10.0.0.0/33']             | trusted-proxies: | IP address or network
          trusted-proxies = ['0.0.0.0/0']               | trusted-proxies: | list only your proxies
          certificate = 'a.pem'                         | certificate:     | set certificate-key
          certificate-key = 'a.pem'                     | certificate-key: | set certificate to
          """)
  void errorNamesKeyAndRemedy(String toml, String key, String remedy) {
    assertThatThrownBy(() -> parseWithPeerPort(toml))
        .hasMessageStartingWith(key)
        .hasMessageContaining(remedy);
  }

  @Test
  void publicUrlNeverExposesTheUnauthenticatedPeerApi() {
    assertThatThrownBy(() -> parse("public-url = 'https://hotline.example'"))
        .hasMessageStartingWith("public-url: also set peer-listen");
  }

  @Test
  void certificateIsNotSilentlyIgnoredWithoutTls() {
    assertThatThrownBy(() -> parseWithPeerPort("certificate = 'a'\ncertificate-key = 'b'"))
        .hasMessage("certificate: also set tls = true");
  }

  @Test
  void changesAreNotSilentlyIgnoredByReload() {
    NodeConfig changed =
        parseWithPeerPort("public-url = 'https://a.example'\ntrusted-proxies = ['::1']");
    assertThat(parseWithPeerPort("").changesRequiringRestart(changed))
        .containsExactly("public-url", "trusted-proxies");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.1        | 198.51.100.7                         | 198.51.100.7
          127.0.0.2        | 198.51.100.7                         | 127.0.0.2
          127.0.0.1        | ''                                   | 127.0.0.1
          127.0.0.1        | 203.0.113.1, 198.51.100.7            | 198.51.100.7
          127.0.0.1        | 203.0.113.1, 198.51.100.7,192.0.2.15 | 198.51.100.7
          127.0.0.1        | 198.51.100.7, 192.0.2.16             | 192.0.2.16
          127.0.0.1        | 198.51.100.7, unknown                | 127.0.0.1
          127.0.0.1        | 198.51.100.7:50123                   | 198.51.100.7
          127.0.0.1        | [2001:db8:1::7]:50123                | 2001:db8:1:0:0:0:0:7
          2001:db8:0:1::9  | 198.51.100.7                         | 198.51.100.7
          ::ffff:127.0.0.1 | 198.51.100.7                         | 198.51.100.7
          """)
  void forwardedAddressCountsOnlyAsFarAsTrustedProxiesWroteIt(
      String connected, String forwardedFor, String client) {
    TrustedProxies proxies =
        TrustedProxies.parse(List.of("127.0.0.1", "192.0.2.0/28", "2001:db8::/48"));
    assertThat(proxies.clientAddress(connected, forwardedFor)).isEqualTo(client);
  }
}
