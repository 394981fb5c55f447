package hotline.connectors.tak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.connectors.spi.SettingsTable;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads credentials that OpenSSL has written in the file formats that TAK administrators
 * distribute. All formats must yield the same key and certificates.
 */
@LongTest
@RealTime
class TakCredentialsTest {
  private static final String CREATE_CREDENTIALS_SCRIPT =
      """
      set -e
      P=pass:atakatak
      openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -subj /CN=TAK-CA
      openssl req -newkey rsa:2048 -passout $P -keyout client.key -out client.csr -subj /CN=hotline
      openssl x509 -req -in client.csr -CA ca.pem -CAkey ca.key -set_serial 2 -out leaf.pem
      cat leaf.pem ca.pem >client.pem
      openssl rsa -in client.key -passin $P -traditional -out plain.key
      openssl rsa -in client.key -passin $P -traditional -des3 -passout $P -out old.key
      openssl x509 -in ca.pem -addtrust serverAuth -setalias TAK-CA -out ca-trusted.pem
      E="openssl pkcs12 -export"
      $E -legacy -in client.pem -inkey plain.key -name hotline -passout $P -out client.p12
      $E -in client.pem -inkey plain.key -passout pass:other -out modern.p12
      $E -legacy -in ca-trusted.pem -nokeys -caname TAK-CA -passout $P -out truststore-root.p12
      $E -in ca.pem -nokeys -passout $P -out unnamed.p12
      "$KEYTOOL" -importcert -noprompt -file ca.pem -storetype JKS -keystore root.jks -storepass atakatak
      mkdir cert
      cp modern.p12 truststore-root.p12 cert
      cat >cert/config.pref <<END
      <?xml version='1.0' encoding='ASCII' standalone='yes'?>
      <preferences><preference version="1" name="cot_streams">
      <entry key="caLocation0" class="class java.lang.String">cert/truststore-root.p12</entry>
      <entry key="caPassword0" class="class java.lang.String">atakatak</entry>
      <entry key="certificateLocation0" class="class java.lang.String">/sdcard/atak/modern.p12</entry>
      <entry key="clientPassword0" class="class java.lang.String">other</entry>
      </preference></preferences>
      END
      zip -r package.zip cert
      zip nested.zip package.zip
      zip bare.zip client.p12 truststore-root.p12
      zip enrolment.zip truststore-root.p12
      """;

  @TempDir private Path folder;

  private TakCredentials parseCredentials(String settings) {
    Map<String, Object> values = new HashMap<>();
    for (String pair : settings.split(" ", -1)) {
      values.put(pair.replaceAll("=.*", ""), pair.replaceAll(".*=", ""));
    }
    return TakCredentials.parse(new SettingsTable(values, folder));
  }

  @Test
  void allFileFormatsYieldTheSameCredentials() throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", CREATE_CREDENTIALS_SCRIPT).directory(folder.toFile());
    shell.environment().put("KEYTOOL", System.getProperty("java.home") + "/bin/keytool");
    Process process = shell.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();

    TakCredentials expected =
        parseCredentials("certificate=client.pem key=plain.key truststore=ca.pem");
    assertThat(expected.chain())
        .extracting(each -> each.getSubjectX500Principal().getName())
        .containsExactly("CN=hotline", "CN=TAK-CA");
    assertThat(expected.trusted()).isEqualTo(Set.<X509Certificate>of(expected.chain().getLast()));
    for (String settings :
        List.of(
            "certificate=client.p12 truststore=truststore-root.p12",
            "certificate=client.p12",
            "certificate=client.p12 truststore=root.jks",
            "certificate=modern.p12 password=other truststore=unnamed.p12"
                + " truststore-password=atakatak",
            "certificate=client.pem key=client.key truststore=ca-trusted.pem",
            "certificate=client.pem key=old.key",
            "package=package.zip",
            "package=nested.zip",
            "package=bare.zip")) {
      assertThat(parseCredentials(settings)).as(settings).isEqualTo(expected);
    }
    assertThatThrownBy(() -> parseCredentials("package=enrolment.zip"))
        .hasMessageStartingWith("package: no client certificate");
    assertThatThrownBy(() -> parseCredentials("package=client.p12"))
        .hasMessageStartingWith("package: the file is not a TAK data package");
    assertThatThrownBy(() -> parseCredentials("certificate=truststore-root.p12"))
        .hasMessageStartingWith("certificate: both a certificate and its private key");
    assertThatThrownBy(() -> parseCredentials("certificate=leaf.pem key=plain.key"))
        .hasMessageStartingWith("truststore: name the file");
  }
}
