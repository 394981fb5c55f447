package hotline.cli.demo;

import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Duration;
import java.time.Instant;

/**
 * The running commentary, at a pace that one can read; with {@code fast} at once. It tells the
 * story in steps, an officer's words for each; verbose, all that happens instead, when (UTC), and
 * every check. A check that fails is always told.
 */
final class Commentary {
  private static final String MARGIN = "           ";

  /** No line of the story is longer. */
  private static final int WIDTH = 92;

  /** Reading time of a line. */
  private static final Duration LINE = Duration.ofMillis(120);

  /** Reading time of a step. */
  private static final Duration STEP = Duration.ofSeconds(2);

  /** A breath before a chapter. */
  private static final Duration CHAPTER = Duration.ofMillis(600);

  private final Output output;
  private final boolean fast;
  private final boolean verbose;
  private int chapter;
  private int step;

  /** When something was printed last, of {@link System#nanoTime}. */
  private long printedNs = System.nanoTime();

  Commentary(Output output, boolean fast, boolean verbose) {
    this.output = output;
    this.fast = fast;
    this.verbose = verbose;
  }

  /** Whether all is told. */
  boolean isVerbose() {
    return verbose;
  }

  /** The next step of the story. */
  void step(String text) {
    if (verbose) {
      return;
    }
    step++;
    pause(STEP);
    String begin = "%2d  ".formatted(step);
    StringBuilder line = new StringBuilder(begin);
    for (String word : text.split(" ", -1)) {
      if (line.length() + word.length() > WIDTH) {
        print(line.toString().stripTrailing(), Tone.PLAIN);
        line = new StringBuilder(" ".repeat(begin.length()));
      }
      line.append(word).append(' ');
    }
    print(line.toString().stripTrailing(), Tone.PLAIN);
  }

  /** Begins a chapter. */
  void chapter(String title) {
    if (!verbose) {
      return;
    }
    pause(CHAPTER);
    chapter++;
    print("", Tone.PLAIN);
    print(chapter + "  " + title, Tone.HEADING);
  }

  /** Something happens now. */
  void say(String text, Tone tone) {
    if (!verbose) {
      return;
    }
    pause(LINE);
    print(QuantityText.time(Instant.now()) + "  " + text, tone);
  }

  /** Continues the last line. */
  void more(String text) {
    if (verbose) {
      print(MARGIN + text, Tone.PLAIN);
    }
  }

  /** A table under the last line. */
  void table(Table table) {
    table.lines().forEach(this::more);
    pause(LINE);
  }

  /** A check of this demo, and whether it held. */
  void check(boolean held, String claim) {
    if (verbose || !held) {
      print((held ? "  checked  " : "   FAILED  ") + claim, held ? Tone.GOOD : Tone.BAD);
    }
  }

  /** A line of its own, always told. */
  void plain(String text) {
    print(text, Tone.PLAIN);
  }

  /** Ends the play when nobody reads on: a pipeline waits for its last process. */
  private void print(String text, Tone tone) {
    output.line(text, tone);
    if (!output.isRead()) {
      throw new DemoException("Nobody reads on, so the demo ends here.");
    }
    printedNs = System.nanoTime();
  }

  /**
   * Waits until a reader has had so much time since the last line; the time of slow steps counts.
   * Not at all with {@code fast}.
   */
  void pause(Duration time) {
    long leftNs = printedNs + time.toNanos() - System.nanoTime();
    if (fast || leftNs <= 0) {
      return;
    }
    try {
      Thread.sleep(Duration.ofNanos(leftNs));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", stopped);
    }
  }
}
