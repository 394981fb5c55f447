package hotline.cli.keys;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.Cli;
import hotline.cli.UpCommand;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the procedure in docs/operations/accounts.md for setting up officers' accounts. */
@GateTest
class OfficerCommandsTest {
  @TempDir private Path dataDirectory;

  @Test
  void guessableOrListedPasswordIsRefused() throws IOException {
    Path password = Files.writeString(dataDirectory.resolve("anna.txt"), "password1234\n");
    var options = new Cli.ArgumentGroup("--password-file", password, "--data", dataDirectory);
    assertThat(runExpectingRefusal("officer add anna --role supervisor", options).err())
        .contains("easy to guess");
    assertThat(Accounts.inDataFolder(dataDirectory).listAll()).isEmpty();
    runSuccessfully("officer add anna --role supervisor --data", dataDirectory);
    assertThat(runExpectingRefusal("officer password anna", options).err())
        .contains("easy to guess");

    Files.writeString(password, "correct horse battery\n");
    Files.copy(password, dataDirectory.resolve("blocked-passwords.txt"));
    assertThat(
            runExpectingRefusal(
                    "officer password anna --password-file", password, "--data", dataDirectory)
                .err())
        .contains("forbidden passwords");
  }

  @Test
  void signOutEndsTheSessionsOfOneAccountOrOfAll() throws IOException {
    runSuccessfully("officer add anna --role officer --data", dataDirectory);
    runSuccessfully("officer add boris --role officer --data", dataDirectory);
    List<String> initial = sessionStamps();
    runSuccessfully("officer sign-out anna --data", dataDirectory);
    List<String> afterOne = sessionStamps();
    assertThat(afterOne).endsWith(initial.getLast());
    assertThat(afterOne.getFirst()).isNotEqualTo(initial.getFirst());
    assertThat(runSuccessfully("officer sign-out --all --data", dataDirectory).out())
        .doesNotContain("disabled");
    assertThat(sessionStamps()).doesNotContainAnyElementsOf(afterOne);
  }

  private List<String> sessionStamps() throws IOException {
    return Accounts.inDataFolder(dataDirectory).listAll().stream()
        .map(Account::sessionInvalidationStamp)
        .toList();
  }

  @Test
  void startPrintsNoOneTimeLinkIfSingleSignOnIsConfigured() throws IOException {
    Files.writeString(
        dataDirectory.resolve("hotline.toml"), "[sso]\nissuer = 'https://id.example'");
    assertThat(UpCommand.signInInstructions(dataDirectory, "http://here", true, () -> "LINK"))
        .startsWith("page  http://here/sign-in\n");
  }

  @Test
  void accountIsAddedChangedAndDisabled() throws IOException {
    assertThat(runSuccessfully("officer list --data", dataDirectory).out())
        .contains("No officers are set up");
    assertThat(UpCommand.signInInstructions(dataDirectory, "http://here", true, () -> "LINK"))
        .isEqualTo("page  LINK");
    Path password = dataDirectory.resolve("anna.txt");
    Files.writeString(password, "correct horse battery\n");
    assertThat(
            runSuccessfully(
                    "officer add --data",
                    dataDirectory,
                    "anna --officer",
                    singleArgument("Anna K."),
                    "--role officer --password-file",
                    password)
                .out())
        .contains("Anna K.", "may sign in");
    assertThat(UpCommand.signInInstructions(dataDirectory, "http://here", true, () -> "LINK"))
        .as("the output of `up` contains no link that bypasses the sign-in")
        .startsWith("page  http://here/sign-in\n")
        .contains("hotline page --data " + dataDirectory)
        .doesNotContain("LINK");
    assertThat(runExpectingRefusal("officer add --data", dataDirectory, "anna --role viewer").err())
        .contains("already");
    assertThat(
            runExpectingRefusal("officer add --data", dataDirectory, "boris --role emperor").err())
        .contains("choose one of officer, supervisor");
    assertThat(
            runExpectingRefusal("officer add --data", dataDirectory, "Boris --role viewer").err())
        .contains("lower-case letters");
    assertThat(
            runExpectingRefusal(
                    "officer add --data",
                    dataDirectory,
                    "boris --role viewer --officer",
                    singleArgument("Boris\u202e"))
                .err())
        .contains("invisible characters");
    runSuccessfully("officer role --data", dataDirectory, "anna supervisor");
    String secret = runSuccessfully("officer totp --data", dataDirectory, "anna").out();
    assertThat(secret).contains("otpauth://totp/", "not shown again");
    assertThat(runSuccessfully("officer list --data", dataDirectory).out())
        .contains("supervisor", "required")
        .doesNotContain("correct horse");
    Files.writeString(password, "too short\n");
    assertThat(
            runExpectingRefusal(
                    "officer password --data", dataDirectory, "anna --password-file", password)
                .err())
        .contains("12 to 200");
    runSuccessfully("officer disable --data", dataDirectory, "anna");
    assertThat(runSuccessfully("officer list --data", dataDirectory).out()).contains("disabled");
    assertThat(runExpectingRefusal("officer disable --data", dataDirectory, "nobody").err())
        .contains("no account");
    assertThat(runSuccessfully("officer audit --data", dataDirectory).out())
        .contains("added", "role-supervisor", "code", "disabled", "command-line");
  }
}
