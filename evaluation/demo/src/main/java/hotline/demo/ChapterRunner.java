package hotline.demo;

import hotline.casebook.guide.Caption;
import hotline.cli.client.UnreachableException;
import hotline.demo.chapter.Chapter;
import hotline.demo.chapter.Housekeeping;
import hotline.demo.stage.Commentary;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoTimeoutException;
import java.util.List;

/** Runs the chapters of the demo in order, and checks the result of each one. */
final class ChapterRunner {
  private final DemoContext demo;
  private final DemoChecks checks;

  /** Whether a node was too slow. Later failures can follow from that, and not from the visitor. */
  private boolean hasTimedOut;

  ChapterRunner(DemoContext demo) {
    this.demo = demo;
    this.checks = new DemoChecks(demo.commentary());
  }

  void runChapters(List<Chapter> chapters) {
    for (Chapter chapter : chapters) {
      demo.commentary().printChapterHeading(chapter.title());
      chapter.perform(demo);
      chapter.checkResult(demo, checks);
    }
  }

  /**
   * Runs one part of the story. A visitor can change the line in ways that a part does not expect,
   * so a part that fails counts as a failed check, and the story goes on. With {@code --fast} there
   * is no visitor, and a failure ends the demo.
   */
  void runPart(String name, List<Chapter> chapters) {
    try {
      Housekeeping.reopenLine(demo);
      runChapters(chapters);
    } catch (RuntimeException e) {
      if (demo.commentary().skipsPauses() || Thread.currentThread().isInterrupted()) {
        throw e;
      }
      skipPart(name, e);
    }
  }

  private void skipPart(String name, RuntimeException failure) {
    hasTimedOut |=
        failure instanceof DemoTimeoutException || failure instanceof UnreachableException;
    String reason = failure instanceof DemoException ? failure.getMessage() : failure.toString();
    checks.recordCheck(false, "the part \"%s\" was played to its end. %s".formatted(name, reason));
    demo.show(
        Caption.of("The story skips the rest of this part.", explainFailure() + " " + reason));
  }

  private String explainFailure() {
    if (hasTimedOut) {
      return "A node did not finish its work in time. Try again when the machine is less busy.";
    }
    return demo.playback().wasPaused()
        ? "That can happen after a change in one of the rooms, or after a long pause."
        : "The machine may be overloaded. If it is not, please report this.";
  }

  /** Prints the number of passed checks, and returns whether all of them passed. */
  boolean reportChecks() {
    Commentary commentary = demo.commentary();
    int failed = checks.failedChecks().size();
    commentary.printLine("");
    commentary.printLine(
        "%s of %s checks passed%s"
            .formatted(
                checks.checkCount() - failed,
                checks.checkCount(),
                commentary.isVerbose() ? "." : " (--verbose shows them)."));
    if (failed > 0 && !commentary.skipsPauses()) {
      commentary.printLine(explainFailure());
    }
    commentary.printLine(
        "Next, replay the real failures that Hotline is designed to prevent: ./hotline casebook");
    return failed == 0;
  }
}
