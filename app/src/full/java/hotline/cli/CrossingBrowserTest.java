package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.testkit.GateTest;
import hotline.testkit.InBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows a stranger across an agreed line and into a keep-out, through the pages of two real
 * nodes.
 */
@InBrowser
@GateTest
class CrossingBrowserTest {
  @TempDir Path folder;

  @Test
  void strangerIsAskedAboutWithTwoPressesAndAnsweredWithOne() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        HeadOnTrafficFeed feed = new HeadOnTrafficFeed();
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      agreeOnTheRiver(line);
      Files.writeString(
          line.northData.resolve("hotline.toml"),
          feed.feedConfiguration() + "[separation]\nlookahead = \"10s\"\n",
          StandardOpenOption.APPEND);
      line.reloadNode(line.northData);
      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData);
          OfficerBrowser south = OfficerBrowser.open(browser, line.southData)) {
        north
            .awaitText("#todo", "1 to North's side, 0 to South's side")
            .screenshot("crossing-counted");
        assertThat(
                north.countActions(() -> {
                  north
                      .pressButton("Crossings of", "Is this yours?")
                      .awaitText("main", "permanently")
                      .screenshot("crossing-ask");
                  north.pressButton("Ask South");
                }))
            .isEqualTo(2);
        south
            .awaitText("#todo", "8.700 E, FL180, track 360")
            .awaitText("#todo", "no traffic for that time")
            .screenshot("crossing-question");
        assertThat(
                south.countActions(
                    () -> south.pressButton("Is this aircraft yours?", "we do not say")))
            .isOne();
        north
            .awaitText("#todo", "Your question about 4B1801")
            .awaitText("#todo [data-key^=crossings]", "we do not say");
        assertThat(north.todoItem("Crossings of").innerText()).doesNotContain("Is this yours?");
        watchOurKeepOut(line, north);
        assertThat(Cli.runSuccessfully("boundary list --data", line.northData).out())
            .contains("crossing:1");
        assertThat(Cli.runSuccessfully("boundary incident crossing:1 --data", line.northData).out())
            .contains("The River", "--sign");
        Cli.runSuccessfully("boundary off --sound river --data", line.northData);
        complain(north);
        assertThat(north.takeErrors()).isEmpty();
        assertThat(south.takeErrors()).isEmpty();
      }
    }
  }

  private static void agreeOnTheRiver(TwoPartyLine line) {
    Path terms = line.scratchFile("next");
    Cli.runSuccessfully(
        "terms change --data",
        line.northData,
        "--out",
        terms,
        "--add",
        Cli.singleArgument(
            "lines=river = The River = line = 47.375 N 8.2 E; 47.375 N 9.2 E = left north = right south"));
    Cli.runSuccessfully("terms propose --data", line.northData, terms);
    String hash =
        TwoPartyLine.awaitJson(line.southData, "terms show", all -> all.size() == 2)
            .get(1)
            .get("hash")
            .asString();
    TwoPartyLine.submit(line.southData, "terms sign", hash);
  }

  private static void watchOurKeepOut(TwoPartyLine line, OfficerBrowser north) {
    TwoPartyLine.submit(
        line.northData, "keep-out send --radius 12NM --at", Cli.singleArgument("47 N 9.8 E"));
    north
        .navigateTo("/")
        .awaitText("#todo", "Traffic is inside our keep-out")
        .locateAll("#chart[data-tracked='6']")
        .waitFor();
    north.screenshot("crossing-keep-out");
    north.navigateTo("/traffic").screenshot("crossing-traffic");
    north
        .pressButton("Switch off for other aircraft")
        .awaitText("#todo", "Other aircraft are not watched");
    north
        .navigateTo("/traffic")
        .pressButton("Sound for crossings")
        .awaitText("#tb", "Stop sounding");
    north
        .navigateTo("/traffic?show=others")
        .click(north.locateAll("#tt a:has-text('Is this yours?')"))
        .awaitText("main", "Is this aircraft yours?");
  }

  private static void complain(OfficerBrowser north) {
    north
        .navigateTo("/traffic")
        .click(north.locateAll("#tb a[href='/event/crossing-1']"))
        .awaitText("main", "crossed the line")
        .screenshot("crossing-incident");
    north.pressButton("Sign and open").click(north.locateAll("main a[href^='/breaches?']"));
    north.locateAll("main [name=party]").selectOption("south");
    north.screenshot("crossing-breach");
    north
        .click(north.locateAll("main details[open] button"))
        .awaitText("main table", "crossed the line");
  }
}
