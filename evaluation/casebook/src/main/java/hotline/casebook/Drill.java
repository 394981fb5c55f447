package hotline.casebook;

import hotline.casebook.guide.Caption;
import hotline.casebook.guide.GuidePage;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.ScenarioAbortedException;
import hotline.casebook.play.ScenarioListener;
import hotline.casebook.play.ScenarioResult;
import hotline.casebook.play.ScenarioRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a case as a drill, with a person acting as South's officer at the real console. The drill
 * uses a new line in exercise mode, whose keys and record exist only in memory. It times the
 * officer and ignores the case's checks. The story, the tasks and the times appear both in the
 * terminal and on a guide page around the console.
 */
public final class Drill implements ScenarioListener {
  private static final Duration PAGE_OPEN_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration TASK_TIMEOUT = Duration.ofMinutes(5);

  private static final Duration RESULT_DELIVERY_TIMEOUT = Duration.ofSeconds(10);

  private final GuidePage guide;
  private final CaseDescription story;
  private final Duration stepPause;
  private final Consumer<String> instructionOutput;
  private final List<Timing> timings = new ArrayList<>();
  private String lastSentence = "";
  private @Nullable ScenarioRun play;
  private @Nullable ConsoleServers pages;

  /**
   * The time taken for one task.
   *
   * @param officerMs how long the person took; null if the task was not done within five minutes
   * @param assumedMs the reaction time that the case assumes
   */
  public record Timing(String task, @Nullable Long officerMs, long assumedMs) {}

  /**
   * The timings of a drill.
   *
   * @param then what happened in the historical case
   * @param stopped why the drill ended early; null if it ran to completion
   */
  public record Result(int number, String then, List<Timing> timings, @Nullable String stopped) {}

  private Drill(
      GuidePage guide,
      CaseDescription story,
      Duration stepPause,
      Consumer<String> instructionOutput) {
    this.guide = guide;
    this.story = story;
    this.stepPause = stepPause;
    this.instructionOutput = instructionOutput;
  }

  /**
   * Runs the drill of a case that has one.
   *
   * @param stepPause the pause after each sentence of the story
   * @param instructionOutput receives the link to the console, the story and the tasks
   */
  public static Result run(int number, Duration stepPause, Consumer<String> instructionOutput) {
    CaseDescription story = Casebook.scenario(number).description();
    instructionOutput.accept("EXERCISE. Drill " + number + ": " + story.title());
    try (GuidePage guide = GuidePage.start("Exercise: drill " + number, List.of())) {
      Drill drill = new Drill(guide, story, stepPause, instructionOutput);
      ScenarioResult outcome = Casebook.play(number, drill).outcomes().getFirst();
      return new Result(number, story.then(), List.copyOf(drill.timings), reasonForStop(outcome));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static @Nullable String reasonForStop(ScenarioResult outcome) {
    return outcome.measured().isEmpty() ? outcome.failed().getLast() : null;
  }

  /** Returns a time for display, or "not done" if it is null. */
  public static String formatSeconds(@Nullable Long ms) {
    return ms == null ? "not done" : ScenarioRun.formatSeconds(Duration.ofMillis(ms));
  }

  /** Returns a caption with the times of the tasks so far. */
  private Caption caption(String title, String text) {
    List<List<String>> rows = new ArrayList<>();
    for (Timing each : timings) {
      rows.add(
          List.of(each.task(), formatSeconds(each.officerMs()), formatSeconds(each.assumedMs())));
    }
    if (!rows.isEmpty()) {
      rows.addFirst(List.of("Task", "You", "Assumed"));
    }
    return Caption.of(title, text).withTable(rows);
  }

  @Override
  public boolean isExercise() {
    return true;
  }

  @Override
  public void onStart(ScenarioRun startedPlay) {
    play = startedPlay;
    ConsoleServers servers = new ConsoleServers(startedPlay);
    pages = servers;
    String role = "You are South's duty officer. Nothing that you do here reaches a real line.";
    guide
        .playback()
        .show(
            caption(story.title(), role + " Your tasks will appear here, and each one is timed."));
    String roomLink = servers.startFramedServer(startedPlay.south(), guide);
    instructionOutput.accept(role);
    instructionOutput.accept("Open this page, and press Start:");
    instructionOutput.accept("  " + guide.link());
    instructionOutput.accept(
        "Or open the room alone, press “Test the sound”, and read your tasks here:");
    instructionOutput.accept("  " + roomLink);
    if (!servers.runUntil(
        PAGE_OPEN_TIMEOUT,
        () -> guide.wasOpened() ? guide.playback().hasStarted() : servers.areAllPagesVisited())) {
      throw new ScenarioAbortedException(
          "nobody started it in " + PAGE_OPEN_TIMEOUT.toMinutes() + " minutes.");
    }
    guide.playback().start();
    onNarration("The drill begins.");
  }

  @Override
  public void onNarration(String sentence) {
    instructionOutput.accept(sentence);
    lastSentence = sentence;
    guide.playback().show(caption(sentence, "Wait for your next task."));
    boolean _ = Objects.requireNonNull(pages).runUntil(stepPause, () -> false);
  }

  @Override
  public boolean performTask(OfficerTask task) {
    ScenarioRun running = Objects.requireNonNull(play);

    guide.playback().show(caption("Your task: " + task.instruction() + ".", lastSentence));
    instructionOutput.accept("YOUR TASK: " + task.instruction() + ".");
    Duration start = running.elapsedTime();
    boolean done = Objects.requireNonNull(pages).runUntil(TASK_TIMEOUT, task.isDone());
    Long officerMs = done ? running.elapsedSince(start).toMillis() : null;
    timings.add(new Timing(task.instruction(), officerMs, task.assumedReactionTime().toMillis()));
    if (!done) {
      throw new ScenarioAbortedException(
          "the task was not done in " + TASK_TIMEOUT.toMinutes() + " minutes.");
    }
    return true;
  }

  @Override
  public void onEnd(ScenarioResult outcome) {
    String stopped = reasonForStop(outcome);
    if (stopped == null) {
      instructionOutput.accept("The drill is over.");
    }
    guide.showLastCaption(
        caption(
            Objects.requireNonNullElse(stopped, "The drill is over."),
            "What happened then: " + story.then()),
        RESULT_DELIVERY_TIMEOUT);
  }

  @Override
  public void onClose() {
    if (pages != null) {
      pages.close();
    }
  }
}
