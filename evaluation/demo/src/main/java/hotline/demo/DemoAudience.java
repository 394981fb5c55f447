package hotline.demo;

import hotline.casebook.guide.GuidePage;
import hotline.demo.stage.Commentary;
import hotline.demo.stage.DemoException;
import java.io.IOException;
import java.time.Duration;

/** Waits for the visitor to start the story. */
final class DemoAudience {
  /** The time after which the story begins if nobody has opened the guide page. */
  private static final Duration VISITOR_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private DemoAudience() {}

  /** Waits until Start or Enter is pressed, or the timeout expires with the page unopened. */
  static void awaitStart(Commentary commentary, GuidePage page) {
    commentary.printLine(
        "Press Start on the page, or Enter here. If the page is not opened, the story begins in %s s."
            .formatted(VISITOR_TIMEOUT.toSeconds()));
    commentary.printLine("");
    long deadlineNs = System.nanoTime() + VISITOR_TIMEOUT.toNanos();
    try {
      while (!page.playback().hasStarted()
          && (page.wasOpened() || System.nanoTime() < deadlineNs)
          && !wasEnterPressed()) {
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", e);
    }
  }

  private static boolean wasEnterPressed() {
    try {
      return System.in.available() > 0 && System.in.read(new byte[System.in.available()]) > 0;
    } catch (IOException e) {
      return false; // There is no standard input.
    }
  }
}
