package hotline.line.message;

import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.StatementId;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds and recognises the messages that start and end a voice call (spec/calls.md). Both are
 * WARNING messages with a fixed text, so calls need no rule of their own. A node of an earlier
 * release, which does not support calls, shows that text to its officers.
 *
 * <p>A WARNING that has any further content, such as a position, is never treated as part of a
 * call, because that content would then raise no alarm.
 */
public final class CallText {
  private static final String RING_TEXT = "CALL: please answer by voice or telephone.";
  private static final Pattern END_TEXT_PATTERN =
      Pattern.compile(
          "CALL ENDED: ([a-z-]{1,24}) \\[([0-9a-f]{64})]((?: [a-z0-9-]{1,32}:[A-Za-z0-9_-]{139}){0,2})");

  private CallText() {}

  /**
   * Returns the message that starts a voice call by ringing every post of a party. The id of its
   * statement identifies the call.
   */
  public static MessageBody.Message ring(String party) {
    return warningTo(party, RING_TEXT);
  }

  /** Returns the message with which this party ends a call to or from {@code party}. */
  public static MessageBody.Message end(String party, MessageMeaning.CallEnd end) {
    StringBuilder text = new StringBuilder("CALL ENDED: " + end.reason() + " [" + end.call() + "]");
    new TreeMap<>(end.sealsByParty())
        .forEach((speaker, seal) -> text.append(' ').append(speaker).append(':').append(seal));
    return warningTo(party, text.toString());
  }

  private static MessageBody.Message warningTo(String party, String text) {
    return new MessageBody.Message(
        Kind.WARNING,
        List.of(new Address(party, Optional.empty())),
        Optional.empty(),
        Optional.of(text),
        Optional.of("en"),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  /**
   * Returns the meaning of a message that starts or ends a voice call, or empty for any other
   * message.
   */
  static Optional<MessageMeaning> parse(MessageBody.Message message) {
    String text = message.text().orElse("");
    if (!text.startsWith("CALL")
        || message.to().size() != 1
        || !message.equals(warningTo(message.to().getFirst().party(), text))) {
      return Optional.empty();
    }
    if (text.equals(RING_TEXT)) {
      return Optional.of(new MessageMeaning.CallRing(message.to().getFirst().party()));
    }
    Matcher end = END_TEXT_PATTERN.matcher(text);
    return end.matches()
        ? Optional.of(
            new MessageMeaning.CallEnd(
                StatementId.of(HexFormat.of().parseHex(end.group(2))),
                end.group(1),
                parseSeals(end.group(3))))
        : Optional.empty();
  }

  private static Map<String, String> parseSeals(String text) {
    SortedMap<String, String> seals = new TreeMap<>();
    for (String each : text.split(" ", -1)) {
      int colon = each.indexOf(':');
      if (colon > 0) {
        seals.put(each.substring(0, colon), each.substring(colon + 1));
      }
    }
    return seals;
  }
}
