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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows an officer's screen from a restore until the accounts are confirmed. */
@InBrowser
class RestoredAccountBrowserTest {
  private static final String PASSWORD = "violet-kettle-mountain";

  @Test
  void officerAnswersAStopAndGetsTheBoardBackWithoutAPress(@TempDir Path folder) throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      Path south = line.southData;
      Path password = Files.writeString(folder.resolve("password"), PASSWORD);
      runSuccessfully("officer add anna --role officer --data", south, "--password-file", password);
      RestoreMark.of(Accounts.inDataFolder(south)).create();
      line.startBothNodes().agreeOnFirstTerms();
      try (OfficerBrowser desk =
          OfficerBrowser.openSignInPage(
              OfficerBrowser.launchChromium(playwright), south, TwoPartyLine.apiAddress(south))) {
        desk.fillField("name", "anna").fillField("password", PASSWORD).pressKey("Enter");
        desk.awaitText("#who", "anna").navigateTo("/flights");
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
