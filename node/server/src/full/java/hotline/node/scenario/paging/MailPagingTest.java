package hotline.node.scenario.paging;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.ConnectorRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.Await;
import hotline.testkit.FreePort;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.SelfSignedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pages through aiosmtpd, and lets Python's mail package decode the result. The settings are those
 * of the manual, with the server's address and certificate filled in.
 */
@LongTest
@RealTime
class MailPagingTest {
  private static final String PASSWORD = "pässwort %41";
  private static final Await AWAIT =
      Await.atMost(Duration.ofSeconds(60)).pollingEvery(Duration.ofMillis(100));

  /**
   * Serves STARTTLS, TLS and plain SMTP, and STARTTLS at an address that the certificate does not
   * name. It prints each mail as JSON, and refuses the recipient "slow" for the first mail only.
   */
  private static final String SERVER =
      """
      import email, email.policy, json, os, ssl, sys
      from aiosmtpd.controller import Controller
      from aiosmtpd.smtp import AuthResult

      class Handler:
          refused = False

          async def handle_RCPT(self, server, session, envelope, address, options):
              if address.startswith('slow@') and not Handler.refused:
                  Handler.refused = True
                  return '450 try again'
              envelope.rcpt_tos.append(address)
              return '250 OK'

          async def handle_DATA(self, server, session, envelope):
              mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
              line = json.dumps({'to': envelope.rcpt_tos, 'headers': mail.keys(),
                  'id': mail['Message-ID'], 'subject': mail['Subject'], 'body': mail.get_content(),
                  'signedIn': bool(session.authenticated)})
              # Each server has its own thread, and print() could interleave their lines.
              os.write(1, (line + '\\n').encode())
              return '250 OK'

      def check(server, session, envelope, mechanism, login):
          right = login.login == b'hotline' and login.password == 'p\\xe4sswort %41'.encode()
          return AuthResult(success=right, handled=False)

      tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
      tls.load_cert_chain(sys.argv[1], sys.argv[2])
      starttls, implicit, plain = map(int, sys.argv[3:])
      for host in '127.0.0.1', '127.0.0.2':
          Controller(Handler(), host, starttls, tls_context=tls, require_starttls=True,
                     authenticator=check, auth_required=True, ready_timeout=30).start()
      Controller(Handler(), '127.0.0.1', implicit, ssl_context=tls, authenticator=check,
                 auth_require_tls=False, ready_timeout=30).start()
      Controller(Handler(), '127.0.0.1', plain, ready_timeout=30).start()
      print('ready', flush=True)
      sys.stdin.read()
      """;

  @TempDir Path folder;

  @Test
  void mailIsSentOnlyOverVerifiedTlsAndTextFromAnotherPartyStaysInTheBody() throws Exception {
    int starttls = FreePort.next();
    int implicit = FreePort.next();
    int plain = FreePort.next();
    Process server = startServer(starttls, implicit, plain);
    try (TwoNodes line = TwoNodes.inRealTime(folder)) {
      AWAIT.until(() -> Files.readString(folder.resolve("mails")).contains("ready"), "aiosmtpd");
      Files.writeString(line.dataFolder(NORTH).resolve("mail.secret"), PASSWORD + "\n");
      Files.writeString(line.dataFolder(NORTH).resolve("wrong.secret"), "wrong\n");
      String trusted = "ca-file = '" + folder.resolve("cert.pem") + "'\n";
      String quiet = "alarms = ['call']\n";
      String good = "127.0.0.1:" + starttls;
      line.northConnectors =
          ManualSettings.parse(
              String.join(
                  "\n",
                  settings("mail", good) + trusted,
                  settings("russian", "localhost:" + implicit).replace("duty@", "slow@")
                      + trusted
                      + "security = 'tls'\nlanguage = 'ru'\ndetails = true",
                  settings("untrusted", good) + quiet,
                  settings("misnamed", "127.0.0.2:" + starttls) + trusted + quiet,
                  settings("downgraded", "127.0.0.1:" + plain) + trusted + quiet,
                  settings("wrong", good).replace("mail.secret", "wrong.secret") + trusted + quiet,
                  settings("local", "127.0.0.1:" + plain).replaceAll("(username|password-).*", "")
                      + quiet
                      + "security = 'none'"));
      line.start().agreeOnTerms();
      for (String name : List.of("untrusted", "misnamed", "downgraded")) {
        assertThat(test(line, name).sentence()).as(name).contains("No secure connection");
      }
      assertThat(test(line, "wrong").sentence()).contains("refused access (SMTP 535)");
      assertThat(mails("")).isEmpty();
      assertSucceeded(test(line, "local"));
      assertThat(mails("Test of")).hasSize(1);
      assertStopIsPaged(line);
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  private void assertStopIsPaged(TwoNodes line) throws IOException {
    var stop = MessageRequest.Send.toAll(MessageKind.STOP, "Стой\n.\nBcc: x@example.org", "ru");
    String id = Objects.requireNonNull(assertSucceeded(line.south().submit(stop)).id());
    AWAIT.until(() -> mails("STOP from south").size() == 1, "the page");
    JsonNode page = mails("STOP from south").getFirst();
    assertThat(page.get("to")).hasToString("[\"duty@example.org\",\"supervisor@example.org\"]");
    assertThat(page.get("signedIn").asBoolean()).isTrue();
    assertThat(page.get("body").asString()).contains("Nobody has").doesNotContain("Bcc");

    AWAIT.until(() -> mails("STOP от south").size() == 2, "the retry for one recipient");
    List<JsonNode> russian = mails("STOP от south");
    assertThat(russian.stream().map(each -> each.get("to").toString()))
        .containsExactly("[\"supervisor@example.org\"]", "[\"slow@example.org\"]");
    assertThat(russian.getFirst().get("id")).isEqualTo(russian.getLast().get("id"));
    assertThat(russian.getFirst().get("body").asString()).contains("Стой . Bcc: x@example.org");
    assertThat(russian.getFirst().get("headers")).isEqualTo(page.get("headers"));

    assertSucceeded(line.north().submit(new MessageRequest.Accept(id, "duty", "Zoë")));
    AWAIT.until(() -> !mails("Acknowledged: STOP").isEmpty(), "the report");
    assertThat(mails("Acknowledged: STOP").getFirst().get("body").asString()).contains("by Zoë");
  }

  private static String settings(String name, String server) throws IOException {
    return ManualSettings.blocks("Mail", "toml")
        .getFirst()
        .replace("connectors.mail", "connectors." + name)
        .replace("mail.example.org:587", server);
  }

  private static Reply test(TwoNodes line, String name) {
    return line.north().submit(new ConnectorRequest.Test(name));
  }

  private List<JsonNode> mails(String subjectPrefix) throws IOException {
    return Files.readAllLines(folder.resolve("mails")).stream()
        .filter(each -> each.endsWith("}"))
        .map(JsonMapper.shared()::readTree)
        .filter(each -> each.get("subject").asString().startsWith(subjectPrefix))
        .toList();
  }

  private Process startServer(int starttls, int implicit, int plain) throws Exception {
    var _ = SelfSignedCertificate.createSslContext(folder);
    char[] password = "for-tests".toCharArray();
    KeyStore store = KeyStore.getInstance(folder.resolve("loopback.p12").toFile(), password);
    return new ProcessBuilder(
            System.getenv().getOrDefault("PYTHON", "/usr/bin/python3"),
            "-c",
            SERVER,
            writePem("cert.pem", "CERTIFICATE", store.getCertificate("loopback").getEncoded()),
            writePem("key.pem", "PRIVATE KEY", store.getKey("loopback", password).getEncoded()),
            Integer.toString(starttls),
            Integer.toString(implicit),
            Integer.toString(plain))
        .redirectOutput(folder.resolve("mails").toFile())
        .redirectError(folder.resolve("aiosmtpd.log").toFile())
        .start();
  }

  private String writePem(String name, String label, byte[] bytes) throws IOException {
    String encoded = Base64.getMimeEncoder().encodeToString(bytes);
    String pem = "-----BEGIN " + label + "-----\n" + encoded + "\n-----END " + label + "-----\n";
    return Files.writeString(folder.resolve(name), pem).toString();
  }
}
