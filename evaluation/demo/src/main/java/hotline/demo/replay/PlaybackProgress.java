package hotline.demo.replay;

import hotline.node.watch.feed.RecordedFeed;
import java.io.Console;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;

/**
 * Shows how much of a recording has been played: in place on a terminal, and otherwise in
 * occasional lines.
 */
final class PlaybackProgress implements AutoCloseable {
  private final boolean isTerminal =
      Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  private final long intervalNs = Duration.ofMillis(isTerminal ? 500 : 5_000).toNanos();
  private final RecordedFeed feed;
  private final PrintWriter err;
  private long shownNs = System.nanoTime();
  private String shown = "";

  PlaybackProgress(RecordedFeed feed, PrintWriter err) {
    this.feed = feed;
    this.err = err;
  }

  void show() {
    if (System.nanoTime() - shownNs >= intervalNs) {
      shownNs = System.nanoTime();
      shown = "Replaying: " + (int) (100 * feed.progress()) + " %";
      err.append(shown).append(isTerminal ? "\r" : System.lineSeparator()).flush();
    }
  }

  @Override
  public void close() {
    if (isTerminal) {
      err.append(" ".repeat(shown.length())).append('\r').flush();
    }
  }
}
