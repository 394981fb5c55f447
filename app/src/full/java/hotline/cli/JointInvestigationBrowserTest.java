package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.Media;
import hotline.testkit.Await;
import hotline.testkit.InBrowser;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two parties investigate one near collision in their browsers. South's radar is displaced by 0.4
 * NM, and stamps each position 7 s late, as a clock that is ahead does.
 */
@InBrowser
class JointInvestigationBrowserTest {
  private static final int SECONDS_TO_PASS = 50;

  @TempDir Path folder;

  private final long startNs = System.nanoTime();
  private final CountDownLatch ended = new CountDownLatch(1);

  private double seconds() {
    return (System.nanoTime() - startNs) / 1e9;
  }

  @Test
  void bothSidesEvidenceIsInOnePictureAndAFindingCanBeDeclined() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        ServerSocket _ = startRadar(line.northData, 0, 0);
        ServerSocket _ = startRadar(line.southData, 0.4, 7);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      line.startBothNodes().agreeOnFirstTerms();
      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData);
          OfficerBrowser south = OfficerBrowser.open(browser, line.southData)) {
        north
            .navigateTo("/notices/new")
            .fillField("label", "NOR88")
            .fillField("where", "3 NM around 47.15 N 7.45 E")
            .fillField("levels", "FL090-FL100")
            .fillField("when", "now for 30 min");
        north.pressButton("Declare").awaitText("#told", "confirmed");
        Await.atMost(Duration.ofMinutes(3))
            .until(() -> seconds() > SECONDS_TO_PASS + 25, () -> "the aircraft have passed");
        north
            .navigateTo("/alerts/1")
            .pressButton("Open an incident")
            .awaitText("#incident-head", "NOR88");
        String incident = URI.create(north.page().url()).getPath();
        south.navigateTo("/incidents").awaitText("#incident-list", "Close pass reported");
        south.navigateTo(incident).screenshot("incident-before");
        exchangeTracks(north, south);
        assertPictureComparesBothRecords(north);
        declineFinding(north, south);
        assertThat(new String(north.page().pdf(), StandardCharsets.ISO_8859_1))
            .containsPattern("/Type /Pages\\s+/Count 1\\s");
        north.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        north.page().setViewportSize(720, 1_000);
        north.screenshot("incident-print");
        north.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        north.page().setViewportSize(1_440, 900);
        north.page().waitForDownload(() -> north.locateAll("a[href^='/evidence/']").last().click());
        assertThat(line.northData.resolve("officers/audit.log"))
            .content()
            .containsPattern("evidence-downloaded .* I-.* An aircraft as our sensors");
        north
            .click(north.locateAll("#incident-head a[href^='/?at=']"))
            .awaitText("#replay", "replay");
        north.page().locator("#chart[data-land=drawn]").waitFor();
        north.screenshot("incident-replay");
        assertThat(north.takeErrors()).isEmpty();
        assertThat(south.takeErrors()).isEmpty();
      }
    } finally {
      ended.countDown();
    }
  }

  private static void exchangeTracks(OfficerBrowser north, OfficerBrowser south) {
    assertThat(north.textOf("[aria-labelledby=ig]")).contains("our tracks").doesNotContain("Wait");
    assertThat(south.textOf("[aria-labelledby=ig]")).doesNotContain("exhibits");
    north
        .unfold("Hand over")
        .pressButton("Hand over")
        .awaitText("#hand-over", "South has confirmed receipt");
    south
        .awaitText(".track-legend", "North: its claim")
        .awaitText("#incident-head", "according to North");
    south.click(south.locateAll("a:has-text('Add our tracks')"));
    south.page().locator("track-map .chart[data-tracks='3'][data-land]").waitFor();
    south.awaitText("#track-choice", "our sensors see").screenshot("incident-choice");
    south.pressButton("Seal these tracks").awaitText("#incident-head", "according to South");
    assertThat(north.textOf("#incident-head")).doesNotContain("according to South");
    south.unfold("Hand over").screenshot("incident-hand-over");
    south.pressButton("Hand over");
  }

  private static void assertPictureComparesBothRecords(OfficerBrowser north) {
    north.page().locator("track-map .chart[data-tracks='4']").waitFor();
    assertThat(north.textOf("#incident-head"))
        .contains("NOR88 and SOU19 passed", "Bern", "300 ft according to South");
    assertThat(north.textOf(".comparison"))
        .containsPattern("clock of South was [678] s ahead.* leave 0.[45] NM");
    String closest = north.textOf(".time-axis output");
    assertThat(north.textOf("#incident-head")).contains(closest);
    north.locateAll(".time-axis input").press("ArrowLeft");
    assertThat(north.textOf(".time-axis output")).isNotEqualTo(closest);
  }

  private static void declineFinding(OfficerBrowser north, OfficerBrowser south) {
    south
        .unfold("Propose a finding")
        .fillField("words", "Neither room passed a manoeuvre to its pilot.");
    south.click(south.locateAll("[action$='/findings'] button"));
    north.page().setViewportSize(1_366, 768);
    north.awaitText("#incident-summary", "Neither room");
    north.page().locator("h1").scrollIntoViewIfNeeded();
    north.screenshot("incident-picture");
    var decline = north.locateAll("summary:text-is('Decline')").boundingBox();
    assertThat(decline.y + decline.height).as("on the first screen").isLessThan(768);
    assertThat(north.locateAll(".time-axis .name").allTextContents())
        .containsExactlyInAnyOrder("NOR88", "SOU19");
    north.unfold("Decline").fillField("reason", "We told our pilot to climb.");
    north.click(north.locateAll("[action$='/decline'] button"));
    south
        .awaitText("[aria-labelledby=id]", "We told our pilot to climb.")
        .screenshot("incident-declined");
  }

  /** Adds a BaseStation feed to a node's settings. Two aircraft cross, and a third flies by. */
  private ServerSocket startRadar(Path data, double eastNm, int lateSeconds) throws IOException {
    var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    Files.writeString(
        data.resolve("hotline.toml"),
        "%n[feeds.radar]%nkind = \"sbs\"%nat = \"127.0.0.1:%d\"%n".formatted(server.getLocalPort()),
        StandardOpenOption.APPEND);
    Thread.ofVirtual()
        .start(() -> {
          try (Socket node = server.accept();
              var out = new PrintStream(node.getOutputStream(), true, StandardCharsets.US_ASCII)) {
            while (!ended.await(500, TimeUnit.MILLISECONDS)) {
              double nm = (seconds() - lateSeconds - SECONDS_TO_PASS) * 360 / 3_600;
              report(out, "4B1801", "NOR88", 9_300, eastNm + nm, 0, 90);
              report(out, "4B1802", "SOU19", 9_000, eastNm + 0.7, nm - 0.3, 0);
              report(out, "4B1803", "SWR12", 24_000, eastNm - nm, 8, 270);
            }
          } catch (IOException | InterruptedException e) {
            // The test has ended.
          }
        });
    return server;
  }

  private static void report(
      PrintStream out,
      String address,
      String callSign,
      int feet,
      double eastNm,
      double northNm,
      int degrees) {
    out.printf("MSG,1,,,%s,,,,,,%s,,,,,,,,0,0,0,0%n", address, callSign);
    out.printf(
        Locale.ROOT,
        "MSG,3,,,%s,,,,,,,%d,,,%.5f,%.5f,,,0,0,0,0%n",
        address,
        feet,
        47.15 + northNm / 60,
        7.45 + eastNm / 40.8);
    out.printf(Locale.ROOT, "MSG,4,,,%s,,,,,,,,360,%d,,,0,,0,0,0,0%n", address, degrees);
  }
}
