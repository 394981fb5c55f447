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
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests editing the first and the next terms as a sheet file. */
@LongTest
@RealTime
class SheetCommandsTest {
  @TempDir private Path temp;

  private static Path replaceInFile(Path file, String from, String to) throws IOException {
    String text = Files.readString(file);
    assertThat(text).contains(from);
    return Files.writeString(file, text.replace(from, to));
  }

  private static String proposeAndSign(TwoPartyLine line, Path sheet) {
    runSuccessfully("terms propose --data", line.northData, sheet);
    JsonNode all =
        awaitJson(
            line.southData,
            "terms show",
            terms -> TwoPartyLine.hasElementWithField(terms, "state", "PROPOSED"));
    String hash = all.get(all.size() - 1).get("hash").asString();
    runSuccessfully("terms sign --data", line.southData, hash);
    for (Path data : new Path[] {line.northData, line.southData}) {
      awaitJson(data, "terms show", terms -> terms.get(0).get("hash").asString().equals(hash));
    }
    return hash;
  }

  @Test
  void firstAndNextTermsAreEditedCheckedAndProposed() throws IOException {
    Path first = temp.resolve("first.toml");
    Path next = temp.resolve("next.toml");
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes()) {
      runSuccessfully("terms sheet --data", line.northData, "--out", first);
      replaceInFile(first, "reply-by = \"1 min\"", "reply-by = \"90 s\"");
      replaceInFile(
          first, "zones = []", "zones = [\"east = East = 46 N 9 E; 47 N 9 E; 47 N 10 E\"]");
      proposeAndSign(line, first);
      runSuccessfully("terms sheet --data", line.northData, "--out", next);
      assertThat(Files.readString(next))
          .contains("# Terms 2, drafted from those in force.", "reply-by = \"90 s\"")
          .contains("\"east = East = 46 N 9 E; 47 N 9 E; 47 N 10 E\",");
      assertThat(runSuccessfully("terms sheet --data", line.northData).out())
          .isEqualToNormalizingNewlines(Files.readString(next));
      assertThat(runSuccessfully("terms check --data", line.northData, next).out())
          .contains("not proposed", "No clause differs.");
      replaceInFile(
          next, "area = []", "area = [\"45 N 5 E\", \"48 N 5 E\", \"48 N 11 E\", \"45 N 11 E\"]");
      replaceInFile(
          next, "lines = []", "lines = [\"rhine = The Rhine = line = 46 N 9.5 E; 47 N 9.5 E\"]");
      replaceInFile(next, "keep-private = \"366 days\"", "keep-private = \"400 days\"");
      assertThat(runSuccessfully("terms check --data", line.northData, next).out())
          .contains("16 Area", "17 Line rhine", "25 Minimum retention", "private data 400 days");
      assertMistakesAreReported(line, next);
      String hash = proposeAndSign(line, next);
      assertThat(runForJson(line.southData, "terms show").get(0).toString())
          .contains("Line rhine", hash);
      assertThat(runExpectingRefusal("terms propose --data", line.northData, next).err())
          .contains("refused (sheet-stale)", "Start a new draft.");
      assertOptionsChangeClauses(line);
    }
  }

  /** Checks that every invalid clause is reported and that nothing is proposed. */
  private void assertMistakesAreReported(TwoPartyLine line, Path good) throws IOException {
    Path bad = temp.resolve("bad.toml");
    Files.copy(good, bad);
    replaceInFile(bad, "accept-by = \"30 s\"", "accept-by = 30");
    replaceInFile(bad, "languages = [", "languages = [\"English\", ");
    Cli.CommandResult checked = Cli.run("terms check --data", line.northData, bad);
    assertThat(checked.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(checked.out())
        .contains("15.2 accept-by: “30”: Give a duration with its unit", "20 languages: “English”")
        .doesNotContain("not proposed", "area", "lines");
    assertThat(runExpectingRefusal("terms propose --data", line.northData, bad).err())
        .contains("refused (terms-invalid)", "15.2 accept-by", "(and 1 more)");
    for (String invalid :
        new String[] {"reply-by = [", "[reply-by]\nx = 1", "reply-by = \"a\nb\""}) {
      Files.writeString(bad, invalid);
      Cli.CommandResult result = Cli.run("terms propose --data", line.northData, bad);
      assertThat(result.code()).as(invalid).isEqualTo(ExitCode.REFUSED);
      assertThat(result.err()).contains("is not a valid sheet of terms: ");
    }
    Files.writeString(bad, "reply-bye = \"1 s\"");
    assertThat(Cli.run("terms check --data", line.northData, bad).out())
        .contains("reply-bye: No clause of the sheet has this name.");
  }

  /** Checks that any clause can be changed with a command line option. */
  private void assertOptionsChangeClauses(TwoPartyLine line) {
    Path out = temp.resolve("next.cbor");
    assertThat(
            runSuccessfully(
                    "terms change --set buffer-time=45s --set agree-offer=north --data",
                    line.northData,
                    "--out",
                    out,
                    "--add",
                    singleArgument("zones=west = West = 46 N 6 E; 47 N 6 E; 47 N 7 E"),
                    "--without rhine")
                .out())
        .contains("7.2 Buffers", "18 Who must agree on an offer: north (was: every party)")
        .contains("Zone west", "Line rhine: removed");
    Cli.CommandResult misspelt =
        Cli.run("terms change --without rhein --data", line.northData, "--out", out);
    assertThat(misspelt.code()).isEqualTo(ExitCode.USAGE);
    assertThat(misspelt.err()).contains("--without", "rhein");
    Cli.CommandResult invalid =
        Cli.run("terms change --set liars=9 --set host=", "--data", line.northData, "--out", out);
    assertThat(invalid.code()).isEqualTo(ExitCode.USAGE);
    assertThat(invalid.err()).contains("21 liars: ", "4 host: Give one value.");
  }
}
