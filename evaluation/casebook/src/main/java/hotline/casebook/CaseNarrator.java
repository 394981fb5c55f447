package hotline.casebook;

import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.ScenarioListener;
import hotline.casebook.play.ScenarioResult;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Narrates one case step by step while it is played. */
public final class CaseNarrator implements ScenarioListener {
  private static final Duration STEP_PAUSE = Duration.ofSeconds(4);
  private static final Duration CHECK_PAUSE = Duration.ofSeconds(2);
  private static final Duration PAGE_VISIT_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration MAX_SERVE_TIME_AFTER_END = Duration.ofHours(1);

  /** The speed of the narration, and whether the consoles are served. */
  public enum Pace {
    /** Runs without pauses and does not serve the consoles. */
    AT_ONCE,
    /** Runs at reading speed and serves both parties' consoles. */
    READING,
    /**
     * Like {@link #READING}, but waits for the consoles to be opened and continues to serve them
     * afterwards.
     */
    ATTENDED
  }

  private final CaseDescription story;
  private final Pace pace;
  private final Consumer<String> narrationOutput;
  private @Nullable ConsoleServers pages;

  private CaseNarrator(CaseDescription story, Pace pace, Consumer<String> narrationOutput) {
    this.story = story;
    this.pace = pace;
    this.narrationOutput = narrationOutput;
  }

  /**
   * Plays a case with no added fault, and passes each line of the narration to {@code
   * narrationOutput}.
   */
  public static Casebook.Result playAndNarrate(
      int number, Pace pace, Consumer<String> narrationOutput) {
    CaseDescription story = Casebook.scenario(number).description();
    narrationOutput.accept("Case " + number + ": " + story.title());
    narrationOutput.accept("");
    narrationOutput.accept("What happened then: " + story.then());
    story.sources().forEach(source -> narrationOutput.accept("  Source: " + source));
    narrationOutput.accept("");
    narrationOutput.accept("What is simulated: " + story.played());
    narrationOutput.accept("");
    return Casebook.play(number, new CaseNarrator(story, pace, narrationOutput));
  }

  @Override
  public void onStart(ScenarioRun play) {
    if (pace != Pace.AT_ONCE) {
      ConsoleServers open = new ConsoleServers(play);
      pages = open;
      narrationOutput.accept(
          "Open both duty rooms and watch. Do not press any keys there: the officers are"
              + " simulated.");
      for (DutyRoom room : play.rooms()) {
        narrationOutput.accept("  " + room.name() + "  " + open.startServer(room));
      }
      if (pace == Pace.ATTENDED) {
        narrationOutput.accept("The case begins when both are open, or after one minute.");
        for (long second = 0;
            second < PAGE_VISIT_TIMEOUT.toSeconds() && !open.areAllPagesVisited();
            second++) {
          open.pause(Duration.ofSeconds(1));
        }
      }
      narrationOutput.accept("");
    }
    narrationOutput.accept("What the line did:");
  }

  @Override
  public void onNarration(String sentence) {
    printAndPause("  " + sentence, STEP_PAUSE);
  }

  @Override
  public void onCheck(String claim, boolean held) {
    printAndPause((held ? "    held: " : "    NOT HELD: ") + claim, CHECK_PAUSE);
  }

  @Override
  public boolean performTask(OfficerTask task) {
    onNarration(
        "Task for South's officer, %d s assumed: %s."
            .formatted(task.assumedReactionTime().toSeconds(), task.instruction()));
    return false;
  }

  private void printAndPause(String line, Duration readingTime) {
    narrationOutput.accept(line);
    if (pages != null) {
      pages.pause(readingTime);
    }
  }

  @Override
  public void onEnd(ScenarioResult outcome) {
    narrationOutput.accept("");
    narrationOutput.accept(
        outcome.measured().isEmpty()
            ? outcome.failed().getLast()
            : "Measured: " + outcome.measured());
    narrationOutput.accept("What would still go wrong: " + story.remains());
    if (pages != null && pace == Pace.ATTENDED) {
      narrationOutput.accept("");
      narrationOutput.accept("Both rooms stay open until Ctrl-C, for an hour at most.");
      boolean _ = pages.runUntil(MAX_SERVE_TIME_AFTER_END, () -> false);
    }
  }

  @Override
  public void onClose() {
    if (pages != null) {
      pages.close();
    }
  }
}
