package hotline.demo.stage;

import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Duration;
import java.time.Instant;

/**
 * Prints the demo's commentary at reading pace, or without pauses if {@code fast} is set. By
 * default it prints a short story in numbered steps. In verbose mode it prints every event with its
 * UTC time, and every check, instead. A failed check is always printed. This class is not
 * thread-safe.
 */
public final class Commentary {
  private static final String DETAIL_INDENT = "           ";

  /** The maximum length of a printed line of a numbered step, in characters. */
  private static final int LINE_WIDTH_CHARS = 92;

  /** The pause that gives the viewer time to read one line of verbose output. */
  private static final Duration LINE_PAUSE = Duration.ofMillis(120);

  /** The pause before a chapter. */
  private static final Duration CHAPTER_PAUSE = Duration.ofMillis(600);

  private final Output output;
  private final boolean skipPauses;
  private final boolean verbose;
  private int chapterNumber;
  private int stepNumber;

  /** The {@link System#nanoTime} at which the last line was printed. */
  private long lastPrintedAtNs = System.nanoTime();

  public Commentary(Output output, boolean skipPauses, boolean verbose) {
    this.output = output;
    this.skipPauses = skipPauses;
    this.verbose = verbose;
  }

  public boolean skipsPauses() {
    return skipPauses;
  }

  public boolean isVerbose() {
    return verbose;
  }

  /** Prints the next step of the story, unless in verbose mode. */
  public void printStep(String text) {
    if (verbose) {
      return;
    }
    stepNumber++;
    String prefix = "%2d  ".formatted(stepNumber);
    StringBuilder line = new StringBuilder(prefix);
    for (String word : text.split(" ", -1)) {
      if (line.length() + word.length() > LINE_WIDTH_CHARS) {
        print(line.toString().stripTrailing(), Tone.PLAIN);
        line = new StringBuilder(" ".repeat(prefix.length()));
      }
      line.append(word).append(' ');
    }
    print(line.toString().stripTrailing(), Tone.PLAIN);
  }

  /** Prints a chapter's heading, in verbose mode only. */
  public void printChapterHeading(String title) {
    if (!verbose) {
      return;
    }
    pause(CHAPTER_PAUSE);
    chapterNumber++;
    print("", Tone.PLAIN);
    print(chapterNumber + "  " + title, Tone.HEADING);
  }

  /** Prints an event with the current time, in verbose mode only. */
  void narrate(String text, Tone tone) {
    if (!verbose) {
      return;
    }
    pause(LINE_PAUSE);
    print(QuantityText.formatTime(Instant.now()) + "  " + text, tone);
  }

  /** Prints a continuation of the last event, in verbose mode only. */
  void addDetail(String text) {
    if (verbose) {
      print(DETAIL_INDENT + text, Tone.PLAIN);
    }
  }

  /** Prints a table below the last event, in verbose mode only. */
  void printTable(Table table) {
    table.formatLines().forEach(this::addDetail);
    pause(LINE_PAUSE);
  }

  /** Prints the result of a check. A successful check is printed in verbose mode only. */
  void printCheckResult(boolean passed, String claim) {
    if (verbose || !passed) {
      print((passed ? "  checked  " : "   FAILED  ") + claim, passed ? Tone.GOOD : Tone.BAD);
    }
  }

  /** Prints a line in every mode. */
  public void printLine(String text) {
    print(text, Tone.PLAIN);
  }

  /**
   * Prints a line, and ends the demo if the output has been closed, because a shell pipeline waits
   * for all of its processes.
   */
  private void print(String text, Tone tone) {
    output.printLine(text, tone);
    if (!output.hasReader()) {
      throw new DemoException("The output was closed, so the demo has stopped.");
    }
    lastPrintedAtNs = System.nanoTime();
  }

  /**
   * Sleeps until the given time has passed since the last line was printed. Returns at once if
   * {@code fast} is set.
   */
  private void pause(Duration time) {
    long remainingNs = lastPrintedAtNs + time.toNanos() - System.nanoTime();
    if (skipPauses || remainingNs <= 0) {
      return;
    }
    try {
      Thread.sleep(Duration.ofNanos(remainingNs));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", e);
    }
  }
}
