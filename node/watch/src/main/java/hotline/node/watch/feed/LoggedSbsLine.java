package hotline.node.watch.feed;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of a BaseStation recording, and whatever a logger has written in front of it. */
public record LoggedSbsLine(String prefix, String message) {
  private static final Pattern PREFIX =
      Pattern.compile(".{0,80}?(?=\"?(?:MSG|MLAT|SEL|ID|AIR|STA|CLK)\"?,)");

  /** Splits a line where its message begins. A line without a message has no prefix. */
  public static LoggedSbsLine split(String line) {
    Matcher prefix = PREFIX.matcher(line);
    int end = prefix.lookingAt() ? prefix.end() : 0;
    return new LoggedSbsLine(line.substring(0, end), line.substring(end));
  }

  /** Returns the logger's time in µs since 1970 UTC, or 0 if the prefix has none. */
  long timeUs() {
    return LoggedTime.findUs(prefix);
  }
}
