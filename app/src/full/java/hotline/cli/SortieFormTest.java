package hotline.cli;

import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enters a sortie as rows, at a desk and on a phone without scripts. */
@InBrowser
class SortieFormTest {
  private static void fillIn(OfficerBrowser desk, String label) {
    desk.fillField("label", label)
        .fillField("when", "+90")
        .fillField("speed-1", "300 kt")
        .fillField("to-1", "LSMP")
        .fillField("to-2", "Thun")
        .fillField("level-2", "FL220")
        .fillField("to-3", "Chur")
        .fillField("level-4", "FL180-200")
        .fillField("stay-4", "40 min, 10 NM")
        .fillField("to-5", "LSMP")
        .fillField("level-5", "FL220, land");
  }

  private static String declare(OfficerBrowser desk, String label) {
    desk.pressButton("Declare");
    return awaitJson(
            desk.dataDirectory(), "notice list", all -> hasElementWithField(all, "label", label))
        .valueStream()
        .filter(each -> each.get("label").asString("").equals(label))
        .map(each -> "/notices/" + each.get("entity").asString())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void sortieWithAnOrbitTakesElevenFields(@TempDir Path folder) throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      line.changeTerms("--point", Cli.singleArgument("lsmp=Payerne=46.843 N 6.915 E"));
      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser desk = OfficerBrowser.open(browser, line.northData)) {
        desk.page().setViewportSize(1366, 768);
        desk.navigateTo("/notices/new").screenshot("flight-form");
        desk.navigateTo("/notices/new?as=sortie");
        assertThat(desk.countActions(() -> fillIn(desk, "HAWK2"))).isEqualTo(11);
        desk.awaitText("[data-note=where]", "Leg 5 (LSMP) is too short")
            .awaitText("[data-note=time-4]", "–")
            .awaitText("#check", "Profile");
        assertThat(desk.locateAll("[name^=to-]:visible").count()).isEqualTo(6);
        desk.page().locator("h1").scrollIntoViewIfNeeded();
        desk.screenshot("sortie-form");
        var declare = desk.locateAll(".send-bar .go").boundingBox();
        assertThat(declare.y + declare.height).as("on the first screen").isLessThan(768);
        assertThat(desk.locateAll("#check").getAttribute("data-stays"))
            .as("the orbit is drawn")
            .matches("\\[\\[[-0-9, ]+]]");
        desk.pressButton("Check for conflicts").awaitText("#told", "Nothing sent yet");
        var profile = desk.locateAll(".sortie-profile").boundingBox();
        assertThat(profile.y + profile.height).as("on the first screen").isLessThan(768);
        String path = declare(desk, "HAWK2");
        desk.page().setViewportSize(390, 844);
        desk.navigateTo(path + "/amend");
        var lastLeg = desk.locateAll("[name=to-5]").boundingBox();
        assertThat(lastLeg.y + lastLeg.height)
            .as("a phone shows all five legs")
            .isLessThan(desk.locateAll(".send-bar").boundingBox().y);
        desk.page().setViewportSize(1366, 768);
        desk.navigateTo(path).awaitText("#legs", "Stay at Chur").screenshot("sortie-page");
        desk.navigateTo(path + "/amend").unfold("Speeds, rate");
        desk.page().locator("[name=disclosure][value=broad]").check();
        desk.awaitText(".if-broad", "reveal the base").awaitText("#two-views", "GND");
        desk.page().locator("[name=one-band]").scrollIntoViewIfNeeded();
        desk.screenshot("sortie-broad");
        assertThat(desk.takeErrors()).isEmpty();
      }
      try (OfficerBrowser phone = OfficerBrowser.openWithoutScripts(browser, line.northData)) {
        phone.page().setViewportSize(390, 844);
        fillIn(phone.navigateTo("/notices/new?as=sortie"), "HAWK3");
        phone.pressButton("Check for conflicts").awaitText("[data-note=time-4]", "–");
        phone.page().locator("[name=to-5]").scrollIntoViewIfNeeded();
        phone.screenshot("sortie-phone");
        phone.navigateTo(declare(phone, "HAWK3")).awaitText("#legs", "Landing at LSMP");
      }
    }
  }
}
