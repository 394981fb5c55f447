package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.FilePayload;
import hotline.testkit.InBrowser;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests importing files in a browser, against a real node. */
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
      desk.awaitText("#ticked-flights", "1 exact · 0 broad");
      desk.pressButton("Declare 1 flight").awaitText("#told", "Items sent: 1 of 1");
      TwoPartyLine.awaitJson(
          line.northData,
          "notice list",
          all -> TwoPartyLine.hasElementWithField(all, "label", "Sector"));
    }
  }

  @Test
  void flightPlanAndGpxFileAreCompletedAndDeclared(@TempDir Path folder) throws Exception {
    String plans =
        """
        FF LSZBZPZX
        (FPL-HAWK1-VM-2PC7/L-S/S-LSMP%s-N0180F095 DCT WIL STAY1/0020 WIL DCT-LSZR0100 LSZH-0)
        (FPL-HBABC-VG-C172/L-S/S-LSZB%<s-N0110A055 DCT 4711N00754E DCT-LSZF0025-0)
        (DEP-HBXYZ-LSZB0612-LSZR-0)
        """
            .formatted(
                LocalTime.now(ZoneOffset.UTC)
                    .plusHours(3)
                    .toString()
                    .substring(0, 5)
                    .replace(":", ""));
    String gpx =
        "<gpx><rte><rtept lat='47.3' lon='8.1'/><rtept lat='47.4' lon='8.4'/>"
            + "<rtept lat='47.2' lon='8.7'/></rte></gpx>";
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        Playwright playwright = OfficerBrowser.createPlaywright();
        OfficerBrowser desk =
            OfficerBrowser.open(OfficerBrowser.launchChromium(playwright), line.northData)) {
      desk.page().setViewportSize(1366, 768);
      desk.navigateTo("/notices/import").unfold("Or paste").fillField("pasted", plans);
      desk.pressButton("Read the text").awaitText("main", "WIL is not one of our points");
      desk.screenshot("flight-plan-questions");
      desk.locateAll("[name=map-category-default]").selectOption("patrol");
      desk.fillField("map-point-WIL", "4711N00754E").fillField("map-stay-radius", "8 NM");
      assertThat(desk.locateAll("tbody [name=remember][value=point-WIL]").isChecked()).isTrue();
      desk.pressButton("Apply to all items").awaitText("main", "5 min after off-blocks");
      desk.screenshot("flight-plan-review");
      desk.pressButton("Declare 2 flights").awaitText("#told", "Items sent: 2 of 2");

      Path file = Files.writeString(line.scratchFile("route.gpx"), gpx);
      desk.locateAll("input[type=file]").setInputFiles(file);
      desk.pressButton("Read the file").awaitText("main", "When is the take-off?");
      desk.screenshot("gpx-questions");
      desk.locateAll("[name=map-category-default]").selectOption("patrol");
      desk.fillField("map-take-off", "+90").fillField("map-speed", "90 kt");
      desk.fillField("map-levels", "3000-4500 ft AMSL").pressButton("Apply to all items");
      desk.awaitText("main", "a corridor 0 NM wide").unfold("Margins and other settings");
      desk.screenshot("gpx-review");
      assertThat(Cli.runSuccessfully("notice import --declare --data", line.northData, file))
          .asString()
          .contains("Items sent: 1 of 1");

      desk.navigateTo("/points")
          .awaitText("main", "remembered from an import")
          .unfold("Load a list");
      desk.locateAll("input[type=file]")
          .setInputFiles(
              Files.writeString(line.scratchFile("points.csv"), "name,lat,lon\nFRI,46.8,7.2\n"));
      desk.pressButton("Load a list").awaitText("main", "loaded from a file");
      desk.locateAll("tbody a").first().click();
      desk.page().waitForURL("**correct=0");
      desk.locateAll("form[action$='/points'] [name=position]").fill("46.78N 7.22E");
      desk.screenshot("points");
      desk.locateAll("form[action$='/points'] button.go").click();
      desk.awaitText("#told", "FRI is saved as 46.78 N");
    }
  }

  @Test
  void encodingIsAskedAboutAndUnusableRowsAreNamed(@TempDir Path folder) throws Exception {
    Charset russian = Charset.forName("windows-1251");
    String points =
        "name;lat;lon\nМост;47,1;8,1\nTO;47,2;8,2\nLZ #2;47,3;8,3\nВышка;;\nБрод;97;8,4\nИтого;47;8\n";
    Path list = Files.writeString(folder.resolve("points.csv"), points, russian);
    String plan =
        """
        Call sign,Category,Date,Start (UTC),End (UTC),Where,Radius (NM),Floor,Ceiling
        Сокол 1,transit,2030-03-04,08:00,09:00,47N 8E,5,FL080,FL090
        """;
    Path sheet = Files.writeString(folder.resolve("plan.csv"), plan, russian);
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        Playwright playwright = OfficerBrowser.createPlaywright();
        OfficerBrowser desk =
            OfficerBrowser.open(OfficerBrowser.launchChromium(playwright), line.northData)) {
      desk.page().setViewportSize(1366, 768);
      desk.navigateTo("/points").unfold("Load a list");
      desk.locateAll("input[type=file]").setInputFiles(list);
      desk.pressButton("Load a list").awaitText("body", "Вышка");
      desk.screenshot("points-encoding");
      desk.locateAll("input[type=file]").setInputFiles(list);
      desk.locateAll("[name=encoding]").selectOption("windows-1251");
      desk.pressButton("Load a list").awaitText("#told", "Rows that were left out: 5.");
      desk.awaitText("tbody", "Мост").screenshot("points-left-out");

      desk.navigateTo("/notices/import").locateAll("input[type=file]").setInputFiles(sheet);
      desk.pressButton("Read the file").awaitText("main", "In which encoding");
      desk.locateAll("[name=map-encoding]").selectOption("windows-1251");
      desk.screenshot("import-encoding");
      desk.pressButton("Apply to all items").awaitText("main", "Сокол 1");
      desk.screenshot("import-encoding-answered");
    }
  }
}
