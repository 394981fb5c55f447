package hotline.demo;

import hotline.api.RefusedException;
import hotline.cli.client.UnreachableException;
import hotline.demo.stage.DemoContext;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/** Attends to the visitor after the story: ticks off the tasks, and plays the chosen chapters. */
final class VisitorsTurn {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final DemoContext demo;
  private final DemoStory story;
  private final ChapterRunner runner;
  private final List<DemoPart> chapters;
  private final VisitorTasks tasks;

  VisitorsTurn(DemoContext demo, DemoStory story, ChapterRunner runner, List<DemoPart> chapters) {
    this.demo = demo;
    this.story = story;
    this.runner = runner;
    this.chapters = List.copyOf(chapters);
    this.tasks = new VisitorTasks(demo);
  }

  /** Returns only when {@code isClosing} is true, or the thread is interrupted. */
  void runUntil(BooleanSupplier isClosing) {
    chapters.forEach(chapter -> demo.playback().offerChapter(chapter.displayName()));
    boolean isHandedOver = false;
    while (!isClosing.getAsBoolean()) {
      try {
        OptionalInt chosen = demo.playback().awaitChoice(POLL_INTERVAL);
        if (chosen.isPresent()) {
          isHandedOver = false;
          DemoPart chapter = chapters.get(chosen.getAsInt());
          runner.runPart(chapter.displayName(), story.chaptersOf(chapter));
          // Even a part without chapters returns the line to its normal state.
          runner.runPart(chapter.displayName(), story.aftermathOf(chapter));
        }
        if (!isHandedOver) {
          tasks.handOver();
          demo.playback().end();
          isHandedOver = true;
        }
        tasks.update();
      } catch (UnreachableException | RefusedException _) {
        // A node is busy or is shutting down. The next round tries again.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
