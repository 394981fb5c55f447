package hotline.node.reverse;

import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import java.util.Map;
import java.util.Optional;

/**
 * The body of a poll, with which a node fetches the next call that another node cannot send to it
 * directly. A poll may also contain a part of the reply to the previous call.
 *
 * @param node the name of the polling node, which distinguishes the nodes of one party
 * @param generation a number that increases whenever one of that node's polls in this lane fails.
 *     The polled node cannot see that a waiting poll has lost its connection, so it abandons the
 *     polls of older generations.
 * @param waits whether the polled node should hold the poll open until it has a call
 */
record Poll(String node, long generation, boolean waits, Optional<ReplyPart> reply) {
  /** The maximum size of an encoded poll, in bytes. */
  static final int ENCODED_BYTES_MAX =
      ReplyPart.PART_BYTES_MAX + HttpHeaderCodec.ENCODED_BYTES_MAX + 512;

  /** The status of a response that contains a {@link CarriedCall}. */
  static final int STATUS_CALL_DELIVERED = 200;

  /** The HTTP status with which a poll is answered when the next part of the reply is expected. */
  static final int STATUS_SEND_NEXT_PART = 202;

  /** The HTTP status with which a poll is answered when no call is waiting. */
  static final int STATUS_NO_CALL = 204;

  /**
   * The HTTP status with which a poll is answered when the polled node can connect directly, so
   * that polling should stop.
   */
  static final int STATUS_CHANNEL_NOT_NEEDED = 410;

  /**
   * A part of the reply to a {@link CarriedCall}.
   *
   * @param offset the position of {@code bytes} in the reply's body
   * @param last whether the body ends with this part
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record ReplyPart(
      long callId,
      int status,
      Map<String, String> headers,
      int offset,
      byte[] bytes,
      boolean last) {
    static final int PART_BYTES_MAX = 49_152;

    /** The minimum length in bytes of every part of a reply except the last. */
    static final int PART_BYTES_MIN = 1_024;

    private CborMap encode() {
      return CborMap.builder()
          .put(1, callId)
          .put(2, status)
          .put(3, HttpHeaderCodec.encode(headers))
          .put(4, offset)
          .put(5, bytes)
          .put(6, CborValue.of(last))
          .build();
    }

    private static ReplyPart read(Fields fields) {
      return new ReplyPart(
          fields.integer(1, 0, Long.MAX_VALUE),
          fields.small(2, 200, 599),
          HttpHeaderCodec.read(fields.at(3)),
          fields.small(4, 0, Integer.MAX_VALUE),
          fields.bytes(5, 0, PART_BYTES_MAX),
          fields.bool(6));
    }
  }

  byte[] encode() {
    return CborMap.builder()
        .put(1, node)
        .put(2, generation)
        .put(3, CborValue.of(waits))
        .putOrNull(4, reply, ReplyPart::encode)
        .build()
        .encode();
  }

  /** Decodes untrusted bytes, or returns empty if they are malformed. */
  static Optional<Poll> decode(byte[] bytes) {
    return CborReader.read(bytes, ENCODED_BYTES_MAX)
        .then(value -> Field.decode(value, field -> field.map(Poll::read)))
        .toOptional();
  }

  private static Poll read(Fields fields) {
    return new Poll(
        fields.name(1),
        fields.integer(2, 0, Long.MAX_VALUE),
        fields.bool(3),
        fields.nullable(4, field -> field.map(ReplyPart::read)));
  }

  /**
   * Returns whether this poll replaces the earlier poll {@code earlierPoll}, which it does if it
   * comes from the same node and has a higher generation. A node raises its generation when one of
   * its polls fails, so the earlier poll may have lost its connection.
   */
  boolean supersedes(Poll earlierPoll) {
    return node.equals(earlierPoll.node) && generation > earlierPoll.generation;
  }
}
