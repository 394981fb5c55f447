package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests that a running node reloads its settings and certificates. */
@Timeout(300)
@GateTest
@RealTime
class ReloadTest {
  private static final Pattern RELOAD_RESULT_PATTERN =
      Pattern.compile("reload was refused|were read again");

  @TempDir private Path temp;

  /**
   * Runs under nohup, because a Java process that inherits an ignored signal needs extra work to
   * receive it.
   */
  @Test
  void sighupReloadsAndSigtermExitsWithZero() throws Exception {
    TwoPartyLine line = new TwoPartyLine(temp);
    Path north = line.northData;
    Path file = north.resolve("hotline.toml");
    Path log = temp.resolve("north.log");
    String good = Files.readString(file);
    NodeSubprocess.ProcessSetup nohup = (process, _) -> process.command().addFirst("nohup");
    try (NodeSubprocess node = new NodeSubprocess("north", north, 1, nohup)) {
      node.start();
      Files.writeString(file, "\n\n# Дежурный\n" + good, Charset.forName("windows-1251"));
      assertThat(reloadRefusalMessage(reloadAndAwaitResult(node)))
          .containsPattern("hotline.toml.*line 3");

      String feed = "[feeds.tower]\nkind = 'sbs'\nat = '" + TwoPartyLine.freeAddress() + "'\n";
      Files.writeString(file, "mode = 'exercise'\n" + good + feed);
      assertThat(reloadRefusalMessage(reloadAndAwaitResult(node)))
          .endsWith("to change these: mode.");
      Files.writeString(file, good);
      assertThat(reloadRefusalMessage(reloadAndAwaitResult(node))).isEmpty();
      assertThat(log).content().contains("changed=false").doesNotContain("urgent-only");
      assertThat(runForJson(north, "feed list"))
          .as("a refused reload applies no part of the settings")
          .isEmpty();

      Files.writeString(file, good + feed);
      assertThat(reloadRefusalMessage(reloadAndAwaitResult(node))).isEmpty();
      awaitJson(
          north,
          "status show",
          shown -> hasElementWithField(shown.at("/line/troubles"), "code", "feed-tower"));
      Files.writeString(file, good);
      assertThat(
              hasElementWithField(
                  reloadAndAwaitResult(node).at("/line/troubles"), "code", "feed-tower"))
          .isFalse();

      assertThat(node.terminate()).isEqualTo(ExitCode.SUCCESS);
      assertThat(north.resolve("api.url")).as("a clean shutdown removes this file").doesNotExist();
      assertThat(north.resolve("reserve")).isNotEmptyFile();
      assertThat(log).content().doesNotContain("ERROR");
    }
  }

  /** Sends SIGHUP, waits until the log shows the result, and returns the node's status. */
  private JsonNode reloadAndAwaitResult(NodeSubprocess node)
      throws IOException, InterruptedException {
    long before = reloadCount();
    node.requestReload();
    Await.atMost(Duration.ofMinutes(2))
        .pollingEvery(Duration.ofMillis(10))
        .until(() -> reloadCount() != before, "the result of the reload in the log");
    return runForJson(node.dataDirectory, "status show");
  }

  private long reloadCount() throws IOException {
    String log = Files.readString(temp.resolve("north.log"), StandardCharsets.ISO_8859_1);
    return RELOAD_RESULT_PATTERN.matcher(log).results().count();
  }

  @Test
  @LongTest
  void newCertificateAuthorityTakesEffectWithoutARestart() throws IOException {
    try (TwoPartyLine line = TwoPartyLine.createWithTls(temp, "127.0.0.1").startBothNodes()) {
      Path tls = line.northData.resolve("tls");
      Path old = Files.move(tls, temp.resolve("old-tls"));
      line.reloadNode(line.northData);
      assertThat(tls).as("a reload does not create a certificate authority").doesNotExist();
      Cli.ArgumentGroup statusWithCa =
          new Cli.ArgumentGroup("status show --json --data", line.northData, "--ca");
      assertThat(
              reloadRefusalMessage(
                  runSuccessfully(statusWithCa, old.resolve("ca.crt")).outputAsJson()))
          .contains("ca.key is missing");

      runSuccessfully("party export --data", line.northData, "--out", line.scratchFile("north"));
      Path key = Files.move(tls.resolve("ca.key"), temp.resolve("new.key"));
      Files.copy(old.resolve("ca.key"), tls.resolve("ca.key"), StandardCopyOption.COPY_ATTRIBUTES);
      line.reloadNode(line.northData);
      assertThat(
              reloadRefusalMessage(
                  runSuccessfully(statusWithCa, old.resolve("ca.crt")).outputAsJson()))
          .contains("is not the key of");

      Files.move(key, tls.resolve("ca.key"), StandardCopyOption.REPLACE_EXISTING);
      line.reloadNode(line.northData);
      assertThat(reloadRefusalMessage(runForJson(line.northData, "status show"))).isEmpty();
      assertThat(Cli.run(statusWithCa, old.resolve("ca.crt")).code())
          .isEqualTo(ExitCode.UNREACHABLE);
      runSuccessfully("party add --data", line.southData, line.scratchFile("north"));
      line.reloadNode(line.southData);
      line.agreeOnFirstTerms();
      String stop = submit(line.northData, "stop");
      awaitJson(
          line.southData, "message alarms", alarms -> hasElementWithField(alarms, "id", stop));
    }
  }

  private static String reloadRefusalMessage(JsonNode status) {
    return status
        .at("/line/troubles")
        .valueStream()
        .filter(each -> each.get("code").asString().equals("not-reloaded"))
        .map(each -> each.get("sentence").asString())
        .findFirst()
        .orElse("");
  }
}
