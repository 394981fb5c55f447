package hotline.node.sso;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hotline.node.config.NodeConfigFile;
import hotline.node.keys.SecretFiles;
import hotline.oidc.SsoConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a wrong setting is refused with its key and the remedy. No test contacts a provider.
 */
class SsoSettingsTest {
  private static final String VALID =
      """
      party = 'north'
      peer-listen = '127.0.0.1:0'
      public-url = 'https://hotline.example'
      [sso]
      issuer = 'https://id.example/realm'
      client-id = 'hotline'
      client-secret-file = 'sso.secret'
      #more
      [sso.roles]
      'duty.officers' = 'officer'
      """;

  @TempDir private Path folder;

  private @Nullable SsoConfig parse(String toml) {
    return NodeConfigFile.parse(toml).toNodeConfig(folder).sso();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          issuer =           | #                       | sso: issuer: give the provider's issuer URL
          https://id         | http://id               | sso: issuer: give an https URL
          https://id         | http://127.0.0.1.id     | sso: issuer: give an https URL
          /realm             | /realm?a=b              | sso: issuer: give an https URL
          /realm             | /a b                    | sso: issuer: give an https URL
          /realm             | /.well-known/openid     | sso: issuer: remove the part
          public-url         | #                       | sso: also set public-url
          client-id          | #                       | sso: client-id: give
          client-secret-file | #                       | sso: client-secret-file: give
          client-secret-file | client-secret           | sso: client-secret: no such setting
          = 'officer'        | = 'chief'               | sso: roles: duty.officers: “chief” is not one of officer,
          'duty.officers'    | #                       | sso: roles: add a table
          "#more"            | scopes = ['profile']    | sso: scopes: give
          "#more"            | roles-claim = ''        | sso: roles-claim: give
          "#more"            | sign-in-lifetime = '13h'  | sso: sign-in-lifetime: give a time from
          "#more"            | sign-in-lifetime = '9min' | sso: sign-in-lifetime: give a time from
          "#more"            | sign-in-lifetime = 60     | sso: sign-in-lifetime: give a time from
          "#more"            | reauthenticate = 'some' | sso: reauthenticate: give true or false
          """)
  void wrongValueIsRefused(String part, String replacement, String error) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(VALID.replace(part, replacement)))
        .withMessageStartingWith(error);
  }

  @Test
  void settingsSurviveBeingWrittenAndAreOffByDefault() {
    assertThat(parse(NodeConfigFile.parse(VALID).toToml())).isNotNull().isEqualTo(parse(VALID));
    assertThat(parse(NodeConfigFile.forParty("north").toToml())).isNull();
  }

  @Test
  void unusableFileIsRefusedWithTheSettingsFileAndKey() throws IOException {
    Path secret = folder.resolve("sso.secret");
    assertFileRefused(VALID, "client-secret-file");
    SecretFiles.replace(secret, "\n");
    assertFileRefused(VALID, "client-secret-file");
    SecretFiles.replace(secret, "s3cret\n");
    String withAuthority = VALID.replace("#more", "ca-file = 'sso.secret'");
    assertFileRefused(withAuthority, "ca-file");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r--r--"));
    assertFileRefused(VALID, "client-secret-file");
  }

  private void assertFileRefused(String toml, String key) {
    try (SingleSignOn singleSignOn = SingleSignOn.none(folder)) {
      assertThatIOException()
          .isThrownBy(() -> singleSignOn.prepare(parse(toml)))
          .withMessageStartingWith(folder.resolve("hotline.toml") + ": sso: " + key + ": ")
          .withMessageNotContaining("s3cret");
    }
  }
}
