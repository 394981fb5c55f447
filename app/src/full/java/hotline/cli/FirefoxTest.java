package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.InBrowser;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses the watch page, a STOP and a call in Firefox, at two real nodes. */
@InBrowser
@LongTest
@Timeout(600)
@RealTime
class FirefoxTest {
  private static final String HEARS_SPEECH =
      "document.querySelector('[data-call-part=output]')?.value > 0";

  @TempDir private Path folder;

  @Test
  void watchPageStopAndCallWork() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        SilentAudioServer audio = new SilentAudioServer(folder.resolve("audio"));
        FirefoxProcess firefox = new FirefoxProcess(folder.resolve("firefox"), audio)) {
      runSuccessfully("watch take duty Ivanova --data", line.northData);
      runSuccessfully("watch take duty Okafor --data", line.southData);
      FirefoxWindow north = openWatchPage(firefox, line.northData);
      FirefoxWindow south = openWatchPage(firefox, line.southData);

      declareUpcomingFlight(line.northData);
      north.await(
          "chart.airPicture.painted().labels.some(({ lines }) => lines[0].text === 'NOR1')");
      north.await("chart.forDrawing.backdrop.towns.painted().length > 0");
      north.screenshot("firefox-watch");

      north.pressFunctionKey(8).awaitText("#stopbox", "Your STOP");
      north.await("document.querySelector('map-figure .chart[data-land=drawn]')");
      south.awaitText(".alarm-banner", "STOP from North");
      south.await("document.querySelector('.frame[data-sound=sounding]')").pressFunctionKey(2);
      north.awaitText("main", "Acknowledged");
      south.click("#alarm-banner button", "WILCO");
      north.awaitText("main", "WILCO").screenshot("firefox-stop");

      north.pressFunctionKey(7);
      south.awaitText("#todo .item[data-state=unaccepted]", "Call from North").pressFunctionKey(7);
      north.await(HEARS_SPEECH);
      south.await(HEARS_SPEECH).screenshot("firefox-call");
      north.click("#todo .call button", "Hang up");
      south.awaitText("#todo", "has ended");
      assertThat(firefox.errors()).isEmpty();
    }
  }

  private static FirefoxWindow openWatchPage(FirefoxProcess firefox, Path data) throws Exception {
    return new FirefoxWindow(firefox, TwoPartyLine.runForJson(data, "page").asString())
        .await("document.querySelector('.frame[data-fresh] #chart[data-land=drawn][data-drawn]')")
        .click(".clock time", ":") // Any click allows the page to play sound.
        .await("document.querySelector('.frame:is([data-sound=on], [data-sound=sounding])')");
  }

  /** Declares a flight that starts within the 15 minutes that the map shows. */
  private static void declareUpcomingFlight(Path data) {
    runSuccessfully(
        "notice declare --category transit --label NOR1 --radius 10NM --floor FL190 --ceiling FL210"
            + " --start +12 --end +42 --data",
        data,
        "--at",
        Cli.singleArgument("47.0 N 9.5 E"));
  }
}
