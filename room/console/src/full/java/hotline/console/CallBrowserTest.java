package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.Fallback;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the page's audio and controls during a call, and their failures. */
@RealTime
class CallBrowserTest extends CallPageTest {
  private Page openPageOnACall() {
    setCall(false, CallState.RINGING, null);
    Page page = openPage();
    page.locator("[data-call-action=answer]").click();
    awaitConnection(page, "open");
    return page;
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
    awaitText(page, ".alarm-banner", "Engine fire.");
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
