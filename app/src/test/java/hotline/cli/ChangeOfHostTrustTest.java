package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import hotline.api.query.LineApi;
import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.node.config.NodeConfigFile;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a change of host loses no suspension, and cannot lower the version of the rules. */
@GateTest
@Timeout(400)
class ChangeOfHostTrustTest {
  private ThreePartyLine line;

  @BeforeEach
  void foundLine(@TempDir Path temp) throws IOException {
    line = new ThreePartyLine(temp);
    line.found();
    line.run("south", "status restore Open");
    for (String party : List.of("south", "east")) {
      line.await(
          party,
          "South's confirmed status",
          api ->
              south(api).state() == PartyState.IN_FORCE
                  && api.line().record().confirmedSize() == api.line().record().size());
    }
    line.stop("north");
  }

  @AfterEach
  void stopNodes() throws IOException {
    line.close();
  }

  @Test
  @LongTest
  @RealTime
  void suspensionThatTheOldHostClaimedToRefuseSurvives() throws Exception {
    HttpsServer oldHost = answerAsNorth(409);
    try {
      line.await("south", "an empty outbox", api -> api.line().outbox().waiting() == 0);
      Cli.CommandResult _ = Cli.run("status suspend Incident --data", line.path("south"));
      line.await("east", "the suspension", ChangeOfHostTrustTest::showsSuspension);
      line.stop("south", "east");
    } finally {
      oldHost.stop(0);
    }

    String terms = makeSouthTheHost();
    line.run("east", "line continue", line.file("south.line"));
    line.start("south", "east");
    line.await(
        "east", "the warning", _ -> !line.warnings("east", "former-suspension-south").isEmpty());
    line.sign(terms, "east");

    line.await(
        "east", "the recorded suspension", api -> south(api).state() == PartyState.SUSPENDED);
    line.await(
        "east", "the warning's end", _ -> line.warnings("east", "former-suspension").isEmpty());
    assertThat(line.api("east").record().entries(0, 100))
        .as("South's recorded status is not repeated")
        .filteredOn(each -> each.kind().equals("STATUS") && each.party().equals("south"))
        .hasSize(1);
  }

  @Test
  void newLineWithOlderRulesIsRefused() throws IOException {
    line.stop("south", "east");
    line.run("south", "line continue --prepare --host south --out", line.path("south.line"));
    byte[] file = Files.readAllBytes(line.path("south.line"));
    // The file is the CBOR array ["south", [rules, ...], ...].
    assertThat(file[8]).isGreaterThanOrEqualTo((byte) 2);
    file[8] = 1;
    Files.write(line.path("south.line"), file);

    assertThat(line.refusal("east", "line continue", line.file("south.line")))
        .contains("back from rules 4 to rules 1");
  }

  /** Listens in the place of the stopped host, and answers every call with the given status. */
  private HttpsServer answerAsNorth(int status) throws IOException, GeneralSecurityException {
    String pem = Files.readString(line.path("north/tls/node.pem"));
    PrivateKey key =
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(pemBlock(pem, "PRIVATE KEY")));
    Certificate certificate =
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pemBlock(pem, "CERTIFICATE")));
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("north", key, new char[0], new Certificate[] {certificate});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    Path south = line.path("south");
    URI address =
        Objects.requireNonNull(
                NodeConfigFile.readFrom(south).toNodeConfig(south).peers().get("north"))
            .getFirst();
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(address.getHost(), address.getPort()), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] _ = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, -1);
          }
        });
    server.start();
    return server;
  }

  private static byte[] pemBlock(String pem, String label) {
    String rest = pem.split("-----BEGIN " + label + "-----", 2)[1];
    return Base64.getMimeDecoder().decode(rest.substring(0, rest.indexOf("-----END")));
  }

  private String makeSouthTheHost() {
    return line.run("south", "line continue --json --host south --out", line.path("south.line"))
        .outputAsJson()
        .get("terms")
        .asString();
  }

  private static boolean showsSuspension(LineApi api) {
    return south(api).state() == PartyState.SUSPENDED
        || api.unrecordedStatements().unrecorded().stream()
            .anyMatch(Unrecorded::announcesSuspension);
  }

  private static Views.PartyStatus south(LineApi api) {
    return api.line().parties().stream()
        .filter(each -> each.party().equals("south"))
        .findFirst()
        .orElseThrow();
  }
}
