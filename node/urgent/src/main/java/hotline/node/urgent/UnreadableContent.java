package hotline.node.urgent;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.cbor.CborMap;
import hotline.record.statement.Statement;
import java.util.List;
import java.util.stream.LongStream;

/** Explains why the content of a statement cannot be read. */
public final class UnreadableContent {
  /** The names of a message's fields, as format.md lists them for the keys from 1. */
  private static final List<String> MESSAGE_FIELDS =
      List.of(
          "to",
          "replyByUs",
          "text",
          "language",
          "position",
          "band",
          "notices",
          "passedUs",
          "again");

  private UnreadableContent() {}

  /** Returns the field and the rule that it breaks, for the sender's engineer. */
  public static String describe(Kind kind, Statement statement) {
    String field = kind.isMessage() ? " Field " + findField(kind, statement) + ":" : "";
    return "The content of this %s cannot be read.%s %s."
        .formatted(kind.displayName(), field, kind.decode(statement.content()).fault().orElse(""));
  }

  /**
   * Returns the name of the first field of a message that is missing or invalid, or the number of
   * an unknown one. The result contains no text of the sender.
   */
  static String findField(Kind kind, Statement message) {
    CborMap content = message.content();
    CborMap valid = MessageBody.Message.withoutContent(kind).content();
    return LongStream.concat(LongStream.of(valid.keys()), LongStream.of(content.keys()))
        .filter(key ->
            content.get(key).isEmpty()
                || kind.decode(withFieldOf(valid, content, key)).fault().isPresent())
        .mapToObj(UnreadableContent::nameOf)
        .findFirst()
        .orElse("?");
  }

  private static CborMap withFieldOf(CborMap base, CborMap source, long replacedKey) {
    CborMap.Builder builder = CborMap.builder();
    LongStream.concat(LongStream.of(base.keys()), LongStream.of(replacedKey))
        .distinct()
        .sorted()
        .forEach(
            key -> builder.put(key, (key == replacedKey ? source : base).get(key).orElseThrow()));
    return builder.build();
  }

  private static String nameOf(long key) {
    return key >= 1 && key <= MESSAGE_FIELDS.size()
        ? MESSAGE_FIELDS.get((int) key - 1)
        : Long.toString(key);
  }
}
