package hotline.cli.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Waits for the viewers: the demo begins when both rooms are open. */
final class DemoAudience {
  /** It begins without them after this time. */
  private static final Duration AT_MOST = Duration.ofSeconds(60);

  private static final Duration LOOK_EVERY = Duration.ofMillis(200);

  private DemoAudience() {}

  /** Waits until both pages are open, Enter is pressed, or nobody comes. */
  static void await(Commentary commentary, List<DemoParty> sides) {
    commentary.plain(
        "It begins when both are open, when you press Enter, or in "
            + AT_MOST.toSeconds()
            + " seconds.");
    long deadlineNs = System.nanoTime() + AT_MOST.toNanos();
    try {
      while (System.nanoTime() < deadlineNs
          && System.in.available() == 0
          && !sides.stream().allMatch(DemoAudience::isOpen)) {
        Thread.sleep(LOOK_EVERY);
      }
      System.in.skipNBytes(System.in.available());
    } catch (IOException closed) {
      // Nobody can press Enter: it begins.
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", stopped);
    }
  }

  /** Whether a browser has used the link to a side's page: its node keeps such sessions. */
  private static boolean isOpen(DemoParty side) {
    Path sessions = side.data().resolve("sessions.json");
    try {
      return Files.exists(sessions)
          && Files.readString(sessions, StandardCharsets.UTF_8).contains("\"digest\"");
    } catch (IOException beingWritten) {
      return false;
    }
  }
}
