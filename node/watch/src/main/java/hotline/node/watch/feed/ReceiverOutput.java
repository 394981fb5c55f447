package hotline.node.watch.feed;

import hotline.traffic.report.Reason;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The outputs that a receiver offers on neighbouring ports. Each is also the reason for rejecting
 * its data in a feed of another kind, so that the warning names the mistake.
 */
public enum ReceiverOutput implements Reason {
  AVR_TEXT("(?m)^[*@<%][0-9A-Fa-f]{14,42};"),
  SBS_TEXT("(?:MSG|MLAT)\"?,\"?[1-8]\"?,"),
  BEAST_FRAMES("(?s)\\x1a(?:2.{14}|3.{21})(?:\\x1a[1-3\\xe3\\xe8]|\\z)");

  private final Pattern pattern;

  ReceiverOutput(String pattern) {
    this.pattern = Pattern.compile(pattern);
  }

  /**
   * Returns the output of which the first {@code length} bytes contain a record, if there is one.
   */
  public static Optional<ReceiverOutput> recognise(byte[] bytes, int length) {
    String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    return Stream.of(values()).filter(each -> each.pattern.matcher(text).find()).findFirst();
  }

  /** Returns the output to which some bytes belong, if that is not this one. */
  public Optional<ReceiverOutput> findOtherIn(byte[] bytes, int length) {
    return recognise(bytes, length).filter(each -> each != this);
  }
}
