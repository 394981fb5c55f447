package hotline.node.reverse;

import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A peer call that is delivered over the reverse channel: an HTTP request that is sent as the
 * response to a poll.
 *
 * @param id the ID by which the reply refers to this call
 * @param path the path below {@code /peer/v1}
 * @param headers the HTTP headers by name; the names are in lower case once the call has been
 *     decoded
 * @param body the body of a POST; empty for a GET
 * @param replyBytesMax the length at which the reply's body is cut off
 * @param lastPoll whether this call used the last waiting poll of its lane, in which case the
 *     polling node should send another
 */
public record CarriedCall(
    long id,
    String path,
    Map<String, String> headers,
    Optional<byte[]> body,
    int replyBytesMax,
    boolean lastPoll) {
  private static final int BODY_BYTES_MAX = 65_536;
  private static final int PATH_LENGTH_MAX = 200;
  private static final Pattern PATH_PATTERN =
      Pattern.compile("[a-z0-9][a-z0-9.-]*(/[a-z0-9][a-z0-9.-]*)*");

  /** The maximum size of an encoded call, in bytes. */
  static final int ENCODED_BYTES_MAX = BODY_BYTES_MAX + HttpHeaderCodec.ENCODED_BYTES_MAX + 512;

  byte[] encode() {
    return CborMap.builder()
        .put(1, id)
        .put(2, path)
        .put(3, HttpHeaderCodec.encode(headers))
        .putOrNull(4, body, CborValue::of)
        .put(5, replyBytesMax)
        .put(6, CborValue.of(lastPoll))
        .build()
        .encode();
  }

  /** Decodes untrusted bytes, or returns empty if they are malformed. */
  static Optional<CarriedCall> decode(byte[] bytes) {
    return CborReader.read(bytes, ENCODED_BYTES_MAX)
        .then(value -> Field.decode(value, field -> field.map(CarriedCall::read)))
        .toOptional()
        .filter(call -> PATH_PATTERN.matcher(call.path).matches());
  }

  private static CarriedCall read(Fields fields) {
    return new CarriedCall(
        fields.integer(1, 0, Long.MAX_VALUE),
        fields.text(2, PATH_LENGTH_MAX),
        HttpHeaderCodec.read(fields.at(3)),
        fields.nullable(4, body -> body.bytes(0, BODY_BYTES_MAX)),
        fields.small(5, 0, Integer.MAX_VALUE),
        fields.bool(6));
  }
}
