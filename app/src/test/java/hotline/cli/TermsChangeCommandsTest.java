package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that change the terms, and those for the third parties that terms name. */
@LongTest
@RealTime
class TermsChangeCommandsTest {
  @TempDir private static Path temp;
  private static TwoPartyLine line;
  private static Path northDir;
  private static Path southDir;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms();
    northDir = line.northData;
    southDir = line.southData;
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  @Test
  void termsAreChangedVetoedWithdrawnAndReplaced() throws IOException {
    Path wide = temp.resolve("wide.cbor");
    assertThat(
            runSuccessfully("terms change --horizontal 9NM --data", northDir, "--out", wide).out())
        .contains("9 NM or 1000 ft (was: 5 NM or 1000 ft)", "wrote ");
    runSuccessfully("terms propose --lapses 2030-01-01T00:00Z --data", northDir, wide);
    String first = awaitProposedTermsHash(southDir);
    assertThat(runSuccessfully("terms diff --data", southDir, first.substring(0, 12)).out())
        .contains("now   5 NM", "then  9 NM")
        .doesNotContain("Zone");
    Path saved = temp.resolve("saved.cbor");
    runSuccessfully("terms save --data", southDir, first, "--out", saved);
    assertThat(saved).hasSameBinaryContentAs(wide);
    runSuccessfully(
        "terms refuse --scope east --reason",
        singleArgument("Too wide."),
        "--data",
        southDir,
        first);
    awaitJson(northDir, "terms ended", all -> TwoPartyLine.hasElementWithField(all, "hash", first));
    assertThat(runSuccessfully("terms ended --data", northDir).out())
        .contains("refused", "lapses 2030-01-01", "of east: Too wide.");
    assertThat(runSuccessfully("terms diff --data", northDir, first).out()).contains("then  9 NM");
    assertThat(runExpectingRefusal("terms sign --data", southDir, first).err()).contains(first);
    Path other = temp.resolve("other.cbor");
    runSuccessfully("terms change --category relief --data", northDir, "--out", other);
    runSuccessfully("terms propose --data", northDir, other);
    String second = awaitProposedTermsHash(northDir);
    runSuccessfully("terms withdraw --data", northDir, second);
    awaitJson(
        northDir,
        "terms ended",
        all -> TwoPartyLine.hasElementWithField(all, "state", "WITHDRAWN"));
    Path good = temp.resolve("good.cbor");
    runSuccessfully(
        "terms change --seats north=delegate,legal --vertical 1200 --data",
        northDir,
        "--out",
        good,
        "--third-party",
        singleArgument("relief=Relief flights"),
        "--point",
        singleArgument("zurich=Zurich airport=47.4581 N 8.5481 E"));
    runSuccessfully("terms propose --data", northDir, good);
    String third = awaitProposedTermsHash(southDir);
    assertThat(runExpectingRefusal("terms begin --data", southDir, third).err())
        .contains("(terms-not-agreed)");
    runSuccessfully("terms sign --data", southDir, third);
    for (Path data : new Path[] {northDir, southDir}) {
      awaitJson(data, "terms show", all -> all.get(0).get("hash").asString().equals(third));
    }
    assertThat(Cli.run("terms change --zone nowhere --data", northDir, "--out", good).code())
        .isEqualTo(ExitCode.USAGE);
    checkThirdPartyCommands();
  }

  private static String awaitProposedTermsHash(Path data) {
    return awaitJson(
            data, "terms show", all -> TwoPartyLine.hasElementWithField(all, "state", "PROPOSED"))
        .valueStream()
        .filter(each -> each.get("state").asString().equals("PROPOSED"))
        .map(each -> each.get("hash").asString())
        .findFirst()
        .orElseThrow();
  }

  /** Tests the commands for the third parties that the new terms name. */
  private static void checkThirdPartyCommands() {
    runSuccessfully("third-party reach --data", southDir, "relief can");
    runSuccessfully(
        "third-party reach --data", northDir, "relief cannot", singleArgument("No radio."));
    runSuccessfully(
        "notice declare --category transit --label RELEASED --floor FL310 --ceiling FL330",
        "--start 2030-05-01T10:00Z --end 2030-05-01T10:30Z --radius 5NM --release relief --data",
        northDir,
        "--at",
        singleArgument("46.3 N 6.5 E"));
    String notice =
        runForJson(northDir, "notice list")
            .valueStream()
            .filter(each -> each.get("label").asString("").equals("RELEASED"))
            .map(each -> each.get("reference").asString())
            .findFirst()
            .orElseThrow();
    awaitJson(
        southDir, "notice list", all -> TwoPartyLine.hasElementWithField(all, "reference", notice));
    assertThat(runSuccessfully("notice show --data", southDir, notice).out())
        .contains("release to relief");
    runSuccessfully("third-party relay --data", southDir, "relief handed-on --notice", notice);
    runSuccessfully(
        "third-party relay --data", southDir, "relief confirmed Read. --notice", notice);
    awaitOutput(northDir, "third-party relays", shown -> shown.contains("CONFIRMED"));
    assertThat(runSuccessfully("third-party relays --data", northDir).out())
        .contains("confirmed", "Read.", notice);
    awaitOutput(northDir, "third-party list", shown -> shown.contains("\"CAN\""));
    assertThat(runSuccessfully("third-party list --data", northDir).out())
        .contains("Relief flights", "cannot", "No radio.");
    assertThat(runExpectingRefusal("third-party reach --data", northDir, "nobody can").err())
        .contains("(third-party-unknown)");
    assertThat(Cli.run("third-party relay --data", southDir, "relief confirmed").code())
        .isEqualTo(ExitCode.USAGE);
  }

  /** Waits until the JSON output of a command satisfies a condition. */
  private static void awaitOutput(Path data, String command, Predicate<String> condition) {
    awaitJson(data, command, shown -> condition.test(shown.toString()));
  }
}
