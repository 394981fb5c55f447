package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Playwright;
import hotline.testkit.InBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Presses Ready for flights that get each of the answers, on the pages of a real node. */
@InBrowser
class TakeOffBrowserTest {
  @TempDir Path folder;

  @Test
  void eachAnswerNeedsOneFurtherPress() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      declareArea(line, "46.3 N 7.0 E", "FL140", "FL160", 2);
      declareArea(line, "46.4 N 8.0 E", "FL100", "FL150", 60);
      declareArea(line, "46.4 N 9.0 E", "FL100", "FL200", 60);
      TwoPartyLine.awaitJson(line.northData, "notice list", all -> all.size() == 3);
      declareRoute(line, "RLF21", 7, -20);
      declareRoute(line, "RLF22", 8, -20);
      declareRoute(line, "RLF23", 9, -20);
      declareRoute(line, "RLF24", 10, -20);
      declareRoute(line, "RLF25", 11, 90);
      try (OfficerBrowser north =
          OfficerBrowser.open(OfficerBrowser.launchChromium(playwright), line.northData)) {
        north.navigateTo("/flights").awaitText("#todo", "missed its start").screenshot("ready-0");
        ready(north, "RLF21").awaitText("#todo", "Wait until").screenshot("ready-wait");
        north.pressButton("RLF21 take-off check", "Take off at").awaitText("#todo", "RLF21 waits");
        ready(north, "RLF22").awaitText("#todo", "Go now at FL170").screenshot("ready-level");
        north.pressButton("RLF22 take-off check", "Now at FL170");
        north.awaitText("#todo", "maintain flight level").screenshot("ready-phrase");
        ready(north, "RLF23").awaitText("#todo", "No move found").screenshot("ready-no-move");
        ready(north, "RLF24").awaitText("#todo", "No known conflict").screenshot("ready-clear");
        ready(north, "RLF25").awaitText("body", "more than an hour").screenshot("ready-amend");
        assertThat(north.locateAll("main [name=where]").count()).isPositive();
        north.navigateTo("/").screenshot("ready-strips");
      }
      String flight =
          TwoPartyLine.runForJson(line.northData, "notice take-offs")
              .valueStream()
              .filter(each -> each.get("name").asString().equals("RLF24"))
              .toList()
              .getFirst()
              .get("entity")
              .asString();
      assertThat(Cli.runSuccessfully("notice ready --data", line.northData, flight).out())
          .contains("No known conflict", "hotline notice take-off " + flight + " now");
      Cli.runSuccessfully("notice take-off --data", line.northData, flight, "now");
      TwoPartyLine.awaitJson(
          line.northData,
          "notice show " + flight,
          shown -> shown.get("state").asString().equals("ACTIVATED"));
    }
  }

  @Test
  void lateFlightsAreDelayedReportedOrFollowedOnABusyDay() throws Exception {
    try (TwoPartyLine line = RealisticDay.createLine(folder);
        SteeredTrafficFeed sky = new SteeredTrafficFeed();
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      Files.writeString(
          line.northData.resolve("hotline.toml"),
          sky.feedConfiguration(),
          StandardOpenOption.APPEND);
      line.startBothNodes().agreeOnFirstTerms();
      RealisticDay.declare(
          line, folder, Instant.now().plusSeconds(1_800).truncatedTo(ChronoUnit.MINUTES));
      declareRoute(line, "RLF21", 11, -10);
      declareRoute(line, "RLF22", 12, -10);
      declareRoute(line, "RLF23", 13, -10);
      var _ = sky.launch("RLF23", 46.3, 13, 15_000, 0);
      try (OfficerBrowser north =
          OfficerBrowser.open(OfficerBrowser.launchChromium(playwright), line.northData)) {
        north.navigateTo("/flights").awaitText("#todo", "RLF21 has missed its start");
        north.pressButton("RLF21 has missed", "Flying").screenshot("flying-when");
        north.pressButton("RLF21 has missed", "Time not known");
        awaitFlight(line, "RLF21", "ACTIVATED");
        north.pressButton("RLF22 has missed", "Delay to");
        awaitFlight(line, "RLF22", "ACCEPTED");
        String followed = awaitFlight(line, "RLF23", "ACTIVATED");
        north.navigateTo("/notices/" + followed).awaitText("main", "Has not taken off");
        north.awaitText("#todo", "RLF23 follows its track");
        north.locateAll("main button:has-text('Has not taken off')").scrollIntoViewIfNeeded();
        north.screenshot("flying-followed");
        assertThat(north.takeErrors()).isEmpty();
      }
    }
  }

  /** Waits until a flight has been amended and has a state, and returns its id. */
  private static String awaitFlight(TwoPartyLine line, String label, String state) {
    Predicate<JsonNode> isAmended =
        each ->
            each.path("label").asString("").equals(label)
                && each.get("state").asString().equals(state)
                && each.get("version").asInt() > 1;
    TwoPartyLine.awaitJson(
        line.northData, "notice list", all -> all.valueStream().anyMatch(isAmended));
    return TwoPartyLine.runForJson(line.northData, "notice list")
        .valueStream()
        .filter(isAmended)
        .findAny()
        .orElseThrow()
        .get("entity")
        .asString();
  }

  private static OfficerBrowser ready(OfficerBrowser desk, String label) {
    desk.navigateTo("/flights");
    return desk.click(desk.locateAll("main tr:has-text('" + label + "') [data-key=ready]"));
  }

  private static void declareRoute(TwoPartyLine line, String label, int east, int startMinutes) {
    Instant start = Instant.now().plusSeconds(60L * startMinutes).truncatedTo(ChronoUnit.MINUTES);
    Cli.runSuccessfully(
        "notice declare --category transit --level FL150 --speed 250kt --label " + label,
        Cli.singleArgument("--route=46.3 N %d.0 E to 48.3 N %d.0 E".formatted(east, east)),
        "--start " + start + " --data",
        line.northData);
  }

  private static void declareArea(
      TwoPartyLine line, String centre, String floor, String ceiling, int minutes) {
    Cli.runSuccessfully(
        "notice declare --category transit --radius 2NM --start "
            + Instant.now().truncatedTo(ChronoUnit.MINUTES)
            + " --end "
            + Instant.now().plusSeconds(60L * minutes).truncatedTo(ChronoUnit.SECONDS),
        "--floor " + floor + " --ceiling " + ceiling,
        Cli.singleArgument("--at=" + centre),
        "--data",
        line.southData);
  }
}
