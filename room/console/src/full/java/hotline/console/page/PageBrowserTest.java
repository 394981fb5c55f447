package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.MessagingViews;
import hotline.console.BrowserTest;
import hotline.console.SampleChannel;
import hotline.console.SamplePageServer;
import hotline.console.Samples;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the pages in a browser, with and without scripts. */
class PageBrowserTest extends BrowserTest {
  private static final List<String> PAGE_PATHS =
      List.of(
          "/",
          "/messages",
          "/flights",
          "/todo",
          "/status",
          "/terms",
          "/help",
          "/help/card",
          "/start",
          "/record",
          "/keys",
          "/watch",
          "/paper",
          "/connectors",
          "/layers",
          "/points",
          "/stick",
          "/settings",
          "/menu",
          "/plan",
          "/calls",
          "/keepouts",
          "/keep-out",
          "/traffic",
          "/alerts/7",
          "/search?q=swr",
          "/notices/new",
          "/notices/import",
          "/messages/new",
          "/notices/N-0412",
          "/notices/S-0288",
          "/messages/" + Samples.statementId(94),
          "/messages/" + Samples.statementId(89),
          "/messages/" + Samples.statementId(85),
          "/nowhere",
          "/incidents",
          "/incidents/I-KQWM",
          "/group",
          "/group/W-TRBD",
          "/breaches",
          "/third",
          "/terms/draft",
          "/replay",
          "/incidents?at=14:00Z",
          "/incidents/I-KQWM?at=14:00Z",
          "/group?at=14:00Z",
          "/group/W-TRBD?at=14:00Z",
          "/breaches?at=14:00Z",
          "/third?at=14:00Z",
          "/terms?at=14:00Z",
          "/?at=14:00Z",
          "/status?at=14:00Z",
          "/messages/" + Samples.statementId(91) + "?at=14:00Z");

  @Test
  void everyPageIsAccessible() {
    SamplePageServer.setUpScene(line, "suspended");
    for (ColorScheme colours : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
      Page page = openConsole(true, colours);
      for (String path : colours == ColorScheme.DARK ? PAGE_PATHS : PAGE_PATHS.subList(0, 7)) {
        navigateTo(page, path);
        assertAccessible(page, path + " " + colours);
      }
      page.context().close();
    }
  }

  @Test
  void everyPageFitsASmallPhone() {
    SamplePageServer.setUpScene(line, "suspended");
    Page page = openConsole(false, ColorScheme.LIGHT);
    page.setViewportSize(320, 640);
    for (String path : PAGE_PATHS) {
      navigateTo(page, path);
      page.locator("details").evaluateAll("all => all.forEach(each => { each.open = true; })");
      assertThat(horizontalOverflow(page)).as(path).isEqualTo(0);
    }
  }

  @Test
  void urgentButtonsAreLargeAndInTheSamePositionOnEveryPage() {
    Page page = openConsole(true, ColorScheme.DARK);
    navigateTo(page, "/");
    var homeBox = page.locator(".urgent .stop").boundingBox();
    assertThat(homeBox.height).isGreaterThanOrEqualTo(44);
    assertThat(page.locator("form.accept button").first().boundingBox().height)
        .isGreaterThanOrEqualTo(44);
    for (String path :
        List.of("/status", "/record", "/notices/new", "/messages/" + Samples.statementId(94))) {
      navigateTo(page, path);
      var box = page.locator(".urgent .stop").boundingBox();
      assertThat(List.of(box.x, box.y)).as(path).isEqualTo(List.of(homeBox.x, homeBox.y));
    }
  }

  @Test
  void f2AcknowledgesAndF8SendsStop() {
    Page page = openConsole(true, ColorScheme.DARK);
    assertThat(page.locator("form.accept:visible").count()).isGreaterThan(1);
    assertThat(page.locator(".item kbd:visible").count())
        .as("only the next item to acknowledge shows the key")
        .isEqualTo(1);
    page.keyboard().press("F2");
    page.locator(".item.p1[data-state=accepted]").waitFor();
    assertThat(line.receivedRequests)
        .contains(
            new MessageRequest.Accept(Samples.statementId(94), "ops", "M. Okafor").toString());
    page.keyboard().press("F8");
    page.waitForURL(
        address -> address.contains("/messages/") && !address.contains(Samples.statementId(94)));
    assertThat(line.receivedRequests).anyMatch(call -> call.startsWith("Send[kind=STOP"));
  }

  private long countCalls(String prefix) {
    return line.receivedRequests.stream().filter(each -> each.startsWith(prefix)).count();
  }

  @Test
  void twoQuickPressesOfF2AcknowledgeTwoAlarms() {
    line.addMessage(Samples.message(60, "STOP", "south", Samples.NOW, 4, "Stop all."));
    Page page = openConsole(true, ColorScheme.DARK);
    page.clock().setFixedTime(System.currentTimeMillis());
    page.keyboard().press("F2");
    page.keyboard().press("F2");
    page.locator(".item.p1[data-state=accepted]").nth(1).waitFor();
    assertThat(countCalls("Accept[")).isEqualTo(2);
  }

  /** A further STOP arrives between the two presses of an accidental double press. */
  @Test
  void doublePressSendsOnceAndAcknowledgesNoAlarmThatArrivedMeanwhile() {
    Page page = openConsole(true, ColorScheme.DARK);
    long now = System.currentTimeMillis();
    page.clock().setFixedTime(now);
    page.keyboard().press("F2");
    page.locator(".item.p1[data-state=accepted]").waitFor();
    line.addMessage(Samples.message(60, "STOP", "south", Samples.NOW, 4, "Stop all."));
    page.locator(".alarm-banner[data-key*='" + Samples.statementId(60) + "']").waitFor();
    page.keyboard().press("F2");
    page.locator(".urgent .stop").dblclick();
    page.waitForURL("**/messages/**");
    String first = page.url();
    page.keyboard().press("F8");
    page.clock().setFixedTime(now + 1_000);
    page.keyboard().press("F8");
    page.waitForURL(address -> address.contains("/messages/") && !address.equals(first));
    assertThat(countCalls("Accept[message=" + Samples.statementId(60))).isZero();
    assertThat(countCalls("Send[kind=STOP")).isEqualTo(2);
  }

  /**
   * Browsers block sound until the user interacts with the page, so the page warns of that first.
   */
  @Test
  void alarmSoundsUntilAcknowledged() {
    Page page = openConsole(true, ColorScheme.DARK);
    page.locator(".frame[data-sound=off]").waitFor();
    page.locator("#sound-off button").click();
    page.locator(".frame[data-sound=sounding]").waitFor();
    assertThat(page.locator("#sound-off").isVisible()).isFalse();
    acknowledgeAllAlarms(page);
  }

  private static void acknowledgeAllAlarms(Page page) {
    Locator sounding = page.locator(".item[data-state=unaccepted]");
    for (int left = sounding.count(); left > 0; left = sounding.count()) {
      int before = left;
      page.evaluate("sessionStorage.clear()"); // Resets the double-press guard.
      page.keyboard().press("F2");
      page.waitForCondition(() -> sounding.count() < before);
    }
    page.locator(".frame[data-sound=on]").waitFor();
  }

  /** While an officer is on watch, the page keeps the screen awake, or warns that it cannot. */
  @Test
  void pageReportsThatItCanSoundAndKeepsTheScreenAwake() {
    line.submit(new WatchRequest.Take("ops", "M. Okafor"));
    for (boolean allowed : List.of(true, false)) {
      Page page = newPage(true, ColorScheme.DARK);
      page.addInitScript(
          "WakeLock.prototype.request = async () => { if (%s) return { released: false }; throw 0; }"
              .formatted(allowed));
      page.addInitScript("StorageManager.prototype.persist = async () => { window.kept = true; }");
      page.navigate(server.issuePageLink());
      assertThat(line.postsWithWorkingSound)
          .as("the user has not interacted with the page")
          .isEmpty();
      page.locator("#sound").click();
      page.waitForResponse("**/sounding", () -> {});
      assertThat(line.postsWithWorkingSound).containsExactly("ops");
      assertThat(page.locator("#may-sleep").isVisible()).isEqualTo(!allowed);
      assertThat(page.evaluate("window.kept"))
          .as("persistent storage is requested")
          .isEqualTo(true);
      page.context().close();
      line.postsWithWorkingSound.clear();
    }
  }

  @Test
  void newAlarmAppearsWithoutReloadAndKeepsTypedText() {
    Page page = openConsole(true, ColorScheme.DARK);
    navigateTo(page, "/messages/new");
    page.locator("textarea[name=text]").fill("half a sentence");
    MessagingViews.Message warning =
        Samples.message(60, "WARNING", "south", Samples.NOW, 4, "Missile test now.");
    line.addMessage(warning);
    page.locator("#todo", new Page.LocatorOptions().setHasText("Missile test now.")).waitFor();
    assertThat(page.locator("textarea[name=text]").inputValue()).isEqualTo("half a sentence");
    assertThat(page.locator("textarea[name=text]").evaluate("e => e === document.activeElement"))
        .isEqualTo(true);
  }

  /** The status page must never contradict the top bar. */
  @Test
  void statusChangeAppearsWithoutReload() {
    Page page = openConsole(true, ColorScheme.DARK);
    navigateTo(page, "/status");
    page.locator("#other-status > summary").click();
    page.locator("#other-status textarea").fill("half a sentence");
    line.setPartyStatus("south", "SUSPENDED", null, "After an incident.");
    line.notifyChange();
    page.locator("#standing", new Page.LocatorOptions().setHasText("After an incident.")).waitFor();
    assertThat(page.locator("#other-status textarea:visible").inputValue())
        .isEqualTo("half a sentence");
  }

  /** A refused form is displayed at its action's URL, which has no page of its own. */
  @Test
  void refusedFormKeepsReceivingLiveUpdates() {
    Page page = openConsole(true, ColorScheme.DARK);
    navigateTo(page, "/messages/new");
    page.locator("textarea[name=text]").fill("half a sentence");
    line.forcedRefusal = Reply.refused("stale", "Again.");
    page.locator("main button:text-is('Send')").click();
    page.locator("#told", new Page.LocatorOptions().setHasText("Again.")).waitFor();
    line.forcedRefusal = null;
    line.setPartyStatus("south", "SUSPENDED", null, "After an incident.");
    line.notifyChange();
    page.locator("#top", new Page.LocatorOptions().setHasText("Suspended")).waitFor();
    assertThat(page.locator("textarea[name=text]").inputValue()).isEqualTo("half a sentence");
  }

  /** The session ends while the user is typing, and a new one begins in another window. */
  @Test
  void formTypedBeforeANewSessionIsAccepted() {
    Page page = openConsole(true, ColorScheme.DARK);
    navigateTo(page, "/messages/new");
    page.locator("textarea[name=text]").fill("half a sentence");
    String token = page.locator("main input[name=csrf]").inputValue();
    page.context().newPage().navigate(server.issuePageLink());
    page.waitForFunction(
        "old => document.querySelector('main input[name=csrf]').value !== old", token);
    page.locator("main button:text-is('Send')").click();
    page.waitForURL("**said=*");
    assertThat(line.receivedRequests).anyMatch(call -> call.contains("half a sentence"));
  }

  /** An officer may leave the paper form open after printing it. */
  @Test
  void paperFormShowsAlarmsButPrintsWithoutThem() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/paper");
    line.addMessage(Samples.message(60, "STOP", "south", Samples.NOW, 4, "Stop all."));
    page.locator("#alarm-banner", new Page.LocatorOptions().setHasText("Stop all.")).waitFor();
    page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
    assertThat(page.locator("#todo:visible, #alarm-banner:visible").count()).isZero();
    assertThat(page.locator(".sheet").first().isVisible()).isTrue();
    String pdf = new String(page.pdf(), StandardCharsets.ISO_8859_1);
    assertThat(Pattern.compile("/Type */Page\\b").matcher(pdf).results()).hasSize(2);
  }

  /**
   * A new alarm must appear even while the user has the focus or a mouse button down in the list.
   */
  @Test
  void clickSurvivesAnAlarmThatArrivesDuringIt() {
    Page page = openConsole(true, ColorScheme.DARK);
    Locator accept =
        page.locator(".item:has(a[href$='" + Samples.statementId(94) + "']) form.accept button");
    accept.focus();
    accept.hover();
    page.mouse().down();
    line.addMessage(Samples.message(60, "STOP", "south", Samples.NOW, 4, "Stop all."));
    page.locator("#alarm-banner", new Page.LocatorOptions().setHasText("Stop all.")).waitFor();
    assertThat(accept.evaluate("button => button === document.activeElement")).isEqualTo(true);
    page.mouse().up();
    page.locator(".item.p1[data-state=accepted]").waitFor();
    assertThat(line.receivedRequests)
        .contains(
            new MessageRequest.Accept(Samples.statementId(94), "ops", "M. Okafor").toString());
  }

  /**
   * A browser opens at most six connections to a host, so one stream for each page would use them
   * up.
   */
  @Test
  void stopCanBeSentWithManyPagesOpen() {
    Page first = openConsole(true, ColorScheme.DARK);
    for (int i = 0; i < 7; i++) {
      Page another = first.context().newPage();
      navigateTo(another, "/terms");
      another.locator(".frame[data-sound]").waitFor();
    }
    first.keyboard().press("F8");
    first.waitForURL("**/messages/**");
    assertThat(line.receivedRequests).anyMatch(call -> call.startsWith("Send[kind=STOP"));
  }

  @Test
  void pageWithInvalidReplayTimeKeepsReceivingLiveUpdates() {
    Page page = openConsole(true, ColorScheme.DARK);
    page.evaluate("hotline.open('/?at=nonsense')");
    page.waitForURL("**/*nonsense");
    line.vacatePost("duty");
    page.locator("#top:has-text('nobody on watch')").waitFor();
    assertThat(page.locator("#told").isVisible()).isTrue();
    browserErrors.removeIf(each -> each.contains("422"));
  }

  /**
   * Browsers run a hidden page's timers only once a minute, so this test disables them altogether.
   */
  @Test
  void lostConnectionToTheNodeIsDisplayedAndSounded() {
    Page page = newPage(true, ColorScheme.DARK);
    page.addInitScript("window.setInterval = () => 0");
    page.navigate(server.issuePageLink());
    page.locator("#sound").click();
    acknowledgeAllAlarms(page);
    server.close();
    page.locator(".frame[data-stale][data-sound=sounding]").waitFor();
    assertThat(page.locator("#node-gone").innerText()).contains("Your node has not answered");
    String here = page.url();
    page.keyboard().press("F8");
    page.locator("#unsent-STOP").waitFor();
    assertThat(page.locator("#todo h3:visible").first().innerText())
        .isEqualTo("STOP WAS NOT SENT. Call now.");
    assertThat(page.url())
        .as("the page stays, so that it can resume when the node is back")
        .isEqualTo(here);
    browserErrors.clear(); // the browser logs the broken stream
  }

  @Test
  void everythingWorksWithoutScripts() {
    Page page = openConsole(false, ColorScheme.LIGHT);
    clickAndAwaitPage(page.locator(".urgent .stop"));
    assertThat(page.locator("#sh").innerText()).contains("STOP NOT DELIVERED");
    navigateTo(page, "/messages/" + Samples.statementId(94));
    clickAndAwaitPage(page.locator(".stopbox button"));
    assertThat(page.locator(".stopbox").innerText()).contains("Acknowledged by M. Okafor");
    page.locator("input[value=WILCO]").check();
    page.locator("main input[name=text]").fill("turning north");
    clickAndAwaitPage(page.locator("button:has-text('Send answer')"));
    assertThat(page.locator(".stopbox").innerText()).contains("Answered: WILCO");

    navigateTo(page, "/notices/new");
    page.locator("[name=where]").fill("5 NM around N 47 30.0 E 008 20.0");
    page.locator("[name=levels]").fill("FL100-120");
    page.locator("[name=when]").fill("+20 for 1 h");
    clickAndAwaitPage(page.locator("button:has-text('Declare')"));
    navigateTo(page, "/flights");
    assertThat(page.locator("#table").innerText()).contains("N-0417");

    line.channelWords.addAll(SampleChannel.zoneSuspensionAndRestoration("No patrols."));
    navigateTo(page, "/status");
    clickAndAwaitPage(page.locator("button:text-is('Accept')").last());
    assertThat(line.receivedRequests)
        .anyMatch(
            call -> call.startsWith("Decide[offer=" + Samples.statementId(99) + ", verb=ACCEPT"));
    page.locator("#fo > summary").click();
    page.locator("#fo textarea").fill("We offer to come back.");
    clickAndAwaitPage(page.locator("button:has-text('Send the offer')"));
    assertThat(page.locator("main").innerText()).contains("We offer to come back.");
    page.locator("#suspend > summary").click();
    page.locator("#suspend textarea").fill("After an incident.");
    clickAndAwaitPage(page.locator("button:text-is('Suspend now')"));
    assertThat(page.locator("main").innerText()).contains("Suspended", "After an incident.");
  }

  @Test
  void untrustedTextIsDisplayedButNotExecuted() {
    String untrustedText = "<img src=x onerror=\"document.title='pwned'\"><b>bold</b>\u202etext";
    line.addMessage(Samples.message(61, "WARNING", "south", Samples.NOW, 4, untrustedText));
    line.setPartyStatus("south", "SUSPENDED", null, untrustedText);
    Page page = openConsole(true, ColorScheme.DARK);
    for (String path :
        List.of(
            "/",
            "/status",
            "/messages/" + Samples.statementId(61),
            "/paper/" + Samples.statementId(61))) {
      navigateTo(page, path);
      assertThat(page.locator("img").count()).isZero();
      assertThat(page.title()).doesNotContain("pwned");
      assertThat(page.content()).contains("⟦U+202E⟧");
    }
  }

  @Test
  void contentSecurityPolicyBlocksInlineScripts() {
    Page page = openConsole(true, ColorScheme.DARK);
    Object blocked =
        page.evaluate(
            """
            () => new Promise((done) => {
              document.addEventListener("securitypolicyviolation", (event) => done(event.effectiveDirective));
              const script = document.createElement("script");
              script.textContent = "document.title = 'ran'";
              document.head.append(script);
            })\
            """);
    assertThat(blocked).isEqualTo("script-src-elem");
    assertThat(page.title()).endsWith("Watch · Hotline");
    browserErrors.clear(); // the browser logs the blocked script
  }
}
