package hotline.cli;

import static hotline.cli.Cli.singleArgument;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Playwright;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans flights in the browser under terms that divide the levels between the parties. */
@InBrowser
class AllocatedLevelsPageTest {
  private static final String CORNERS = "45.8 N 5.9 E;45.8 N 10.5 E;47.9 N 10.5 E;47.9 N 5.9 E";

  private static final String SHEET =
      """
      ref|call sign|category|date|start (UTC)|end (UTC)|from|to|level
      1|NOR7|transit|2030-03-04|06:30|06:45|46.95 N 7.45 E|46.85 N 9.53 E|FL330
      2|NOR8|transit|2030-03-04|09:00|09:15|46.85 N 9.53 E|46.95 N 7.45 E|FL300
      """
          .replace('|', '\t');

  private static void enter(OfficerBrowser desk, String label, String level, String when) {
    desk.navigateTo("/notices/new")
        .fillField("label", label)
        .fillField("where", "Bern to Chur")
        .fillField("levels", level)
        .fillField("when", when)
        .fillField("speed", "420 kt");
  }

  private static String pathOf(Path data, String label) {
    return TwoPartyLine.awaitJson(
            data, "notice list", all -> TwoPartyLine.hasElementWithField(all, "label", label))
        .valueStream()
        .filter(each -> each.get("label").asString("").equals(label))
        .map(each -> "/notices/" + each.get("entity").asString())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void officerIsLedToAnOwnLevel(@TempDir Path folder) throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      line.changeTerms(
          "--zone",
          singleArgument("levels-1=Levels north: FL300-310 FL360-370=" + CORNERS),
          "--zone",
          singleArgument("levels-2=Levels south: FL200-280 FL330-340=" + CORNERS));
      var browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser desk = OfficerBrowser.open(browser, line.northData)) {
        desk.page().setViewportSize(1366, 768);
        enter(desk, "NOR1", "FL330", "+90");
        desk.awaitText("#allocation", "Our nearest eastbound level is FL310").screenshot("form");
        desk.pressButton("Check for conflicts").awaitText("#check", "Free in our levels");
        desk.screenshot("form-checked");
        desk.pressButton("Declare it in our levels").navigateTo(pathOf(line.northData, "NOR1"));
        assertThat(desk.textOf("main")).contains("FL310").doesNotContain("levels of South");

        enter(desk, "NOR2", "FL330", "+180");
        desk.awaitText("#allocation", "FL330").locateAll("#flight button.go").first().click();
        desk.navigateTo(pathOf(line.northData, "NOR2")).screenshot("flight");
        desk.pressButton("Find a free level of ours").awaitText("main", "Move it 2000 ft down");
        desk.screenshot("flight-found");
        desk.pressButton("Move it 2000 ft down").awaitText("main", "FL310");

        enter(desk, "NOR3", "FL250", "+270");
        desk.awaitText("#check", "Check it 6000 ft up (FL310)");
        desk.locateAll("#flight button.go").first().click();
        String far = pathOf(line.northData, "NOR3");
        desk.navigateTo("/flights").awaitText("main", "in another party’s levels");
        desk.navigateTo(far).screenshot("flight-beyond-limit");
        desk.click(desk.locateAll("[data-key=levels] a.btn")).awaitText("main", "NOT AMENDED YET");
        assertThat(desk.locateAll("[name=levels]").first().inputValue()).isEqualTo("FL310");

        desk.navigateTo("/notices/import").click(desk.locateAll("main summary"));
        desk.fillField("pasted", SHEET).pressButton("Read the text").screenshot("import");
        desk.click(desk.locateAll(".import-table .remark:has-text('In others’ levels')"));
        desk.awaitText(".as-read .selected", "FL330 is in the levels of South");
        desk.screenshot("import");

        desk.navigateTo("/status").unfold("Condition, zone or time");
        desk.click(desk.locateAll("#other-status details summary").first());
        desk.locateAll("#other-status [name=floor1]").fill("FL300");
        desk.locateAll("#other-status [name=ceiling1]").fill("FL310");
        desk.awaitText("main", "enter FL290–FL320").screenshot("condition");
        assertThat(desk.takeErrors()).isEmpty();

        try (OfficerBrowser other = OfficerBrowser.open(browser, line.southData)) {
          other.page().setViewportSize(1366, 768);
          other.navigateTo(far).awaitText("#allocation", "in our levels").screenshot("theirs");
        }
      }
    }
  }
}
