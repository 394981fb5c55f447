package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.Fallback;
import hotline.api.view.Views;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the page's part in a call, and its failures, with a synthetic microphone. */
class CallBrowserTest extends BrowserTest {
  /**
   * Replaces the microphone with a tone. {@code microphones} lists every track that was opened, and
   * {@code microphoneError} makes opening one fail.
   */
  private static final String MICROPHONE_SCRIPT =
      """
      window.microphones = [];
      navigator.mediaDevices.getUserMedia = async ({ audio }) => {
        if (window.microphoneError) throw new DOMException("", microphoneError);
        const context = new AudioContext();
        const [tone, output] = [context.createOscillator(), context.createMediaStreamDestination()];
        tone.connect(output);
        tone.start();
        microphones.push(Object.assign(output.stream.getAudioTracks()[0], { requested: audio }));
        return output.stream;
      };
      navigator.mediaDevices.enumerateDevices = async () => [{ kind: "audioinput", deviceId: "headset", label: "Headset" }];
      """;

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

  private static final String OPEN_MICROPHONES =
      "microphones.filter((track) => track.readyState === 'live').length";
  private static final String TELEPHONE = "a[href='tel:+41225550142']:visible";

  private Page openPage() {
    Page page = newPage(true, ColorScheme.LIGHT);
    page.addInitScript(MICROPHONE_SCRIPT);
    page.navigate(server.issuePageLink());
    navigateTo(page, "/calls");
    return page;
  }

  private void setCall(boolean own, CallState state, @Nullable Fallback fallback) {
    line.calls.set(own, state, fallback);
    line.notifyChange();
  }

  private Page openPageOnACall() {
    setCall(false, CallState.RINGING, null);
    Page page = openPage();
    page.locator("[data-call-action=answer]").click();
    awaitConnection(page, "open");
    return page;
  }

  private static void awaitConnection(Page page, String state) {
    page.locator("[data-key=controls][data-connection=" + state + "]").waitFor();
  }

  private static void awaitText(Page page, String selector, String text) {
    page.locator(selector + ":visible", new Page.LocatorOptions().setHasText(text)).waitFor();
  }

  private static void awaitLevel(Page page, String meter, String comparison) {
    page.waitForFunction(
        "() => document.querySelector('[data-call-part=%s]').value %s"
            .formatted(meter, comparison));
  }

  /** Sends 30 of the page's own packets back to it, and waits until its meter has shown them. */
  private void assertToneIsHeardBack(Page page) {
    List<byte[]> spoken = line.calls.spokenPackets;
    awaitLevel(page, "input", "> 50");
    int first = spoken.size();
    page.waitForCondition(() -> spoken.size() >= first + 30);
    page.evaluate(
        """
        () => {
          const meter = document.querySelector("[data-call-part=output]");
          new MutationObserver(() => { window.heard ||= meter.value > 50; }).observe(meter, { attributes: true });
        }
        """);
    spoken.stream().skip(first).limit(30).forEach(line.calls::play);
    page.waitForFunction("() => window.heard");
  }

  private static void awaitOpenMicrophones(Page page, int count) {
    page.waitForFunction("() => " + OPEN_MICROPHONES + " === " + count);
  }

  /** Presses a key, bypassing the guard against accidental double presses. */
  private static void press(Page page, String key) {
    page.evaluate("sessionStorage.removeItem('hotline.pressed')");
    page.keyboard().press(key);
  }

  private long countRequests(String prefix) {
    return line.receivedRequests.stream().filter(each -> each.startsWith(prefix)).count();
  }

  @Test
  void f2SilencesTheStopFirstAndThenTheRingWithoutOpeningTheMicrophone() {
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

    page.locator("#todo-list [data-call-action=ring]").click();

    awaitText(page, "#todo h3", "Calling South");
    awaitOpenMicrophones(page, 1);
  }

  @Test
  void muteAndPushToTalkSendSilenceAtAConstantBitRate() {
    Page page = openPageOnACall();
    awaitLevel(page, "input", "> 50");
    page.locator("[data-call-action=mute]").click();
    awaitLevel(page, "input", "=== 0");
    awaitText(page, ".call p", "Your microphone is muted");
    assertThat(page.locator("[data-call-action=mute]").innerText()).isEqualTo("Unmute");

    page.locator("#todo .call-devices summary").click();
    page.locator("[data-call-part=push-to-talk]").check();
    page.keyboard().down("F4");
    awaitLevel(page, "input", "> 50");
    page.keyboard().up("F4");
    awaitLevel(page, "input", "=== 0");
    int sent = line.calls.spokenPackets.size();
    page.waitForCondition(() -> line.calls.spokenPackets.size() > sent + 25);
    assertThat(line.calls.spokenPackets).allMatch(packet -> packet.length == 60);

    page.locator("#todo [data-call-action=hang-up]").click();
    awaitText(page, "#todo h3", "has ended");
    awaitOpenMicrophones(page, 0);
  }

  @Test
  void lostMicrophoneIsReportedAndReopenedAndAnotherCanBeChosen() {
    Page page = openPageOnACall();
    page.evaluate(
        "microphoneError = 'NotFoundError'; microphones[0].dispatchEvent(new Event('ended'))");
    awaitText(page, ".call p", "The microphone was disconnected, so nobody can hear you");
    page.locator("#todo .call " + TELEPHONE).waitFor();
    page.evaluate(
        "microphoneError = null; navigator.mediaDevices.dispatchEvent(new Event('devicechange'))");
    awaitText(page, ".call p", "opened again");
    awaitLevel(page, "input", "> 50");

    page.locator("#todo .call-devices summary").click();
    page.locator("#todo [data-call-device=audioinput]").selectOption("headset");
    page.waitForFunction("() => microphones.at(-1).requested.deviceId?.exact === 'headset'");
    awaitOpenMicrophones(page, 1);
  }

  @Test
  void callSurvivesAPageChangeAndABrokenSocketButNotAReload() {
    Page page = openPageOnACall();
    FakeCalls calls = line.calls;
    clickAndAwaitPage(page.locator("#tabs a[href='/status']"));
    assertToneIsHeardBack(page);
    assertThat(calls.joiners).hasSize(1);

    page.waitForCondition(calls::hasNoPacketWaiting);
    calls.dropConnection();
    page.waitForCondition(() -> calls.joiners.size() == 2);
    awaitConnection(page, "open");
    assertThat(calls.joiners.getLast().from()).isEqualTo(30);
    assertThat(page.evaluate("microphones.length")).isEqualTo(1);

    page.reload();
    awaitConnection(page, "none");
    assertThat(page.evaluate("microphones.length")).isEqualTo(0);
    page.locator("[data-call-action=join]").click();
    awaitConnection(page, "open");
    // The node ignores repeated packet numbers from one page, and a new session starts at zero.
    assertThat(calls.joiners.get(1).page())
        .isEqualTo(calls.joiners.getFirst().page())
        .isNotEqualTo(calls.joiners.getLast().page());
  }

  @Test
  void lostNodeWarnsThatTheyMayNotHearYou() {
    Page page = openPageOnACall();
    server.close();
    awaitText(page, ".call p", "They may not hear you");
    page.locator("#todo .call " + TELEPHONE).waitFor();
    page.locator("#todo [data-call-action=hang-up]").click();
    awaitOpenMicrophones(page, 0);
    browserErrors.clear(); // The browser logs the broken connections.
  }

  @Test
  @GateTest
  void stopKeyAndAlarmsWorkAfterHostileAudio() {
    Page page = openPageOnACall();
    FakeCalls calls = line.calls;
    Random random = new Random(7);
    for (int i = 0; i < 3_000; i++) {
      byte[] packet = new byte[random.nextInt(200)];
      random.nextBytes(packet);
      if (i % 4 != 0 && packet.length > 0) {
        packet[0] = 0x78; // The header of 20 ms of mono speech, which a node would accept.
      }
      calls.play(packet);
    }
    awaitText(page, ".call p", "of speech was not played");
    page.waitForCondition(() -> calls.skippedPackets.get() > 0);

    press(page, "F8");
    page.waitForCondition(() -> countRequests("Send[kind=STOP") == 1);
    line.addMessage(Samples.message(60, "DISTRESS", "south", Samples.NOW, 4, "Engine fire."));
    awaitText(page, "#todo .item[data-state=unaccepted]", "Engine fire.");
    page.locator(".frame[data-sound=sounding]").waitFor();

    awaitLevel(page, "output", "=== 0");
    assertToneIsHeardBack(page);
  }

  @Test
  void packetsOfATrackThatIsNeverDecodedAreReportedAsSkipped() {
    Page page = openPageOnACall();
    for (int i = 0; i < 3; i++) {
      line.calls.play(new byte[0]);
    }
    page.waitForCondition(() -> line.calls.skippedPackets.get() == 3);
    awaitText(page, ".call p", "of speech was not played");
  }

  @Test
  void microphoneTestOpensTheMicrophoneOnlyFromThePressUntilItsResult() {
    Page page = openPage();
    navigateTo(page, "/watch");
    assertThat(page.evaluate("microphones.length")).isEqualTo(0);
    page.locator("[data-microphone-test]").click();
    awaitText(page, ".microphone-test output", "The microphone works");
    awaitOpenMicrophones(page, 0);
    page.evaluate("microphoneError = 'NotAllowedError'");
    page.locator("[data-microphone-test]").click();
    awaitText(page, ".microphone-test output", "does not allow the microphone");
  }

  @Test
  void cardsAndPagesAreAccessibleAndFitAPhone() {
    setCall(false, CallState.RINGING, null);
    Page page = openPage();
    assertAccessibleAndFitting(page, "ringing");
    press(page, "F7");
    awaitConnection(page, "open");
    page.locator("#todo .call-devices summary").click();
    setCall(false, CallState.CONNECTED, Fallback.NO_RECEIPT);
    awaitText(page, ".call p", "They may not hear you");
    assertAccessibleAndFitting(page, "connected");
    setCall(false, CallState.ENDED, null);
    awaitText(page, "#todo .brief", "has ended");
    page.locator("#todo .brief summary").click();
    assertAccessibleAndFitting(page, "ended");
    clickAndAwaitPage(page.locator("#todo a:text('Summary and recording')"));
    assertAccessibleAndFitting(page, "ended");
  }

  private static void assertAccessibleAndFitting(Page page, String state) {
    assertAccessible(page, state);
    page.setViewportSize(320, 640);
    assertThat(horizontalOverflow(page)).as(state).isEqualTo(0);
    assertThat(page.locator(".call-key").isVisible()).as(state).isTrue();
    assertThat(page.locator("#todo .call").isVisible()).as(state).isEqualTo(!state.equals("ended"));
    page.setViewportSize(1_440, 900);
  }

  /** Imitates Firefox before version 148, on a computer whose audio runs at 44.1 kHz. */
  @Test
  void microphoneThatTheCallsContextRefusesIsHeardAtItsTruePitch() {
    setCall(false, CallState.RINGING, null);
    Page page = openPage();
    page.evaluate(
        """
        () => {
          window.AudioContext = class extends AudioContext {
            constructor(options) { super({ sampleRate: 44100, ...options }); }
            createMediaStreamSource(stream) {
              if (this.sampleRate !== 44100) throw new DOMException("", "NotSupportedError");
              return super.createMediaStreamSource(stream);
            }
          };
          const { connect } = AudioNode.prototype;
          AudioWorkletNode.prototype.connect = function (destination) {
            const analyser = connect.call(this, new AnalyserNode(this.context, { fftSize: 8192 }));
            const bins = new Float32Array(analyser.frequencyBinCount);
            setInterval(() => {
              analyser.getFloatFrequencyData(bins);
              const peak = Math.max(...bins);
              const hertz = bins.indexOf(peak) * 48000 / analyser.fftSize;
              window.truePitch ||= peak > -60 && Math.abs(hertz - 440) < 10;
            }, 50);
            return connect.call(this, destination);
          };
        }
        """);
    page.locator("[data-call-action=answer]").click();
    awaitConnection(page, "open");

    assertToneIsHeardBack(page);
    page.waitForFunction("() => window.truePitch");
  }
}
