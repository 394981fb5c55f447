package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.WebSocket;
import hotline.api.auth.Role;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import hotline.testkit.InBrowser;
import hotline.testkit.LongTest;
import hotline.testkit.ProcessClock;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a quiet night at two node processes whose clock is shifted. An officer has the watch at
 * North, and a supervisor at South.
 */
@InBrowser
@LongTest
@Timeout(600)
@RealTime
class IdleNightTest {
  private static final String PASSWORD = "a phrase for the quiet night";

  @TempDir private Path folder;

  @Test
  void stopIsAcknowledgedAnsweredAndFollowedByACallAfterThreeIdleHours() throws Exception {
    ProcessClock clock = new ProcessClock(folder);
    try (var _ =
            new MultiProcessLine(
                folder, List.of("north", "south"), (each, _) -> clock.installIn(each));
        Playwright playwright = OfficerBrowser.createPlaywright();
        Browser browser =
            OfficerBrowser.launchChromium(
                playwright,
                "--use-fake-device-for-media-stream",
                "--use-fake-ui-for-media-stream")) {
      OfficerBrowser north = takeTheWatch(browser, "north", "Ann", Role.OFFICER);
      OfficerBrowser south = takeTheWatch(browser, "south", "Boris", Role.SUPERVISOR);
      List<WebSocket> sockets = new CopyOnWriteArrayList<>();
      south.page().onWebSocket(sockets::add);

      clock.advanceWallClock(Duration.ofHours(3));
      south.awaitText("#who", "Idle for an hour");
      north.pressKey("F8");
      south.awaitText(".alarm-banner", "STOP from North").pressKey("F2");
      north.awaitText("main", "Acknowledged by Boris");
      south.pressButton("STOP from North", "WILCO");
      north.awaitText("main", "Answered: WILCO").pressKey("F7");
      south.pressButton("Call from North", "Answer");
      north.awaitText("#todo .call", "Answered by Boris");
      awaitSpeech(north);
      awaitSpeech(south);
      north.pressButton("Your STOP", "Lift").pressButton("Your STOP", "Yes");
      south.awaitText("body", "STOP lifted by North");
      assertThat(north.locateAll("a[href='/sign-in']").count()).isZero();

      signInAgainDuringTheCall(south);
      // The node checks the call's session before each status message.
      AtomicInteger statuses = new AtomicInteger();
      sockets.getFirst().onFrameReceived(frame -> statuses.addAndGet(frame.text() == null ? 0 : 1));
      south.page().waitForCondition(() -> statuses.get() >= 2);
      assertThat(sockets).singleElement().matches(each -> !each.isClosed(), "is still open");
      assertThat(runSuccessfully("officer audit --data", south.dataDirectory()).out())
          .containsPattern("while-idle +duty .* POST /act/messages/\\w+/answer");
      assertThat(runSuccessfully("record show --data", north.dataDirectory()).out())
          .doesNotContain("idle");
    }
  }

  private OfficerBrowser takeTheWatch(Browser browser, String party, String officer, Role role)
      throws IOException {
    Path data = folder.resolve(party);
    PasswordHash hash = PasswordHash.of(PASSWORD, new SecureRandom());
    Accounts.inDataFolder(data).add(new Account("duty", officer, role, hash, null));
    OfficerBrowser desk =
        OfficerBrowser.openSignInPage(browser, data, TwoPartyLine.apiAddress(data));
    signIn(desk, PASSWORD).awaitText("#who", officer);
    desk.page().check("input[name=sound][value=yes]");
    return desk.pressButton("Take the watch here")
        .awaitText("#top", officer)
        .navigateTo("/messages");
  }

  private static OfficerBrowser signIn(OfficerBrowser desk, String password) {
    return desk.fillField("name", "duty").fillField("password", password).pressButton("Sign in");
  }

  private static void awaitSpeech(OfficerBrowser desk) {
    try {
      desk.page()
          .waitForFunction("() => document.querySelector('[data-call-part=output]')?.value > 0");
    } catch (TimeoutError e) {
      Object card = desk.page().evaluate("document.querySelector('#todo .call')?.outerHTML");
      throw new AssertionError("No speech was heard. The card of the call is: " + card, e);
    }
  }

  /** The supervisor's further rights have lapsed, and return without a new document. */
  private static void signInAgainDuringTheCall(OfficerBrowser desk) {
    desk.page().evaluate("window.sameDocument = true");
    desk.click(desk.locateAll("nav a[href='/status']"))
        .awaitText("main fieldset[disabled]", "Sign in to do this");
    desk.screenshot("night-lapsed-form");
    desk.click(desk.locateAll("main fieldset[disabled] a[href='/sign-in']"));
    signIn(desk, "a wrong password").awaitText("main", "Name, password or code is wrong");
    desk.screenshot("night-sign-in");
    signIn(desk, PASSWORD).locateAll(".frame.home").waitFor();
    desk.click(desk.locateAll("nav a[href='/status']"))
        .locateAll("details:has(form[action='/act/status'])")
        .first()
        .waitFor();
    awaitSpeech(desk);
    assertThat(desk.page().evaluate("window.sameDocument")).isEqualTo(true);
  }
}
