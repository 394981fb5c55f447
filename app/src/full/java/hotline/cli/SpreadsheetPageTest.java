package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Playwright;
import hotline.testkit.DtedWriter;
import hotline.testkit.InBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests importing cells that are pasted from a spreadsheet, against real nodes with terrain. */
@InBrowser
class SpreadsheetPageTest {
  /** The times have no zone and the rows have no category, so the page must ask for both. */
  private static final String CELLS =
      """
      call sign|date|start|end|where|radius|floor|ceiling|passengers
      HELI1|2030-03-04|06:30|07:20|47.3 N 8.5 E|3 NM|GND|800 ft AGL|Four nurses
      HELI2|2030-03-04|09:00|09:40|47.7 N 8.8 E|2 NM|GND|500 ft AGL|2
      """
          .replace('|', '\t');

  @Test
  void pastedCellsAreDeclaredAfterTheQuestionsAndAConflictShowsTheGround(@TempDir Path folder)
      throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      Path tiles = folder.resolve("dted");
      DtedWriter.write(tiles, 47, 8, (column, _) -> 400 + column);
      Files.writeString(
          line.northData.resolve("hotline.toml"),
          "\n[terrain]\nfolder = \"" + tiles + "\"\n",
          StandardOpenOption.APPEND);
      line.startBothNodes().agreeOnFirstTerms();
      runSuccessfully(
          "notice declare --category patrol --start 2030-03-04T06:50Z --end 2030-03-04T08:00Z",
          "--radius 4NM --floor",
          singleArgument("2500 ft AMSL"),
          "--ceiling",
          singleArgument("3500 ft AMSL"),
          "--at",
          singleArgument("47.3 N 8.55 E"),
          "--data",
          line.southData);
      TwoPartyLine.awaitJson(line.northData, "notice list", all -> all.size() == 1);

      try (OfficerBrowser desk =
          OfficerBrowser.open(OfficerBrowser.launchChromium(playwright), line.northData)) {
        desk.navigateTo("/notices/import").click(desk.locateAll("main summary"));
        desk.fillField("pasted", CELLS).screenshot("sheet-pasted");
        desk.pressButton("Read the text").awaitText("main", "Questions about this sheet");
        desk.screenshot("sheet-questions");
        assertThat(desk.textOf("main")).doesNotContain("Cannot be declared", "Nothing sent yet");
        assertThat(desk.textOf("main .sheet-cells")).contains("Not read", "Four nurses");
        assertThat(desk.locateAll("main .sheet-cells mark").first().innerText()).contains("06:30");
        assertThat(desk.locateAll("#unread-columns input:checked").count()).isOne();
        desk.fillField("map-zone", "UTC");
        desk.locateAll("main select[name=map-category-default]").selectOption("transit");
        desk.pressButton("Apply to all items").awaitText("#row-counts", "New: 2");
        desk.screenshot("sheet-rows");
        desk.awaitText("#ticked-flights", "2 exact · 0 broad");
        desk.locateAll("input[name=keys]").first().uncheck();
        desk.awaitText("#ticked-flights", "1 exact · 0 broad");
        desk.locateAll("input[name=keys]").first().check();
        assertThat(desk.textOf("main")).doesNotContain("Questions about this sheet");

        desk.pressButton("Declare 2 flights").awaitText("#row-counts", "Unchanged: 2");
        desk.screenshot("sheet-declared");
        TwoPartyLine.awaitJson(
            line.northData,
            "conflict list",
            all -> TwoPartyLine.hasElementWithField(all, "certainty", "EXACT"));
        desk.navigateTo("/").click(desk.todoItem(": HELI1").locator("h3 a"));
        desk.awaitText("#side-view .side-key", "Highest ground").screenshot("sheet-side-view");
        assertThat(desk.locateAll("#side-view svg .ground polyline").count()).isOne();
        assertTimetableIsCompletedAndItsRemarksAreQuoted(desk);
        assertLegsBecomeOneFlightAfterTheQuestion(desk);
        assertThat(desk.takeErrors()).isEmpty();
      }
    }
  }

  private static void assertLegsBecomeOneFlightAfterTheQuestion(OfficerBrowser desk) {
    desk.navigateTo("/notices/import").click(desk.locateAll("main summary"));
    desk.fillField(
        "pasted",
        """
        Flight No,Category,Date,ETD (UTC),ETA (UTC),From,To,FL
        UN4,transit,2030-03-06,06:00,06:30,47.1N 8.1E,47.9N 8.9E,90
        UN4,transit,2030-03-06,07:00,07:30,47.9N 8.9E,47.1N 8.1E,80
        """);
    desk.pressButton("Read the text").awaitText("main", "Do the aircraft take off and land");
    desk.locateAll("#import-answers select[name=map-ends]").selectOption("ground");
    desk.pressButton("Apply to all items").awaitText("#row-counts", "New: 1");
    desk.awaitText(".as-read .selected", "consists of the rows 2, 3");
  }

  private static void assertTimetableIsCompletedAndItsRemarksAreQuoted(OfficerBrowser desk) {
    desk.navigateTo("/notices/import").click(desk.locateAll("main summary"));
    desk.fillField(
        "pasted",
        """
        Flight No,Category,Date,ETD (UTC),ETA (UTC),Origin,Destination,Remarks
        UN2,transit,2030-03-05,06:00,07:00,HJJJ,HJMK,Vaccines <b>for the clinic
        UN3,transit,2030-03-05,08:00,09:10,EGLL,LFPG,moved to Thursday
        """);
    desk.pressButton("Read the text").awaitText("main", "HJMK = Malakal Airport");
    desk.screenshot("timetable-questions");
    desk.fillField("map-missing-values", "FL100-FL200, 5 NM");
    desk.locateAll("main select[name=map-airports]").selectOption("accept");
    desk.pressButton("Apply to all items").awaitText("#row-counts", "New: 2");
    desk.locateAll("main input[name=keys]").last().scrollIntoViewIfNeeded();
    desk.screenshot("timetable-rows");
    assertThat(desk.locateAll("main input[name=keys]:checked").count()).isZero();
    assertThat(desk.textOf("#import-remarks")).contains("Vaccines <b>").doesNotContain("Thursday");
    desk.pressButton("Accept and remember them").awaitText("#ticked-flights", "1 exact");
    assertThat(desk.locateAll("main tr:has(input[name=keys]:checked)").innerText())
        .contains("UN2", "Vaccines <b>for the clinic");
    desk.awaitText(".as-read .selected", "does not interpret the remark");
  }
}
