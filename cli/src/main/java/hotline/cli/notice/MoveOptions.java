package hotline.cli.notice;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give the size of a move in height and in time. */
final class MoveOptions {
  @Option(
      names = "--feet",
      paramLabel = "±N",
      description = "Feet to move up, or down if negative.")
  @Nullable Long feet;

  @Option(
      names = "--seconds",
      paramLabel = "±N",
      description = "Seconds to move later, or earlier if negative.")
  @Nullable Long seconds;

  boolean isGiven() {
    return feet != null || seconds != null;
  }
}
