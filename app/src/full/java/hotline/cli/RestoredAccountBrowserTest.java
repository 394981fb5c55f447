package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Playwright;
import hotline.node.account.Accounts;
import hotline.node.account.RestoreMark;
import hotline.testkit.InBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows an officer's screen from a restore until the accounts are confirmed. */
@InBrowser
class RestoredAccountBrowserTest {
  private static final String PASSWORD = "violet-kettle-mountain";

  @Test
  void officerHandlesAlarmsWithoutSeeingFlightsAndGetsTheBoardBack(@TempDir Path folder)
      throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        HeadOnTrafficFeed receiver = new HeadOnTrafficFeed();
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      Path south = line.southData;
      Path password = Files.writeString(folder.resolve("password"), PASSWORD);
      runSuccessfully("officer add anna --role officer --data", south, "--password-file", password);
      RestoreMark.of(Accounts.inDataFolder(south)).create(List.of());
      Files.writeString(
          south.resolve("hotline.toml"),
          receiver.feedConfiguration() + "[alerts]\nsound = \"all\"\n",
          StandardOpenOption.APPEND);
      line.startBothNodes().agreeOnFirstTerms();
      for (Path party : List.of(line.northData, south)) {
        submit(party, "status restore");
        submit(
            party,
            "notice declare --category transit --radius 5NM --floor FL310 --ceiling FL330",
            "--start +10 --end +40 --at bern --label VIPER21");
      }
      submit(south, "stop");
      try (OfficerBrowser desk =
          OfficerBrowser.openSignInPage(
              OfficerBrowser.launchChromium(playwright), south, TwoPartyLine.apiAddress(south))) {
        desk.fillField("name", "anna").fillField("password", PASSWORD).pressKey("Enter");
        desk.awaitText("#who", "anna").navigateTo("/flights");
        desk.awaitText("#todo .phrase", "o'clock")
            .awaitText("#todo .item[data-state=unaccepted]", "cannot read")
            .screenshot("unconfirmed-account");
        assertThat(desk.page().content()).doesNotContain("VIPER21", "No status set");

        desk.pressButton("cannot read", "Acknowledge");
        desk.awaitText("#todo .item[data-state=quiet]", "cannot read");
        assertThat(TwoPartyLine.runForJson(south, "status todo"))
            .as("the conflict still sounds for those who can read it")
            .anyMatch(each ->
                each.get("kind").asString().equals("CONFLICT") && each.get("sounding").asBoolean());
        submit(line.northData, "stop");
        desk.pressButton("STOP from North", "WILCO");
        TwoPartyLine.awaitJson(
            line.northData, "message list", all -> all.toString().contains("WILCO"));
        desk.navigateTo("/flights").awaitText("h1", "Urgent messages only");

        runSuccessfully("officer confirm --data", south);
        submit(line.northData, "message send text Hello");
        desk.awaitText("h1", "Flights").screenshot("confirmed-account");
        assertThat(desk.takeErrors()).isEmpty();
      }
    }
  }
}
