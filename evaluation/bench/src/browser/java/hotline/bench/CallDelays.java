package hotline.bench;

import static hotline.bench.LoopbackLine.NORTH;
import static hotline.bench.LoopbackLine.SOUTH;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import hotline.api.request.CallRequest;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.VoiceCall;
import hotline.console.Console;
import hotline.testkit.Melody;
import hotline.testkit.Melody.Note;
import hotline.testkit.link.SimulatedLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures a call between two Chromium processes and two nodes with mutual TLS on this machine: the
 * time from F7 to the ring, the delay from mouth to ear, the recovery from a stall of the link, and
 * the delay of a STOP during the call. It needs {@code pulseaudio}, {@code paplay} and {@code
 * parec}; see {@link VirtualRoom}.
 *
 * <p>Usage: {@code CallDelays [--rings N] [--stops N]}.
 */
public final class CallDelays {
  private static final int MELODY_REPETITIONS = 5;
  private static final int STALL_AFTER_MS = 10_000;
  private static final int STALL_MS = 2_000;

  /**
   * The call has recovered from the stall once the delay from mouth to ear is no more than this
   * many milliseconds above its median before the stall.
   */
  private static final int NORMAL_MARGIN_MS = 50;

  /** Records when the ring and the STOP are first painted, and when a key is pressed. */
  private static final String TIMING_SCRIPT =
      """
      window.times = {};
      const now = () => performance.timeOrigin + performance.now();
      addEventListener("keydown", (event) => { times.pressed = performance.timeOrigin + event.timeStamp; }, true);
      const selectors = { ring: ".item[data-key^=call-][data-state=unaccepted]", stop: ".alarm-banner" };
      new MutationObserver(() => {
        for (const [name, selector] of Object.entries(selectors)) {
          if (name in times || !document.querySelector(selector)) continue;
          times[name] = null;
          requestAnimationFrame(() => setTimeout(() => { times[name] = now(); }));
        }
      }).observe(document, { childList: true, subtree: true });
      """;

  /** A note that North spoke, and how much later South heard it. */
  private record Delay(int spokenAtMs, int delayMs) {}

  private final LoopbackLine line;
  private final Page north;
  private final Page south;

  private CallDelays(LoopbackLine line, Browser northBrowser, Browser southBrowser) {
    this.line = line;
    this.north = Screens.openSignedInPage(line, northBrowser, NORTH, TIMING_SCRIPT);
    this.south = Screens.openSignedInPage(line, southBrowser, SOUTH, TIMING_SCRIPT);
    for (Page page : List.of(north, south)) {
      page.context().grantPermissions(List.of("microphone"));
      page.locator("#chart[data-land=drawn]").waitFor();
      page.locator("#sound").click();
    }
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    int rings = Screens.intOption(List.of(args), "--rings", 5);
    int stops = Screens.intOption(List.of(args), "--stops", 20);
    Path folder = Files.createTempDirectory("hotline-calls");
    try (SimulatedLink link = new SimulatedLink();
        LoopbackLine line = LoopbackLine.open(folder.resolve("line"), link, Console::new);
        VirtualRoom room = new VirtualRoom(folder.resolve("room"));
        Playwright playwright = Screens.createPlaywright();
        Browser northBrowser = launchInRoom(playwright, room, NORTH);
        Browser southBrowser = launchInRoom(playwright, room, SOUTH)) {
      Screens.takeWatches(line);
      CallDelays benchmark = new CallDelays(line, northBrowser, southBrowser);
      benchmark.measureRingsAndAnswerTheLast(rings);
      Path melody = Melody.writeWav(folder.resolve("melody.wav"), MELODY_REPETITIONS);
      List<Note> spoken = measureSpeech(room, link, melody);
      benchmark.measureStops(stops);
      benchmark.hangUpAndCheckRecordings(spoken);
    } finally {
      Load.deleteRecursively(folder);
    }
  }

  private static Browser launchInRoom(Playwright playwright, VirtualRoom room, String party) {
    return playwright
        .chromium()
        .launch(
            Screens.chromiumOptions()
                .setEnv(room.environmentOf(party))
                .setIgnoreDefaultArgs(List.of("--mute-audio")));
  }

  /** Presses a key at North, and returns the time until South has painted the named event. */
  private long measureKeyNs(String key, String event) {
    south.evaluate("name => { delete times[name]; }", event);
    north.evaluate("sessionStorage.removeItem('hotline.pressed')");
    north.keyboard().press(key);
    south.waitForFunction("name => times[name]", event);
    double paintedMs = ((Number) south.evaluate("name => times[name]", event)).doubleValue();
    return (long) (1e6 * (paintedMs - ((Number) north.evaluate("times.pressed")).doubleValue()));
  }

  private VoiceCall currentCall(String party) {
    return line.node(party).api().calls().currentCalls().getLast();
  }

  private void measureRingsAndAnswerTheLast(int count) {
    long[] ns = new long[count];
    for (int i = 0; i < count; i++) {
      ns[i] = measureKeyNs("F7", "ring");
      if (i < count - 1) {
        LoopbackLine.requireDone(
            line.node(SOUTH).api().submit(new CallRequest.DeclineCall(currentCall(SOUTH).id())));
        north.locator("#todo .call[data-state=declined]").waitFor();
        south.locator("#todo:not(:has(.call[data-state=ringing]))").waitFor();
      }
    }
    print("key press to the ring painted at the other side", ns);
    south.keyboard().press("F7");
    for (Page page : List.of(north, south)) {
      page.locator("[data-connection=open]").waitFor();
    }
    north.waitForTimeout(3_000); // Lets the pages drain what was buffered while they connected.
  }

  /** Plays the melody into North's microphone, stalls the link once, and returns the notes. */
  private static List<Note> measureSpeech(VirtualRoom room, SimulatedLink link, Path melody)
      throws IOException, InterruptedException {
    Process recorder = room.startRecording();
    Process speaker = room.speak(melody);
    TimeUnit.MILLISECONDS.sleep(STALL_AFTER_MS);
    long stallStartMs = room.recordedMs();
    link.setDown(true);
    TimeUnit.MILLISECONDS.sleep(STALL_MS);
    link.setDown(false);
    long stallEndMs = room.recordedMs();
    int _ = speaker.waitFor();
    TimeUnit.SECONDS.sleep(1);
    recorder.destroy();

    List<Note> spoken = Melody.findNotes(room.readChannel(VirtualRoom.MOUTH));
    List<Delay> delays = matchNotes(spoken, Melody.findNotes(room.readChannel(VirtualRoom.EAR)));
    long[] beforeNs =
        delays.stream()
            .filter(each -> each.spokenAtMs + each.delayMs < stallStartMs)
            .mapToLong(each -> each.delayMs * 1_000_000L)
            .toArray();
    print("mouth to ear", beforeNs);
    double normalMs = new Percentiles(beforeNs).p50Ms() + NORMAL_MARGIN_MS;
    String recovery =
        delays.stream()
            .filter(each -> each.spokenAtMs > stallEndMs && each.delayMs <= normalMs)
            .findFirst()
            .map(each -> "after %.1f s".formatted((each.spokenAtMs - stallEndMs) / 1e3))
            .orElse("NEVER");
    System.out.printf(
        "stall of 2 s: normal delay %s; %d of %d notes heard%n  delay of each note in ms: %s%n",
        recovery, delays.size(), spoken.size(), delays.stream().map(Delay::delayMs).toList());
    return spoken;
  }

  /** Pairs each spoken note with the next heard note of its pitch, before the melody repeats. */
  private static List<Delay> matchNotes(List<Note> spoken, List<Note> heard) {
    List<Delay> delays = new ArrayList<>();
    for (Note note : spoken) {
      heard.stream()
          .filter(each -> each.pitchHz() == note.pitchHz())
          .map(each -> each.startMs() - note.startMs())
          .filter(delayMs -> delayMs >= 0 && delayMs < 5_000)
          .findFirst()
          .ifPresent(delayMs -> delays.add(new Delay(note.startMs(), delayMs)));
    }
    return delays;
  }

  private void measureStops(int count) {
    long[] ns = new long[count];
    for (int i = -1; i < count; i++) {
      String previousPage = north.url();
      long stopNs = measureKeyNs("F8", "stop");
      if (i >= 0) { // The first STOP loads the classes that handle it.
        ns[i] = stopNs;
      }
      north.waitForURL(address -> !address.equals(previousPage));
      AlarmLatencyMeasurement.acknowledgeAndLiftStops(line);
      south.locator("body:not(:has(.alarm-banner))").waitFor();
      south.waitForTimeout(300); // Lets both pages show the lifting.
    }
    if (currentCall(SOUTH).state() != CallState.CONNECTED) {
      throw new IllegalStateException("the call ended early: " + currentCall(SOUTH));
    }
    print("key press to a STOP painted, during the call", ns);
  }

  private void hangUpAndCheckRecordings(List<Note> spoken) {
    String id = currentCall(NORTH).id();
    LoopbackLine.requireDone(line.node(NORTH).api().submit(new CallRequest.HangUp(id)));
    for (String party : List.of(NORTH, SOUTH)) {
      LoopbackLine.await(
          () -> line.node(party).api().calls().call(id).map(VoiceCall::recording).isPresent());
      Page page = party.equals(NORTH) ? north : south;
      List<?> channels =
          (List<?>) page.evaluate(Melody.DECODE_AUDIO_SCRIPT, "/calls/" + id + "/audio");
      List<Note> recorded = Melody.findNotes(Melody.decodeSamples((String) channels.getFirst()));
      System.out.printf(
          "recording at %s: %d of %d notes, the shortest %d of %d ms%n",
          party,
          recorded.size(),
          spoken.size(),
          recorded.stream().mapToInt(Note::audibleMs).min().orElse(0),
          Melody.NOTE_MS);
    }
  }

  private static void print(String name, long[] ns) {
    Percentiles times = new Percentiles(ns);
    System.out.printf(
        "%-48s p50 %,5.0f ms, p99 %,5.0f ms (%d samples)%n",
        name, times.p50Ms(), times.p99Ms(), ns.length);
  }
}
