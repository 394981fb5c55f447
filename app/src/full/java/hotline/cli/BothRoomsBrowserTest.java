package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.api.query.LineApi;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.PartyState;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks, on two real nodes, that open pages follow the line's status and the watch. */
@InBrowser
class BothRoomsBrowserTest {
  private static String submit(LineApi party, Request request) {
    var reply = party.submit(request);
    assertThat(reply.done()).as(reply.toString()).isTrue();
    return String.valueOf(reply.id());
  }

  @Test
  void openPagesFollowOffersKeepOutsAndHandovers(@TempDir Path folder) throws Exception {
    try (TwoPartyLine line = RealisticDay.createLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      LineApi north = line.startNode(line.northData).api();
      LineApi south = line.startNode(line.southData).api();
      line.agreeOnFirstTerms();
      RealisticDay.declare(line, folder, Instant.now().plus(20, ChronoUnit.MINUTES));
      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser desk = OfficerBrowser.open(browser, line.southData)) {
        followOffers(desk, north, south);
        readKeepOutOnAPhone(desk, line);
        line.stopNode(line.northData);
        takeOver(desk, south);
        assertThat(desk.takeErrors()).isEmpty();
      }
    }
  }

  private static void followOffers(OfficerBrowser desk, LineApi north, LineApi south) {
    desk.navigateTo("/status");
    submit(north, new StatusRequest.State(PartyState.SUSPENDED, "+10", null, "Live firing."));
    desk.awaitText("#todo", "North will suspend the line");
    String offer = submit(north, new StatusRequest.Offer(null, "Medical flights only.", 600));
    desk.awaitText("#offers", "Medical flights only.");
    desk.locateAll("#offers [name=reason]").fill("Half a reason");

    String counter = submit(south, new StatusRequest.Offer(null, "All flights.", 600, offer, null));
    desk.awaitText("#offers", "All flights.").screenshot("rooms-offers");
    submit(north, new StatusRequest.Decide(counter, StatusRequest.Verb.REFUSE, "Not today."));
    desk.awaitText("#todo", "North has refused the offer")
        .awaitText("#earlier[open]", "Not today.");
    assertThat(desk.locateAll("#offers [name=reason]").inputValue()).isEqualTo("Half a reason");
    desk.locateAll("#earlier").scrollIntoViewIfNeeded();
    desk.screenshot("rooms-refused");
  }

  private static void readKeepOutOnAPhone(OfficerBrowser desk, TwoPartyLine line) {
    chooseLanguage(desk, "ru");
    desk.page().setViewportSize(390, 720);
    TwoPartyLine.submit(
        line.northData, "keep-out send --radius 40NM --at", Cli.singleArgument("46.6 N 8.9 E"));
    desk.locateAll(".alarm-banner .affected").waitFor();
    desk.screenshot("rooms-phone");
    assertThat(
            desk.locateAll(".alarm-banner .content-of")
                .evaluate("(facts) => facts.scrollHeight - facts.clientHeight"))
        .as("the height that is cut off")
        .isEqualTo(0);
    desk.page().setViewportSize(1_440, 900);
    chooseLanguage(desk, "en");
  }

  private static void chooseLanguage(OfficerBrowser desk, String code) {
    desk.navigateTo("/phrases").click(desk.locateAll("main [name=language][value=" + code + "]"));
    desk.locateAll("html[lang=" + code + "]").waitFor();
  }

  private static void takeOver(OfficerBrowser desk, LineApi south) {
    String post =
        south.watches().watch().stream()
            .filter(each -> each.party().equals("south"))
            .findFirst()
            .orElseThrow()
            .post();
    desk.navigateTo("/watch");
    submit(south, new WatchRequest.Take(post, "Sara T.", true));
    desk.awaitText("#holder-" + post, "Sara T.").fillField("toOfficer", "Boris M.");
    desk.click(desk.locateAll("#hand-over-" + post + " > button"));
    desk.awaitText("#holder-" + post, "Handover to Boris M.");
    desk.locateAll("main [name=officer]:visible").first().fill("Boris M.");
    desk.screenshot("rooms-handover");
    desk.locateAll("[name=read]").check();
    desk.screenshot("rooms-handover-items");
    desk.click(desk.locateAll("#take-" + post)).awaitText("#top", "Boris M.");
  }
}
