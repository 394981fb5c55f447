package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that import and export a day plan, and place names, against real nodes. */
@GateTest
class SpreadsheetCommandsTest {
  private static final String PLAN =
      """
      ref;call sign;category;date;start;end;where;radius;floor;ceiling
      1;RLF21;transit;2030-03-04;06:30;07:20;Chur;3 NM;FL080;FL100
      2;RLF22;transit;2030-03-04;09:00;09:40;47.2 N 9.6 E;5 NM;FL080;FL100
      """;

  @TempDir private static Path folder;
  private static TwoPartyLine line;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  @Test
  void planIsDeclaredOnceItsQuestionIsAnsweredAndItsExportImportsUnchanged() throws IOException {
    Path north = line.northData;
    Path plan = Files.writeString(folder.resolve("plan.csv"), PLAN);

    var unanswered = Cli.run("notice import --declare --data", north, plan);
    assertThat(unanswered.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(unanswered.out()).contains("Answer with --map zone=", "Nothing is declared");
    assertThat(runForJson(north, "notice list")).isEmpty();

    runSuccessfully("notice import --declare --map zone=+02:00 --data", north, plan);
    assertThat(awaitJson(north, "notice list", all -> all.size() == 2))
        .extracting(flight -> flight.at("/volumes/0/start").asString())
        .containsExactly("2030-03-04T04:30:00Z", "2030-03-04T07:00:00Z");

    Files.writeString(plan, PLAN.replace("09:40", "09:55"));
    assertThat(runSuccessfully("notice import --declare --data", north, plan).out())
        .contains("UNCHANGED RLF21", ": CHANGED RLF22");
    assertThat(awaitJson(north, "notice list", all -> all.at("/1/version").asInt() == 2))
        .hasSize(2);

    Path export = folder.resolve("day.xlsx");
    runSuccessfully("notice export --day 2030-03-04 --data", north, "--out", export);
    assertThat(runSuccessfully("notice import --data", north, export).out())
        .contains("UNCHANGED RLF21", "UNCHANGED RLF22");
  }

  @Test
  void pointsAreRememberedLoadedListedAndBackedUp() throws IOException {
    Path north = line.northData;
    String plan = "(FPL-HBABC-VG-C172/L-S/S-LSZB0800-N0110A055 DCT WIL DCT-LSZF0025-DOF/300304)";
    Path first = Files.writeString(folder.resolve("first.txt"), plan);
    Path second = Files.writeString(folder.resolve("second.txt"), plan.replace("300304", "300305"));
    runSuccessfully(
        "notice import --remember --map category-default=transit --map point-WIL=4711N00754E --data",
        north,
        first);
    assertThat(runSuccessfully("notice import --data", north, second).out())
        .contains("WIL: from our points (remembered from an import");

    Path list = Files.writeString(folder.resolve("list.csv"), "name,lat,lon\nFRI,46.78,7.22\n");
    assertThat(runSuccessfully("point load --data", north, list).out()).contains("--airfields yes");
    runSuccessfully(
        "point load --replace --airfields yes --data",
        north,
        Files.writeString(list, "name,lat,lon\nSPR,46.47,6.45\n"));
    runSuccessfully("point stretch --data", north, singleArgument("WIL G5 SPR"), "DCT");
    runSuccessfully("point set --elevation 410m --data", north, "PAD", "4700N00800E");
    runSuccessfully("point unmark --data", north, "PAD");
    assertThat(runForJson(north, "point list"))
        .extracting(
            point -> point.get("name").asString() + " " + point.path("airfield").asBoolean(false))
        .containsExactly("PAD false", "SPR true", "WIL false", "WIL G5 SPR false");

    Path backup = folder.resolve("north.zip");
    Path restored = folder.resolve("restored");
    runSuccessfully("backup --plain-text --data", north, "--out", backup);
    runSuccessfully("restore --data", restored, backup);
    assertThat(restored.resolve("points.json"))
        .hasSameTextualContentAs(north.resolve("points.json"));
  }

  @Test
  void distantTownIsRefusedUntilItsCountryIsGiven() {
    String declare =
        "notice declare --category transit --start 2030-01-01T10:00Z --end 2030-01-01T11:00Z"
            + " --floor FL100 --ceiling FL120 --radius 5NM --data";
    Path south = line.southData;

    assertThat(runExpectingRefusal(declare, south, "--at Tromso").err())
        .contains("is known in the line’s area", ", NO”");
    assertThat(runForJson(south, "notice list")).noneMatch(flight -> flight.get("own").asBoolean());
    runSuccessfully(
        "message send warning --data", south, "--at", singleArgument("Tromso, NO"), "Here.");
  }
}
