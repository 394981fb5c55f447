package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the {@code host machine} commands explain a mistyped address in one message. */
@GateTest
class MachineAddressTest {
  @TempDir private Path temp;
  private Path data;

  @BeforeEach
  void createParty() {
    data = temp.resolve("north");
    var _ =
        Cli.runSuccessfully(
            "party export --disclosure exact --party north --url https://127.0.0.1:1 --peer-listen 127.0.0.1:1 --data",
            data,
            "--out",
            temp.resolve("north.party"));
  }

  @Test
  void addressWithoutHostOrPortIsAUsageError() {
    for (String command : List.of("add", "replace b-1f0c3a77", "list --at")) {
      for (String address : List.of("127.0.0.1", "127.0.0.1:0", ":1")) {
        Cli.CommandResult result = Cli.run("host machine", command, address, "--data", data);
        assertThat(result.code()).as(result.err()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).contains("machine-listen setting, but found: " + address);
      }
    }
  }

  @Test
  void unknownHostNameIsReportedWithoutStackTraces() throws IOException {
    ProcessBuilder builder =
        NodeSubprocess.hotlineProcessBuilder(
            "host", "machine", "list", "--at", "b.invalid:8601", "--data", data.toString());
    // With an empty hosts file, the child process resolves no name and asks no name server.
    builder.command().add(1, "-Djdk.net.hosts.file=" + Files.createFile(temp.resolve("hosts")));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.onExit().join().exitValue()).as(output).isEqualTo(ExitCode.REFUSED);
    assertThat(output)
        .contains("No machine of the host answers at b.invalid:8601")
        .doesNotContain("Exception", "\tat ");
  }
}
