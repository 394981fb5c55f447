package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.WaitForSelectorState;
import hotline.testkit.InBrowser;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows a shift in which a collision course, a STOP, a question and a lost aircraft coincide, on
 * a laptop, on a phone and in Arabic.
 */
@InBrowser
@LongTest
@RealTime
class WorstMinuteBrowserTest {
  private static final String DANGER = "#todo [data-pin=danger]";
  private static final String STOP = ".item[data-key^=STOP-]";
  private static final String LOST = "#todo .item:has([data-key^=release-])";
  private static final String QUESTION = "#todo [data-key^=QUERY]";

  @TempDir Path folder;
  private TwoPartyLine line;
  private SteeredTrafficFeed sky;
  private OfficerBrowser north;

  private Playwright playwright;

  @BeforeEach
  void startTheLine() throws Exception {
    line = new TwoPartyLine(folder);
    sky = new SteeredTrafficFeed();
    playwright = OfficerBrowser.createPlaywright();
    Files.writeString(
        line.northData.resolve("hotline.toml"),
        sky.feedConfiguration() + "coasting = \"15s\"\nlost = \"20s\"\n",
        StandardOpenOption.APPEND);
    line.startBothNodes().agreeOnFirstTerms();
    north = OfficerBrowser.open(OfficerBrowser.launchChromium(playwright), line.northData);
    north.page().setViewportSize(1_366, 768);
  }

  @AfterEach
  void stopTheLine() throws Exception {
    north.screenshot("worst-last");
    playwright.close();
    sky.close();
    line.close();
  }

  @Test
  void phraseAndStopStayInViewWhileTheOfficerWorksDownTheList() {
    var vanishing = sky.launch("NOR5", 46.7, 8.3, 18_000, 180);
    sky.launch("HAWK3", 47.4, 7.9, 24_000, 90);
    fly("NOR5", "46.7 N 8.3 E", 180);
    fly("NOR3", "47.4 N 7.9 E", 240);
    fly("NOR2", "47 N 7.5 E", 150);

    north.click(north.locateAll("#sound")).awaitText("#strips li:has-text('NOR5')", "Airborne");
    sky.remove(vanishing);
    identifyAndFindAnAircraft();
    north.awaitText(DANGER, "NOR5 is no longer seen");
    flyTheEncounter();
    releaseTheLostAircraft();
    assertThat(north.takeErrors()).isEmpty();
  }

  private void fly(String label, String centre, int level) {
    TwoPartyLine.submit(
        line.northData,
        "notice declare --category patrol --radius 12NM --start now --end +40 --label %s --floor FL%d --ceiling FL%d --at"
            .formatted(label, level - 10, level + 10),
        Cli.singleArgument(centre));
    TwoPartyLine.runForJson(line.northData, "notice list")
        .valueStream()
        .filter(each -> each.path("label").asString("").equals(label))
        .forEach(each ->
            TwoPartyLine.submit(
                line.northData, "notice activate", each.get("reference").asString()));
  }

  private void identifyAndFindAnAircraft() {
    north.pressButton("our flight NOR3", "This is our aircraft").screenshot("worst-identify");
    north.pressButton("Yes, HAWK3 flies this flight");
    north.navigateTo("/search?q=hawk3").click(north.locateAll("main a[href*='select=track:']"));
    north.awaitText("#strips li[data-selected]", "FL240");
    north
        .page()
        .waitForFunction(
            "() => chart.airPicture?.scene()?.aircraft.some(each => each.trail?.length > 1)");
    awaitMapLabel(" kt");
    north.screenshot("worst-selected");
    open("/flights");
    north.click(north.locateAll("main tr:has(th :text('NOR3')) th a"));
    north.click(north.locateAll("#selected .end-flight summary"));
    north.awaitText("main button:visible", "End and release").screenshot("worst-end-and-release");
    open("/");
  }

  private void flyTheEncounter() {
    var ours = sky.launch("NOR2", 47, 7.441, 15_000, 90);
    var other = sky.launch("UNK77", 47, 7.559, 15_000, 270);
    north.awaitText(DANGER + " h3", "Collision course: NOR2 and UNK77");
    north
        .awaitText(DANGER + " .miss", "NM / 0 ft")
        .awaitText(DANGER, "airspace of our flight NOR2");
    awaitMapLabel("NM / 0 ft");
    north.pressButton("Collision course", "Warn South").awaitText(DANGER, "Delivered");
    assertThat(north.todoItem("NOR2").count()).as("one card for the encounter").isOne();
    assertThat(north.todoItem("Your WARNING").count()).isZero();
    north.click(north.locateAll(DANGER + " h3")).awaitText("#side-view", "NOR2");
    assertThat(north.locateAll("#strips").isVisible())
        .as("the side view has their place")
        .isFalse();
    north.screenshot("worst-encounter");
    acknowledge(DANGER);
    String warning =
        TwoPartyLine.runForJson(line.southData, "message list").get(0).get("id").asString();
    TwoPartyLine.submit(line.southData, "message answer", warning, "UNABLE");
    north.awaitText(DANGER + "[data-state=unaccepted] .refusal", "South will NOT comply");
    TwoPartyLine.submit(
        line.southData, "message send query", Cli.singleArgument("Is your tanker airborne?"));
    TwoPartyLine.runForJson(line.southData, "stop");
    north.awaitText(".alarm-banner", "STOP").awaitText(QUESTION, "tanker");
    lookAtEveryScreen("sounding", STOP + " h3");
    workDownTheList();

    ours.turnRight(170);
    other.turnRight(170);
    north.awaitText("#todo", "moving apart").screenshot("worst-passed");
    assertThat(north.textOf("#todo"))
        .doesNotContain("immediately", "no longer separates", "clear of traffic");
    other.climb(5_000);
    north.awaitText("#todo .phrase", "NOR2, clear of traffic");
    assertInView("clear", ".clear-calls .phrase");
  }

  private void workDownTheList() {
    north.pressKey("F2").locateAll(STOP + "[data-state=accepted]").waitFor();
    assertInView("first-f2", DANGER + " .phrase", STOP + " [value=WILCO]");
    acknowledge(DANGER);
    assertInView("second-f2", DANGER + " .phrase", STOP + " [value=WILCO]", LOST + " .accept");
    assertThat(north.countActions(() -> north.pressButton("STOP from South", "WILCO"))).isOne();
    north.awaitText(STOP, "still");
    acknowledge(LOST);
    assertInView(
        "third-f2", DANGER + " .phrase", STOP + " h3", "#todo [data-state=unaccepted] .accept");
    acknowledge(QUESTION);
    assertInView("fourth-f2", DANGER + " .phrase", STOP + " h3", QUESTION + " [value=AFFIRM]");
    north.awaitText(DANGER + " .refusal", "South will NOT comply");
    north.locateAll("#todo").evaluate("list => list.scrollBy(0, 9999)");
    lookAtEveryScreen("acknowledged", STOP + " h3");
  }

  private void acknowledge(String card) {
    north.page().evaluate("sessionStorage.removeItem('hotline.pressed')");
    north.pressKey("F2").locateAll(card + "[data-state=accepted]").waitFor();
  }

  private void lookAtEveryScreen(String stage, String stop) {
    for (String language : new String[] {"ar", "en"}) {
      String name = stage + "-" + language;
      open("/settings");
      assertInView(name + "-before", DANGER + " .phrase", stop);
      north.click(north.locateAll("main button[value=" + language + "]"));
      north.locateAll("html[lang=" + language + "] .frame[data-fresh]").waitFor();
      north.pressKey("Escape");
      open("/");
      north.locateAll("#chart[data-tracked]").waitFor();
      assertInView(name, DANGER + " .phrase", DANGER + " .miss", stop, "#strips li.p1");
      north.page().setViewportSize(390, 844);
      for (String view : new String[] {"map", "list"}) {
        north.click(north.locateAll(".tab-bar [data-view=" + view + "]"));
        assertInView(name + "-phone-" + view, DANGER + " .phrase", stop);
      }
      north.page().setViewportSize(1_366, 768);
    }
  }

  private void releaseTheLostAircraft() {
    open("/traffic#tsh");
    north.awaitText("#tt", "NOR5").screenshot("worst-traffic-strips");
    open("/");
    Locator strip = north.locateAll("#strips li:has-text('NOR5')");
    north.click(strip.locator("summary")).screenshot("worst-release");
    north.click(strip.locator("button")).awaitText("#told", "Released: NOR5");
    strip.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
    north.click(north.locateAll("#strip-counts"));
    open("/flights");
    open("/");
    assertThat(north.locateAll("#strips").getAttribute("open")).as("stays folded").isNull();
  }

  private void open(String path) {
    north.page().evaluate("path => hotline.open(path)", path);
  }

  private void awaitMapLabel(String text) {
    north
        .page()
        .waitForFunction(
            "text => chart.airPicture.painted().labels.some(label => label.lines.some(line => line.text.includes(text)))",
            text);
  }

  /** Waits until the top and the bottom of each element are neither covered nor scrolled away. */
  private void assertInView(String picture, String... selectors) {
    north
        .page()
        .waitForFunction(
            """
            selectors => selectors.every(selector => {
              const element = document.querySelector(selector);
              const box = element?.getBoundingClientRect();
              return box?.height && [box.top + 3, box.bottom - 3].every(y => element.contains(
                  document.elementFromPoint(box.x + box.width / 2, y)));
            })
            """,
            List.of(selectors));
    north.screenshot("worst-" + picture);
  }
}
