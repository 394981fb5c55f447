package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.testkit.InBrowser;
import hotline.testkit.Melody;
import hotline.testkit.RealTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes a call between two real nodes, each with a browser of its own. */
@InBrowser
@RealTime
class CallBetweenBrowsersTest {
  private static final String FAKE_MICROPHONE = "--use-fake-device-for-media-stream";
  private static final String ALLOW_MICROPHONE = "--use-fake-ui-for-media-stream";

  /** Collects at 8 kHz what a call sends to the loudspeaker, for {@code heardSamples()}. */
  private static final String LOUDSPEAKER_TAP_SCRIPT =
      """
      () => {
        const heard = [];
        const { connect } = AudioNode.prototype;
        AudioWorkletNode.prototype.connect = function (destination) {
          const tap = this.context.createScriptProcessor(16384, 1, 1);
          let index = 0;
          tap.onaudioprocess = ({ inputBuffer }) => {
            for (const sample of inputBuffer.getChannelData(0)) if (index++ % 6 === 0) heard.push(sample);
          };
          connect.call(this, tap).connect(destination);
          return connect.call(this, destination);
        };
        window.forgetHeard = () => { heard.length = 0; };
        window.heardSamples = () => new Uint8Array(new Float32Array(heard.slice(-80000)).buffer)
          .reduce((text, byte) => text + String.fromCharCode(byte), "");
      }
      """;

  @TempDir private Path folder;

  @Test
  void soundFromOneMicrophoneReachesTheOtherLoudspeakerAndBothRecordings() throws Exception {
    Path melody = Melody.writeWav(folder.resolve("melody.wav"), 1);
    byte[] wav = Files.readAllBytes(melody);
    Arrays.fill(wav, Melody.WAV_HEADER_BYTES, wav.length, (byte) 0);
    Path silence = Files.write(folder.resolve("silence.wav"), wav);
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        Playwright playwright = OfficerBrowser.createPlaywright();
        Browser northBrowser = launchWithMicrophone(playwright, melody);
        Browser southBrowser = launchWithMicrophone(playwright, silence)) {
      runSuccessfully("watch take duty Ivanova --data", line.northData);
      runSuccessfully("watch take duty Okafor --data", line.southData);
      OfficerBrowser north = OfficerBrowser.open(northBrowser, line.northData).navigateTo("/calls");
      OfficerBrowser south = OfficerBrowser.open(southBrowser, line.southData).navigateTo("/calls");
      south.page().evaluate(LOUDSPEAKER_TAP_SCRIPT);

      north.pressKey("F7").awaitText("#todo .call", "Ringing at South");
      south.awaitText("#todo .item[data-state=unaccepted]", "Call from North").screenshot("ring");
      south.pressButton("Call from North", "Answer");
      north.awaitText("#todo .call", "Answered by Okafor").awaitText(".call-people", "Okafor");
      south.awaitText(".call-people", "Ivanova").awaitText(".call", "Both parties record");

      // The call continues through a STOP, and through the page changes that it causes.
      north.pressKey("F8").awaitText("#stopbox", "Your STOP");
      south.awaitText(".alarm-banner", "STOP from North").screenshot("call-and-stop");
      south.pressKey("F2").click(south.locateAll("#tabs a[href='/messages']"));
      Instant duringTheCall = Instant.now();
      south.page().evaluate("forgetHeard()");
      south.page().waitForCondition(() -> Melody.isIn(heardSamples(south)));
      north.pressButton("On a call", "Hang up");

      south.awaitText("#thread", "Play the recording");
      assertThat(south.textOf("#thread")).doesNotContain("WARNING", "CALL ENDED");
      for (OfficerBrowser officer : List.of(north, south)) {
        officer
            .pressButton("has ended", "has ended")
            .pressButton("has ended", "Summary and recording");
        assertRecordingHasTheMelodyOnTheCallersChannel(officer);
      }
      confirmSummary(north, south);
      attachToIncident(north);
      south.navigateTo("/messages?at=" + duringTheCall).awaitText("#thread", "Answered by Okafor");
      south.click(south.locateAll("#thread .call-player a"));
      south.page().waitForFunction("() => document.querySelector('#thread audio').currentTime > 0");
      assertThat(north.takeErrors()).isEmpty();
      assertThat(south.takeErrors()).isEmpty();
    }
  }

  private static Browser launchWithMicrophone(Playwright playwright, Path sound) {
    return OfficerBrowser.launchChromium(
        playwright,
        FAKE_MICROPHONE,
        ALLOW_MICROPHONE,
        "--use-file-for-fake-audio-capture=" + sound);
  }

  private static float[] heardSamples(OfficerBrowser officer) {
    return Melody.decodeSamples((String) officer.page().evaluate("btoa(heardSamples())"));
  }

  private static void assertRecordingHasTheMelodyOnTheCallersChannel(OfficerBrowser officer) {
    officer.locateAll("#call-recording:has(.call-player):not(:has(p.call-warning))").waitFor();
    String url = officer.locateAll("a:text('Download the audio')").getAttribute("href");
    List<?> channels = (List<?>) officer.page().evaluate(Melody.DECODE_AUDIO_SCRIPT, url);
    assertThat(channels).hasSize(2);
    assertThat(Melody.isIn(Melody.decodeSamples((String) channels.getFirst()))).isTrue();
    assertThat(Melody.findNotes(Melody.decodeSamples((String) channels.getLast()))).isEmpty();
  }

  private static void confirmSummary(OfficerBrowser north, OfficerBrowser south) {
    north
        .fillField("text", "South stays below FL200 until 15:00Z.")
        .pressButton("Send the summary");
    south.awaitText("#todo", "South stays below FL200").screenshot("call-summary");
    south.pressButton("Call summary from North", "we confirm");
    north.awaitText("#call-summaries", "we confirm this summary");
  }

  private static void attachToIncident(OfficerBrowser officer) {
    submit(
        officer.dataDirectory(),
        "incident open --start 2026-01-22T10:00Z --end 2026-01-22T10:10Z Encounter Disputed");
    officer.page().reload();
    officer.pressButton("Attach the call").awaitText("#call-recording", "Attached to incident");
    officer.screenshot("call-page");
  }
}
