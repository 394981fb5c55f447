package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.api.query.LineApi;
import hotline.testkit.InBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads a list of points on the page, and says which of them are airfields. */
@InBrowser
class OwnPointsBrowserTest {
  @Test
  void listIsAskedAboutAndOnePointIsCorrected(@TempDir Path folder) throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      LineApi north = line.startNode(line.northData).api();
      Path list =
          Files.writeString(
              line.scratchFile("strips.csv"),
              "name,lat,lon,elevation (ft)\nKinyeti,3.95,32.91,10456\nPibor,6.79,33.13,1350\nYida,10.1,30.09,\n");

      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser desk = OfficerBrowser.open(browser, line.northData)) {
        desk.page().setViewportSize(1_366, 768);
        desk.navigateTo("/points").click(desk.locateAll("summary:text-is('Load a list')"));
        desk.locateAll("input[name=file]").setInputFiles(list);
        desk.click(desk.locateAll("button:text-is('Load a list')"));
        desk.awaitText("main", "Are these points airfields?").screenshot("points-question");
        desk.pressButton("Yes, they are airfields").awaitText("main", "Airfield, 1350 ft");
        desk.click(desk.locateAll("tr:has-text('Kinyeti') [name=airfield]"))
            .awaitText("main", "Mark as airfield");
        desk.click(desk.locateAll("main a:has-text('Yida')"));
        desk.locateAll("input[name=airfield]:checked").waitFor();
        desk.fillField("elevation", "1400 ft").screenshot("points-airfields");
        desk.pressButton("Save").awaitText("main", "Airfield, 1400 ft");

        assertThat(north.points().listedPoints("", 0, 10).points())
            .map(it -> it.name() + " " + it.airfield())
            .containsExactly("Kinyeti false", "Pibor true", "Yida true");
        assertThat(desk.takeErrors()).isEmpty();
      }
    }
  }
}
