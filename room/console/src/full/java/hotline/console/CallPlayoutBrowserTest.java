package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import hotline.testkit.ProjectRoot;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the audio thread's processor on a simulated clock, so the results are exact. */
@RealTime
class CallPlayoutBrowserTest extends BrowserTest {
  /**
   * Simulates 40 s of a speaker who alternates 500 ms of speech with 300 ms of room noise. The link
   * stalls after 10 s. Each frame has a constant value, by which speech is recognised at the
   * output.
   */
  private static final String SIMULATION_SCRIPT =
      """
      ({ source, stallFrames, noise, speech }) => {
        let Processor;
        let report;
        class Base { port = { postMessage: (data) => { report = data; } }; }
        new Function("AudioWorkletProcessor", "registerProcessor", "sampleRate", source)(Base, (_, type) => { Processor = type; }, 48000);
        const processor = new Processor();
        const worker = { postMessage() {} };
        processor.port.onmessage({ data: { worker } });
        const output = new Float32Array(960);
        const waiting = [];
        const result = { spoken: 0, heard: 0, loudest: 0, lastLateFrame: 0 };
        for (let frame = 0; frame < 2040; frame++) {
          const speaks = frame < 2000 && frame % 40 >= 15;
          result.spoken += speaks;
          waiting.push(new Float32Array(960).fill(speaks ? speech : noise));
          if (frame < 500 || frame >= 500 + stallFrames) for (const samples of waiting.splice(0)) worker.onmessage({ data: { track: 0, samples } });
          processor.process([[]], [[output]]);
          result.heard += output[0] > 0.05;
          result.loudest = Math.max(result.loudest, Math.round(100 * output[0]));
          if (report?.bufferedMs > 100) result.lastLateFrame = frame;
        }
        return { ...result, skipped: report.skippedMs / 20 };
      }
      """;

  private Map<String, Integer> simulate(int stallFrames, double noise, double speech)
      throws IOException {
    String source =
        Files.readString(
            ProjectRoot.resolve(
                "room/console/src/main/resources/hotline/console/page/call-worklet.js"));
    Map<String, Object> arguments =
        Map.of("source", source, "stallFrames", stallFrames, "noise", noise, "speech", speech);
    Map<?, ?> result =
        (Map<?, ?>) newPage(true, ColorScheme.LIGHT).evaluate(SIMULATION_SCRIPT, arguments);
    Map<String, Integer> counts = new HashMap<>();
    result.forEach((name, value) -> counts.put((String) name, ((Number) value).intValue()));
    return counts;
  }

  @Test
  void stallOfTwoSecondsIsMadeUpInFifteenWithoutLosingSpeechInQuietAndNoisyRooms()
      throws IOException {
    for (double noise : new double[] {0, 0.008}) {
      Map<String, Integer> result = simulate(100, noise, 0.1);
      assertThat(result).containsEntry("heard", result.get("spoken")).containsEntry("skipped", 0);
      assertThat(result.get("lastLateFrame")).isBetween(650, 600 + 750);
    }
  }

  @Test
  void longStallJumpsAheadAndCountsEveryFrameOfSpeechThatItSkips() throws IOException {
    Map<String, Integer> result = simulate(400, 0, 0.1);
    assertThat(result.get("skipped")).isPositive();
    assertThat(result.getOrDefault("heard", 0) + result.getOrDefault("skipped", 0))
        .isEqualTo(result.get("spoken"));
  }

  @Test
  void outputIsQuieterThanAnAlarmWhateverTheOtherPartySends() throws IOException {
    assertThat(simulate(0, Double.NaN, 1e6)).containsEntry("loudest", 15);
  }
}
