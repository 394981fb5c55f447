package hotline.cli;

import static hotline.cli.Cli.run;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests two parties that use TLS on a non-loopback address, set up entirely through the command
 * line.
 */
@Timeout(180)
@LongTest
@RealTime
class SecuredPartiesTest {
  @TempDir private Path temp;
  private TwoPartyLine line;

  @BeforeEach
  void startLine() throws IOException {
    line =
        TwoPartyLine.createWithTls(temp, nonLoopbackAddress()).startBothNodes().agreeOnFirstTerms();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  /** Returns a non-loopback address of this machine, or the loopback address if it has none. */
  private static String nonLoopbackAddress() throws IOException {
    return NetworkInterface.networkInterfaces()
        .flatMap(NetworkInterface::inetAddresses)
        .filter(each -> each instanceof Inet4Address && !each.isLoopbackAddress())
        .map(each -> each.getHostAddress())
        .findFirst()
        .orElse("127.0.0.1");
  }

  private String partyUrl(Path data, String party) {
    for (var each : runForJson(data, "party list").values()) {
      if (each.get("party").asString().equals(party)) {
        return each.get("urls").get(0).asString();
      }
    }
    throw new AssertionError(party);
  }

  @Test
  void exchangedPartyFilesSufficeForMutualTls() throws IOException {
    String stop = submit(line.southData, "stop");
    awaitJson(
        line.northData,
        "message alarms",
        alarms -> alarms.valueStream().anyMatch(each -> each.get("id").asString().equals(stop)));
    awaitJson(
        line.southData,
        "status show",
        shown -> {
          var record = shown.get("line").get("record");
          return record.get("size").asLong() == record.get("confirmedSize").asLong();
        });
    assertThat(runForJson(line.northData, "status show").get("line").get("troubles")).isEmpty();

    String peers = partyUrl(line.southData, "north");
    assertThat(peers).startsWith("https://");
    assertThat(run("record verify --data", line.southData, peers).code())
        .isEqualTo(ExitCode.SUCCESS);
    assertThat(run("record verify --data", line.northData, peers).code())
        .isEqualTo(ExitCode.SUCCESS);
    assertUnreachable("a party that has exchanged files", "record verify", peers);
    String plainUrl = TwoPartyLine.apiAddress(line.southData);
    assertThat(plainUrl).startsWith("http://");
    assertUnreachable("for your own node, give --data", "record verify", plainUrl);
    assertThat(run("record verify --data", line.southData, plainUrl).code())
        .isEqualTo(ExitCode.SUCCESS);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(line.southData)))
        .as("no other account can read the record on the disk")
        .isEqualTo("rwx------");

    String page = TwoPartyLine.apiAddress(line.northData);
    assertThat(page).startsWith("https://");
    Path token = line.northData.resolve("api.token");
    assertThat(runSuccessfully("page --data", line.northData).out())
        .startsWith(page + "/open?ticket=");
    Cli.ArgumentGroup remoteStatus =
        new Cli.ArgumentGroup("status show --node", page, "--token-file", token, "--ca");
    assertThat(runSuccessfully(remoteStatus, line.northData.resolve("tls/ca.crt")).out())
        .contains("Test line");
    assertUnreachable(
        "not from that authority", remoteStatus, line.southData.resolve("tls/ca.crt"));
    assertUnreachable("does not contain a valid certificate", remoteStatus, token);
    Cli.CommandResult withoutCa = run("status show --node", page, "--token-file", token);
    assertThat(withoutCa.code()).isEqualTo(ExitCode.USAGE);
    assertThat(withoutCa.err()).contains("No CA certificate is known");
  }

  private static void assertUnreachable(String expectedError, Object... args) {
    Cli.CommandResult result = run(args);
    assertThat(result.code())
        .as("%s%n%s", result.out(), result.err())
        .isEqualTo(ExitCode.UNREACHABLE);
    assertThat(result.err().lines()).hasSize(1);
    assertThat(result.err()).contains(expectedError).doesNotContain("Exception");
  }
}
