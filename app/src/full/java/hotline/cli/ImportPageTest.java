package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.FilePayload;
import hotline.testkit.InBrowser;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests importing an airspace file in a browser without JavaScript, against a real node. */
@InBrowser
class ImportPageTest {
  private static final String OPENAIR_FILE_CONTENT =
      """
      AC R
      AN Sector
      AL GND
      AH 4500ft MSL
      V X=47:20:00 N 008:30:00 E
      DP 47:20:00 N 008:30:00 E
      DA 20,0,120
      AC Q
      AN Far
      AL FL50
      AH FL95
      V X=46:30:00 N 006:00:00 E
      DC 10
      AC Q
      AN Low
      AL GND
      AH 500ft AGL
      V X=47:00:00 N 008:00:00 E
      DC 5
      """;

  @Test
  void fileIsUploadedMappedPreviewedAndDeclaredOnAPhone(@TempDir Path folder) throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        Playwright playwright = OfficerBrowser.createPlaywright();
        OfficerBrowser desk =
            OfficerBrowser.openWithoutScripts(
                OfficerBrowser.launchChromium(playwright), line.northData)) {
      desk.page().setViewportSize(390, 844);
      desk.navigateTo("/notices/import")
          .locateAll("input[name=file]")
          .setInputFiles(
              new FilePayload(
                  "zones.txt",
                  "text/plain",
                  OPENAIR_FILE_CONTENT.getBytes(StandardCharsets.UTF_8)));
      desk.pressButton("Read the file").awaitText("main", "Category: missing");
      desk.locateAll("[name=map-category-default]").selectOption("patrol");
      desk.fillField("map-start-default", "+60").fillField("map-end-default", "for 1 h");
      desk.pressButton("Apply to all items").awaitText("#told", "remembered");
      assertThat(desk.locateAll(".map .drafted").count()).isEqualTo(3);
      assertThat(desk.page().evaluate("document.documentElement.scrollWidth <= innerWidth"))
          .isEqualTo(true);
      desk.awaitText("#ticked-flights", "Exact flights ticked: 1");
      desk.pressButton("Declare the ticked items").awaitText("#told", "Items sent: 1 of 1");
      TwoPartyLine.awaitJson(
          line.northData,
          "notice list",
          all -> TwoPartyLine.hasElementWithField(all, "label", "Sector"));
    }
  }
}
