package hotline.node.reverse;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Field;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Encodes HTTP headers as an array of {@code [name, value]} pairs, with names in lower case. */
final class HttpHeaderCodec {
  private static final int HEADER_COUNT_MAX = 16;
  private static final int NAME_LENGTH_MAX = 40;
  private static final int VALUE_LENGTH_MAX = 200;

  /** The maximum size of the encoded headers, in bytes. */
  static final int ENCODED_BYTES_MAX = 4_096;

  private HttpHeaderCodec() {}

  static CborValue encode(Map<String, String> headers) {
    return CborArray.of(
        List.copyOf(headers.entrySet()),
        header ->
            CborArray.of(
                List.of(header.getKey().toLowerCase(Locale.ROOT), header.getValue()),
                CborValue::of));
  }

  static Map<String, String> read(Field array) {
    Map<String, String> headers = new TreeMap<>();
    for (List<String> pair :
        array.list(
            0, HEADER_COUNT_MAX, each -> each.list(2, 2, text -> text.text(VALUE_LENGTH_MAX)))) {
      String name = pair.getFirst();
      array.require(
          name.length() <= NAME_LENGTH_MAX && name.matches("[a-z-]+") && !headers.containsKey(name),
          "a list of headers whose names are distinct and in lower case");
      array.require(
          pair.getLast().matches("[ -~]*"), "a list of headers whose values are printable ASCII");
      headers.put(name, pair.getLast());
    }
    return headers;
  }
}
