package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.FilePayload;
import hotline.testkit.InBrowser;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An officer chooses track files in a browser, and sees their tracks before sealing them. */
@InBrowser
class TrackPreviewBrowserTest {
  private final Instant start = Instant.now().minusSeconds(3_600).truncatedTo(ChronoUnit.MINUTES);

  @TempDir Path folder;

  private void choose(OfficerBrowser browser, String name, String header) {
    StringBuilder csv = new StringBuilder(header + "\n");
    for (int i = 0; i < 60; i++) {
      csv.append(
          String.format(
              Locale.ROOT,
              "%s;%.4f;%.4f;5000;RLF21\n",
              start.plusSeconds(4L * i),
              8.2 + 0.004 * i,
              47 + 0.00003 * i * i));
    }
    browser
        .locateAll("#evidence input[type=file]")
        .setInputFiles(
            new FilePayload(name, "text/csv", csv.toString().getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void chosenFileIsDrawnOrExplainedAndCanBeSealedEitherWay() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      line.startBothNodes().agreeOnFirstTerms();
      String incident =
          TwoPartyLine.submit(
              line.northData,
              "incident open --start %s --end %s Pass Close."
                  .formatted(start, start.plusSeconds(240)));
      try (OfficerBrowser north =
          OfficerBrowser.open(OfficerBrowser.launchChromium(playwright), line.northData)) {
        north.page().setViewportSize(1_366, 768);
        north.navigateTo("/incidents/" + incident);

        choose(north, "radar.csv", "Time;Longitude;Latitude;Pressure (ft);Call sign");
        north.page().locator("#track-preview .chart[data-tracks='1'][data-land]").waitFor();
        assertThat(north.locateAll("#evidence [name=sort]").inputValue()).isEqualTo("TRACK");
        north.locateAll("#track-preview").scrollIntoViewIfNeeded();
        north.screenshot("track-preview");
        north.pressButton("Seal evidence").awaitText("#incident-top", "RLF21");

        choose(north, "tablet.csv", "Local time;lon;lat;alt;name");
        north.awaitText("#track-preview", "lacks these columns");
        north.locateAll("#track-preview").scrollIntoViewIfNeeded();
        north.screenshot("track-preview-reason");
        north.pressButton("Seal evidence").awaitText("#incident-top", "lacks these columns");
        north.awaitText("#bundle-note", "not handed over").screenshot("track-sealed");
        assertThat(north.takeErrors()).isEmpty();
      }
    }
  }
}
