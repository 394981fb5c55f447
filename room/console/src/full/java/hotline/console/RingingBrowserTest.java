package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.Fallback;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a page rings, answers and joins a call, and what it shows when that fails. */
class RingingBrowserTest extends CallPageTest {
  /** Drops the lists that the event stream delivers, as if the node were slow to render them. */
  private static final String NO_STREAMED_LISTS_SCRIPT =
      """
      window.SharedWorker = class extends SharedWorker {
        constructor(address) {
          super(address);
          this.port.addEventListener("message", (event) => {
            if (event.data.name === "alarms") event.stopImmediatePropagation();
          });
        }
      };
      """;

  @Test
  void f2SilencesTheStopFirstAndThenTheRingWithoutOpeningTheMicrophone() {
    line.alerts.clear(); // A traffic alert would rank above the ring.

    setCall(false, CallState.RINGING, null);
    Page page = openPage();
    press(page, "F2");
    page.locator(".item.p1[data-state=accepted]").waitFor();
    page.locator(".item[data-key^=call-][data-state=unaccepted]").waitFor();
    press(page, "F2");
    page.locator(".item[data-key^=call-][data-state=accepted]").waitFor();

    setCall(false, CallState.CONNECTED, null); // Another post has answered.
    awaitText(page, "#todo button", "Join the call");
    assertThat(page.evaluate("microphones.length")).isEqualTo(0);
    assertThat(countRequests("AnswerCall")).isZero();
    assertThat(line.calls.joiners).isEmpty();

    page.locator("[data-call-action=join]").click();
    awaitConnection(page, "open");
    assertThat(page.evaluate("microphones[0].requested.echoCancellation")).isEqualTo(true);
  }

  @Test
  void f7RingsWithoutLeavingThePageAndADeclineClosesTheMicrophone() {
    Page page = openPage();
    page.context().grantPermissions(List.of("microphone"));
    navigateTo(page, "/messages/new");
    page.locator("textarea[name=text]").fill("half a sentence");
    press(page, "F7");
    awaitText(page, "#todo .call", "Ringing at South");
    awaitOpenMicrophones(page, 1);
    setCall(true, CallState.DECLINED, Fallback.NO_ANSWER);
    page.locator("#todo .call " + TELEPHONE).waitFor();
    awaitOpenMicrophones(page, 0);
    assertThat(line.calls.spokenPackets).isEmpty();
    assertThat(page.locator("textarea[name=text]").inputValue()).isEqualTo("half a sentence");
  }

  /** Rings South while the page's updates are held back, and adds their requests to the list. */
  private Page ringWithoutUpdates(List<Route> heldUpdates) {
    Page page = openPage();
    page.context().grantPermissions(List.of("microphone"));
    page.addInitScript(NO_STREAMED_LISTS_SCRIPT);
    navigateTo(page, "/messages/new");
    page.route("**/messages/new", heldUpdates::add);
    page.waitForCondition(() -> !heldUpdates.isEmpty());
    press(page, "F7");
    awaitOpenMicrophones(page, 1);
    assertThat(page.locator("#todo .call").count()).isZero();
    return page;
  }

  private static void advanceClock(Page page, int seconds) {
    page.evaluate(
        """
        (seconds) => {
          const now = performance.now.bind(performance);
          performance.now = () => now() + 1000 * seconds;
          document.dispatchEvent(new Event("hotline:tick"));
        }
        """,
        seconds);
  }

  @Test
  void callerStaysOnACallWhoseCardArrivesLate() {
    List<Route> heldUpdates = new ArrayList<>();
    Page page = ringWithoutUpdates(heldUpdates);

    advanceClock(page, 10);

    assertThat(page.evaluate(OPEN_MICROPHONES)).isEqualTo(1);
    setCall(true, CallState.CONNECTED, null);
    page.route("**/messages/new", Route::resume);
    heldUpdates.forEach(Route::resume);
    awaitConnection(page, "open");
    assertToneIsHeardBack(page);
  }

  @Test
  void callWhoseCardNeverArrivesFailsVisibly() {
    Page page = ringWithoutUpdates(new ArrayList<>());

    advanceClock(page, 100);

    page.locator("#call-problem " + TELEPHONE).waitFor();
    awaitOpenMicrophones(page, 0);
  }

  @Test
  void microphoneClosesWhenNewerListsLackTheCall() {
    Page page = openPage();
    press(page, "F7");
    awaitText(page, "#todo .call", "Ringing at South");
    awaitOpenMicrophones(page, 1);

    line.calls.remove();
    line.notifyChange();

    awaitOpenMicrophones(page, 0);
    assertThat(page.locator("#call-problem").isVisible()).isFalse();
  }

  @Test
  void f7AsksWhichOfSeveralPartiesToCall() {
    line.parties.add(Samples.partyInForce("east", false));
    Page page = openPage();
    press(page, "F7");
    page.locator("#call-choice button:focus").waitFor();
    assertThat(page.evaluate("microphones.length")).isEqualTo(0);
    page.keyboard().press("Tab");
    page.keyboard().press("Enter");
    page.waitForCondition(() -> countRequests("RingParty[party=east") == 1);
  }

  @Test
  void f7LeadsWithTheTelephoneNumberOfAnUnreachablePartyAndCanStillRing() {
    line.warnings.add(new Views.Trouble(Samples.NOW, "not-reachable-south", "Call.", true));
    Page page = openPage();
    press(page, "F7");
    page.locator("#call-choice " + TELEPHONE + ":focus").waitFor();
    assertThat(page.evaluate("microphones.length")).isEqualTo(0);
    assertThat(countRequests("RingParty")).isZero();
    assertAccessible(page, "the choice of the telephone");

    page.locator("#call-choice button:has-text('Ring South anyway')").click();
    page.waitForCondition(() -> countRequests("RingParty[party=south") == 1);
  }

  @Test
  void pageThatCannotSpeakShowsTheTelephoneAndLeavesTheCallToOtherPosts() {
    setCall(false, CallState.RINGING, null);
    Page page = openPage();
    for (List<String> fault :
        List.of(
            List.of("microphoneError = 'NotAllowedError'", "does not allow the microphone"),
            List.of("microphoneError = 'NotFoundError'", "No microphone could be opened"),
            List.of("delete window.AudioEncoder", "This browser cannot make calls"))) {
      page.evaluate(fault.getFirst());
      press(page, "F7");
      awaitText(page, "#call-problem", fault.getLast());
      page.locator("#call-problem " + TELEPHONE).waitFor();
    }
    assertThat(countRequests("AnswerCall")).isZero();
  }

  @Test
  void refusedAnswerOrJoinClosesTheMicrophone() {
    setCall(false, CallState.RINGING, null);
    Page page = openPage();
    line.forcedRefusal = Reply.refused("call-taken", "Another officer has answered.");
    press(page, "F7");
    awaitText(page, "#told", "Another officer has answered.");
    awaitOpenMicrophones(page, 0);

    line.calls.joinRefusal = new RefusedException("call-full", Sentence.verbatim("Full."));
    setCall(false, CallState.CONNECTED, null);
    page.locator("[data-call-action=join]").click();
    awaitText(page, "#call-problem", "Four people");
    awaitOpenMicrophones(page, 0);
  }

  @Test
  void callButtonOnACardRings() {
    line.addMessage(Samples.message(7, "STOP", "north", Samples.NOW, 4, null));
    Page page = openPage();

    page.locator("#todo [data-key^=STOP-north] h3").click();
    page.locator("#todo-list [data-call-action=ring]").click();

    awaitText(page, "#todo h3", "Calling South");
    awaitOpenMicrophones(page, 1);
  }
}
